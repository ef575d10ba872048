/** Changes the meaning of a hypothesis in one way at a time. The reading must change too, or the input be rejected. */

import { expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import type { Node, QuantifierNode, SetNode } from '../../../../src/language/syntax/ast.ts';
import { assumptions } from '../../../../src/model/library/assumptions.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';

function readingOf(fields: object): string | undefined {
  try {
    const defined = theorem({ claim: 'f(x_k) <= f(x_0)', ...fields });
    expect(roundTripChanges(defined), JSON.stringify(fields)).toEqual([]);
    return defined.reading().join('\n');
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** A hypothesis, and variants of it that each differ in one field of a node. */
type Variants = readonly [original: string, ...changed: string[]];

/** New syntax does not compile without an entry. */
const SYNTAX: Record<Node['kind'] | SetNode['kind'] | QuantifierNode['kind'], Variants> = {
  number: ['c <= 1', 'c <= 2'],
  name: ['eta_k <= c', 'eta_k <= L', 'eta_{k+1} <= c', 'eta_T <= c', 'eta_1 <= c', 'eta_k <= c*'],
  call: ['exp(c) <= 2', 'log(c) <= 2', 'exp(2*c) <= 2'],
  bracket: ['E[|g(x)|^2] <= B^2', 'Var[|g(x)|^2] <= B^2', 'E[|g(x)|^4] <= B^2'],
  derivative: ['|∇f(x_0)| <= B', '|∇h(x_0)| <= B', '|∇f(x_1)| <= B', '|∇^2 f(x_0)| <= B', '|∇_1 f(x_0)| <= B'],
  binary: ['c + 1 <= L', 'c - 1 <= L', 'c + 1 < L', 'c + 1 >= L', 'c + 1 = L', 'c + 1 != L', 'c + 1 <= L or c >= 9'],
  product: ['c*L <= 1', 'c/L <= 1', 'c*L*2 <= 1'],
  power: ['c^2 <= 2', 'c^3 <= 2', 'L^2 <= 2', 'c^k <= 2'],
  negate: ['-c <= 1', 'c <= 1'],
  not: ['not (c <= 1)', 'c <= 1'],
  prime: ['c <= 1', "c' <= 1"],
  group: ['(c + 1)*2 <= L', 'c + 1*2 <= L'],
  conditionalMean: ['|x_0 - x*| <= R', 'E[|x_0 - x*| | x_1] <= R'],
  list: ['|x_0 - x*| <= R', '|x_0 - x* - [1, 2]| <= R'],
  bars: ['|x_0 - x*| <= R', '|x_0 - x*|_1 <= R', '|x_0| <= R', '|x_1 - x*| <= R', '|x_0 - x*| < R'],
  inner: ['|<x_0, x_0>| <= R', '|<x_0, x*>| <= R', '|<x*, x_0>| <= R'],
  if: ['c <= (1 if L > 1 else 2)', 'c <= (3 if L > 1 else 2)', 'c <= (1 if L > 3 else 2)', 'c <= (1 if L > 1 else 3)'],
  reduce: ['x* = argmin_u f(u)', 'x* = argmax_u f(u)', 'x* = argmin_u 2*h(u)', 'x* = argmin_{u ∈ U} f(u)'],
  member: ['c ∈ ℝ', 'c ∈ S', '2*c ∈ S', 'T ∈ S', 'L ∈ ℕ', 'T/2 ∈ ℕ', 'c ∈ ℝ^d', 'x_0 ∈ U', '∇f(x_0) ∈ S'],
  slice: ['eta_k <= 1', 'eta_{1:k} <= 1'],
  placeholder: ['c <= 1', 'c <= ?'],
  interval: ['c ∈ [0, 1]', 'c ∈ (0, 1]', 'c ∈ [0, 1)', 'c ∈ [-1, 1]', 'c ∈ [0, 2]'],
  integers: ['c ∈ {1, ..., 3}', 'c ∈ {0, ..., 3}', 'c ∈ {1, ..., 4}', 'c ∈ {1, ..., T}', 'c ∈ [1, 3]'],
  named: ['c ∈ ℝ_+', 'c ∈ ℝ_{++}', 'c ∈ ℝ', 'c ∈ ℕ', 'c ∈ ℕ_0', 'c ∈ ℝ_+^d'],
  quantifier: [
    'eta_k <= c',
    'eta_k <= c, ∀ k >= 3',
    'eta_k <= c, ∀ k <= 3',
    'eta_k <= c, k = 2, 3, ...',
    'eta_k <= c, ∀ c > 0',
  ],
};

it('notices a change in each field of each kind of syntax', () => {
  const read = (text: string) =>
    readingOf({
      assumes: ['smooth(L)', 'minimizer'],
      method: 'x_{k+1} = x_k - (c + eta_k)*g(x_k)',
      where: ['c ∈ ℝ', 'eta_k > 0', text],
    });
  const all = Object.values(SYNTAX);
  expect(all.map(([original]) => original).filter((original) => !read(original))).toEqual([]);
  expect(all.flatMap(([original, ...changed]) => changed.filter((text) => read(text) === read(original)))).toEqual([]);
});

/**
 * Each returns the entries of `where` for a changed assumption. generatedChanges.release.ts changes its symbols and its
 * range.
 */
const CHANGES: Readonly<Record<string, (formula: string, constant?: string) => string[]>> = {
  'as an equation': (formula) => [formula.replace(/[<>]=/, '=')],
  strictly: (formula) => [formula.replace(/([<>])=/, '$1')],
  'with a real constant': (formula, constant) => (constant ? [formula, `${constant} ∈ ℝ`] : [formula]),
};

/** A restriction of the claim does not count, since it is no change of the assumption. */
const hypothesesIn = (where: readonly string[]): string | undefined =>
  readingOf({ method: 'x_{k+1} = x_k - g(x_k)', where })?.split('\n')[1];

it('notices each change of the formula of a built-in assumption', () => {
  const originals = Object.entries(assumptions).flatMap(([name, { holds: conditions, constants }]) => {
    const holds = conditions?.[0].text ?? '';
    const reading = holds && /\bx\b(?!\*)/.test(holds) && hypothesesIn([holds]);
    return reading ? { name, holds, constant: constants?.[0]?.symbol, reading } : [];
  });
  expect(originals.length).toBeGreaterThanOrEqual(20);
  const lost = Object.entries(CHANGES).flatMap(([kind, change]) => {
    const names = originals
      .filter(
        ({ holds, constant, reading }) =>
          String(change(holds, constant)) !== holds && hypothesesIn(change(holds, constant)) === reading,
      )
      .map(({ name }) => name);
    return names.length > 0 ? [[kind, names.join(' ')]] : [];
  });
  expect(Object.fromEntries(lost)).toEqual({});
});
