import { expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { checkUpdateRule } from '../../../src/language/check/updateRule.ts';
import { parseRule } from '../../../src/language/syntax/statements.ts';
import { theoremFromJson } from '../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

it.each([
  ['x+ = x - ∇f(x)', { x: Infinity }],
  ['v0 = g(x0); x+ = x - v; v+ = v', { v: 0, x: 1 }],
  ['v0 = g(x0); w0 = 2*v0; x+ = x - w; v+ = v; w+ = v', { v: 0, w: 0, x: 1 }],
  ['v0 = ∇f(x0); x+ = x - v; v+ = g(x)', { v: 1, x: 1 }],
  ['s0 = 1; i ~ 1..n; x+ = x - s*∇f_i(x); s+ = s/2', { s: Infinity, i: 0, x: 1 }],
])('finds the first random value of each variable of %s', (text, expected) => {
  const { variables } = checkUpdateRule(parseRule([{ text, where: 'method' }]));
  expect(Object.fromEntries(variables.map(({ name, randomFrom }) => [name, randomFrom]))).toEqual(expected);
});

/** Here |x_k - x_0|^2 = k^2 |v_0|^2/L^2 in every run. */
const withRandomStart = (claim: string) =>
  theoremFromJson({
    method: 'v0 = g(x0); s0 = |v0|^2; x+ = x - v/L; v+ = v; s+ = s',
    assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    where: ['V = |v|^2'],
    claim,
  });

it.each([
  ['E[|x - x0|^2] <= k^2*E[V0]/L^2', 'holds'],
  ['E[|x - x0|^2] <= k^2*E[s0]/L^2', 'holds'],
  ['E[|x - x0|^2] <= 0.9*k^2*E[V0]/L^2', 'violated'],
  ['E[V0] <= |∇f(x0)|^2 + sigma2', 'holds'],
  ['E[V0] <= |∇f(x0)|^2 + sigma2/2', 'violated'],
])('averages a random initial value in %s', (claim, verdict) => {
  expect(verdictWithoutSearch(withRandomStart(claim))).toBe(verdict);
});

it.each(['E[|x - x0|^2] <= k^2*V0/L^2', 'E[|x - x0|^2] - k^2*V0/L^2 <= 0'])(
  'rejects a random initial value outside the expectation in %s',
  (claim) => {
    expect(() => check(withRandomStart(claim), { quick: true })).toThrow(/random/);
  },
);

it('averages the first term of a random recurrence', () => {
  const where = ['n ∈ ℕ', 'z ~ signs', 'a_0 = 1 + z', 'a_{j+1} = a_j/2'];
  const theorem = theoremFromJson({ where, claim: 'E[a_n] <= E[a_0]' });
  expect(verdictWithoutSearch(theorem)).toBe('holds');
});
