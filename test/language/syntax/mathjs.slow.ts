import { all, create } from 'mathjs/number';
import { describe, expect, it } from 'vitest';
import { parseFormula } from '../../../src/language/check/formula.ts';
import { compile, freeSymbols, mapLeaves, symbolic, valueKey } from '../../../src/language/ir/formula.ts';
import type { Expr } from '../../../src/language/ir/nodes.ts';
import { formulaText } from '../../../src/language/print/formula.ts';
import { claimFormulas } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { float64 } from '../../../src/numerics/arithmetic.ts';
import { library } from '../../support/library.ts';

/** mathjs reads the same syntax with a parser and functions of its own. */
const math = create(all);
const kl = (p: number, q: number): number => {
  const term = (a: number, b: number): number => (a === 0 ? 0 : a * Math.log(a / b));
  return term(p, q) + term(1 - p, 1 - q);
};
const nu2 = (a: number): number => (a % 2 === 0 ? 1 + nu2(a / 2) : 0);
math.import({ kl, nu2 });

/** Renames the symbols, since mathjs reserves some words and has no subscripts. */
const renamed = (formula: Expr): Expr =>
  mapLeaves(formula, (use) => symbolic(`v${freeSymbols(formula).indexOf(valueKey(use))}`));

/** mathjs has no |a|, a = b or "a if c else b". */
const isForBoth = (text: string): boolean => !/\||[^<>!=]=[^=]| if /.test(text);

const formulas = new Set(
  Object.values(library.theorems)
    .flatMap(({ claims, parameters, conditions }) => [
      ...claims.flatMap(claimFormulas),
      ...conditions,
      ...Object.values(parameters).flatMap((rule) => (rule.kind === 'formula' ? [rule.formula] : [])),
    ])
    .map((formula) => formulaText(renamed(formula))),
);

describe('a formula of the handbook', () => {
  it.each([...formulas].filter(isForBoth))('has the value that mathjs gives it: %s', (text) => {
    const ours = compile(parseFormula(text), float64);
    const theirs = math.compile(text);
    for (const round of [1, 2, 3]) {
      const values = freeSymbols(parseFormula(text)).map(
        (name, i) => [name, 0.31 * round + 0.173 * i + 0.1037] as const,
      );
      const a = ours(Object.fromEntries(values));
      const b = Number(theirs.evaluate(Object.fromEntries(values)));
      if (Number.isFinite(a)) expect(Math.abs(a - b)).toBeLessThanOrEqual(1e-12 * Math.abs(a));
      else expect(a).toBe(b);
    }
  });
});
