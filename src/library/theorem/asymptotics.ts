import type { Letter } from '../../language/ir/symbolTable.js';
import type { Tuned } from '../../simulation/method.js';
import { experiment } from '../experiments/experiment.js';

/** What is asked of the end of all runs: whether they lead to a minimizer, and how fast; and the noise that stays. */
export const ARRIVES = '‹x -> x*›';
export const RATE = 'rate';

/** 'Var[y]' asks how much noise there is in y in the end. */
export const varianceOf = (symbol: string): string | undefined => /^‹Var\[(.+)\]›$/.exec(symbol)?.[1];

/** What these are, for readers. */
const WORDS = {
  [ARRIVES]: { words: 'whether runs tend to the minimizer', latex: 'x_k \\to x^\\star', unit: '1' },
  [RATE]: { words: 'what a step leaves of the distance to rest, in the long run', latex: 'r', unit: '1' },
} as const;

/** The same, with the variances that claims speak of. */
export const endsIn = (asked: readonly string[]): Readonly<Record<string, Letter>> => ({
  ...WORDS,
  ...Object.fromEntries(
    asked.filter(varianceOf).map((symbol) => {
      const words = `variance of ${varianceOf(symbol)} in the long run, with noise of variance one in each gradient`;
      return [symbol, { words, latex: `\\operatorname{Var}(${varianceOf(symbol)})`, unit: 'X^4/F^2' }];
    }),
  ),
});

/** Nearer to 1 than this a rate may be computed on either side of it. */
export const UNDECIDED = 1e-6;

/**
 * How the runs of a method on a quadratic end, read off one step.
 *
 * @param asked  what claims speak of
 */
export const settling = ({ method, with: formulas }: Tuned, asked: readonly string[]) =>
  experiment({
    run(_, { settling: ends, floors }) {
      const { rate, rounding, isSolved, variance } = ends(method, formulas);
      if (asked.includes(RATE)) floors[RATE] = rounding();
      return {
        [RATE]: rate,
        ...(asked.includes(ARRIVES) && { [ARRIVES]: Number(isSolved()) }),
        ...Object.fromEntries(asked.filter(varianceOf).map((symbol) => [symbol, variance(varianceOf(symbol)!)])),
      };
    },
  });
