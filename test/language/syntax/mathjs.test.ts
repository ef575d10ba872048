import { all, create } from 'mathjs/number';
import { describe, expect, it } from 'vitest';
import { compile, freeSymbols } from '../../../src/language/untyped/formula.js';
import { float64 } from '../../../src/numerics/arithmetic.js';
import { claimFormulas } from '../../../src/simulation/experiment.js';
import { library } from '../../support/library.js';

/** mathjs reads the same syntax with a parser and functions of its own. */
const math = create(all);
const kl = (p: number, q: number): number => {
  const term = (a: number, b: number): number => (a === 0 ? 0 : a * Math.log(a / b));
  return term(p, q) + term(1 - p, 1 - q);
};
const nu2 = (a: number): number => (a % 2 === 0 ? 1 + nu2(a / 2) : 0);
math.import({ kl, nu2 });
/** Without a word that mathjs keeps for itself, and without names in quotes. */
const inMathjs = (text: string): string =>
  text
    .replace(/‹[^›]*›\w*/g, (name) => `named${[...name].map((char) => char.codePointAt(0)).join('_')}`)
    .replace(/\bend\b/g, 'ending');

/** |a|, a = b and "a if c else b" are ours alone. */
const isForBoth = (text: string): boolean => !/\||[^<>!=]=[^=]| if /.test(inMathjs(text));

const formulas = new Set(
  Object.values(library.theorems).flatMap(({ claims, parameters, where }) => [
    ...claims.flatMap(claimFormulas),
    ...where,
    ...Object.values(parameters).flatMap((rule) => (rule.kind === 'formula' ? [rule.formula] : [])),
  ]),
);

describe('a formula of the handbook', () => {
  it.each([...formulas].filter(isForBoth))('has the value that mathjs gives it: %s', (text) => {
    const [ours, theirs] = [compile(text, float64), math.compile(inMathjs(text))];
    for (const round of [1, 2, 3]) {
      const values = freeSymbols(text).map((name, i) => [name, 0.31 * round + 0.173 * i + 0.1037] as const);
      const a = ours(Object.fromEntries(values));
      const b = Number(theirs.evaluate(Object.fromEntries(values.map(([name, value]) => [inMathjs(name), value]))));
      if (Number.isFinite(a)) expect(Math.abs(a - b)).toBeLessThanOrEqual(1e-12 * Math.abs(a));
      else expect(a).toBe(b);
    }
  });
});
