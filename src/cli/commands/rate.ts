import { InstanceError, UnsupportedError } from '../../common/errors.js';
import { potentialText } from '../../proofs/formatProof.js';
import { type BestRate, bestRate } from '../../proofs/search/rate.js';
import type { Theorem } from '../../simulation/theorem.js';
import { open, selectOne } from '../loadTheoremFiles.js';
import { stdout } from '../streams.js';
import { bold, shortNumber } from '../table.js';
import { EXIT } from '../usage.js';

interface Options {
  readonly set?: Readonly<Record<string, number>>;
  readonly json?: boolean;
}

/** The best linear rate at given numbers, with its potential. */
export interface RateOutput extends BestRate {
  readonly schema: 'boundlab/rate@1';
  readonly id: string;
  readonly numbers: Readonly<Record<string, number>>;
  readonly seconds: number;
}

/** Constants where none are given. */
const USUAL = { L: 1, mu: 0.1 };

/** The best linear rate that a potential shows for the method of a theorem over its class, at given numbers. */
export async function rate([argument, ...files]: string[], { set, json }: Options): Promise<number> {
  const opened = await open([argument, ...files]);
  const { id, theorem } = selectOne(opened, argument);
  const numbers = { ...USUAL, ...set };
  try {
    const started = performance.now();
    const found = bestRate(theorem, numbers);
    const seconds = (performance.now() - started) / 1000;
    const output: RateOutput = { schema: 'boundlab/rate@1', id, numbers, seconds, ...found };
    if (json) stdout().write(`${JSON.stringify(output)}\n`);
    else stdout().write(`${page(id, theorem, numbers, found)}\n`);
    return EXIT.asExpected;
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    throw new InstanceError({
      where: `rate of ${id}`,
      expected: 'a potential that shrinks in every step',
      received: `none: ${error.reason}`,
      advice: 'Numbers are given as --set L=4 mu=1 eta=0.25.',
    });
  }
}

function page(
  id: string,
  theorem: Theorem,
  numbers: Readonly<Record<string, number>>,
  { rate: best, potential }: ReturnType<typeof bestRate>,
): string {
  const at = Object.entries(numbers).map(([name, value]) => `${name} = ${shortNumber(value)}`);
  const largest = Math.max(...Object.values(potential).map(Math.abs));
  const terms = Object.fromEntries(
    Object.entries(potential).map(([key, value]) => [key, (value / largest).toPrecision(3)]),
  );
  const perDigit = Math.log(10) / -Math.log(best);
  const isSplit = theorem.assumptions.includes('splittable');
  const of = isSplit ? 'of the squared distance to where the iterates tend' : 'of the gap and of the squared distance';
  return [
    `${id} at ${at.join(', ')}`,
    `${bold(`each step leaves ${Number(best.toFixed(7))}`)} ${of}: ${perDigit.toFixed(1)} steps a digit`,
    `  shrinks so in every step: ${potentialText(theorem, { potential: terms })}`,
    ...(isSplit ? ['  x* is where the iterates tend, from where a proximal step leads to the minimizer'] : []),
    ...(Object.keys(potential).some((key) => /\bp\b/.test(key)) ? ['  p_k is where the next gradient is taken'] : []),
    '  the least that potentials of this kind show, for every k and in any dimension; in floating point, to about 6 digits',
  ].join('\n');
}
