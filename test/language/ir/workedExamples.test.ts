/** Executes the examples in the headers of randomness.ts and ranges.ts. */
import { describe, expect, it } from 'vitest';
import { COUNTER, literal, reference } from '../../../src/language/ir/build.ts';
import type { ExprOf } from '../../../src/language/ir/nodes.ts';
import { isRandom, markRandomVariables } from '../../../src/language/ir/randomness.ts';
import { coversAll, impliedFirst, impliedSizes, usesOf } from '../../../src/language/ir/ranges.ts';
import { formulaText } from '../../../src/language/print/formula.ts';
import { method } from '../../../src/model/simulation/define/defineMethod.ts';
import { formulaChecker } from '../../support/formulaChecker.ts';

describe('isRandom', () => {
  it('gives the values of the worked example for a method', () => {
    const rule = method({ title: 'test', steps: 'a_0 = 1; y = x - a*∇f(x); x+ = y - a*g(y); a+ = a/2' }).checked!;
    markRandomVariables(rule);
    const variables = ['a', 'x', 'y'].map((name) => rule.variables.find((variable) => variable.name === name)!);
    expect(variables.map(({ randomFrom }) => randomFrom)).toEqual([Infinity, 1, 0]);

    const times = [literal(0), literal(1), reference(COUNTER)];
    expect(variables.map((variable) => times.map((time) => isRandom(reference(variable, [time]))))).toEqual([
      [false, false, false],
      [false, true, true],
      [true, true, true],
    ]);
  });

  it('gives the values of the worked example for a definition', () => {
    const check = formulaChecker({ z_t: '~ normal', b_0: '1', b_1: '2*b_0', 'b_{t+1}': 'b_t + z_t' });
    expect(['b_1', 'b_2'].map(check).map(isRandom)).toEqual([false, true]);
  });
});

describe('the range of an index', () => {
  const check = formulaChecker({ a_0: '1', 'a_{t+1}': 'a_t/2' });
  const sum = (formula: string) => check(formula) as ExprOf<'reduce'>;

  it.each([
    ['u_j', '(1, n, 0)', 1, ['n']],
    ['a_j', '(0, none, 0)', 0, []],
    ['a_{j-2}', '(0, none, -2)', 2, []],
    ['a_j*u_j', '(0, none, 0), (1, n, 0)', 1, ['n']],
    ['u_j*v_j', '(1, n, 0), (1, m, 0)', 1, ['n', 'm']],
    ['u_{j+1}', '(1, n, 1)', undefined, []],
    ['u_{2*j}', '', undefined, []],
  ])('gives the values of the worked example for %s', (term, expected, first, sizes) => {
    const { index, args } = sum(`sum_{j=2}^3 ${term}`);
    const uses = usesOf(index, [args[2]]);
    const texts = uses.map((use) => `(${use.first}, ${use.size ? formulaText(use.size) : 'none'}, ${use.offset})`);
    expect(texts.join(', ')).toBe(expected);
    expect(impliedFirst(uses)).toBe(first);
    expect(impliedSizes(uses).map((size) => formulaText(size))).toEqual(sizes);
  });

  it('supplies the limits that a sum leaves out', () => {
    const limits = (formula: string) =>
      sum(formula)
        .args.slice(0, 2)
        .map((limit) => formulaText(limit))
        .join('..');
    expect(['sum_j u_j', 'sum_{j<=n} a_j', 'sum_{j<=n} u_j'].map(limits)).toEqual(['1..n', '0..n', '1..n']);
    expect(() => check('sum_j u_j*v_j')).toThrow('objects of different sizes');
    expect(['sum_{j=1}^n u_j', 'sum_{j=1}^m u_j'].map(sum).map(coversAll)).toEqual([true, false]);
  });
});
