/** Tests that verdicts and proofs are about the numerical hypotheses as they were written. */

import { describe, expect, it } from 'vitest';
import { ask } from '../../../src/api/ask.ts';
import { check } from '../../../src/api/check.ts';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { prove } from '../../../src/api/prove.ts';
import { show } from '../../../src/api/show.ts';
import { worstCase } from '../../../src/api/worstCase.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { explainVerdict } from '../../../src/output/format/explain.ts';
import { oneIn } from '../../support/tiers.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

const DESCENT = 'f(x_{k+1}) <= f(x_k)';

/** The step size of gradient descent, the hypotheses, the claim, and the assumptions next to smoothness. */
type Case = [step: string, where: string[], claim?: string, assumes?: 'convex' | 'strongly-convex(mu)'];

const define = ([step, where, claim = DESCENT, assumes]: Case): Theorem =>
  theorem({
    assumes: ['smooth(L)', ...(assumes ? [assumes] : [])],
    method: `x_{k+1} = x_k - ${step}*∇f(x_k)`,
    where,
    claim,
  });

const verdictOf = (defined: Theorem): string => check(defined, { quick: true }).claims[0].verdict;

it.each<Case>(
  oneIn(3, [
    ['b/L', ['-1 <= a <= b <= 1']],
    ['h/L', ['abs(h) <= 1']],
    ['h/L', ['c = -1/2', '1 + c*h <= 0']],
    ['h/L', ['2*h ∈ ℕ']],
    ['eta', ['eta*L = 3']],
    ['eta_k', ['eta_k <= 1/L, ∀ k >= 3']],
    ['eta_k', ['eta_k ∈ ℝ', 'eta_k <= 1/L']],
    ['eta_k', ['eta_k <= eta_{k+1}', 'eta_0 <= 1/L']],
    ['b_k/L', ['b_k ∈ ℕ']],
    ['1/L', ['T >= 0'], 'f(x_T) - f* <= L*D^2/(3*T + 3)', 'convex'],
    ['1/L', ['a_k = 1/k, ∀ k >= 1'], 'gap <= L*D^2/(3*k + 3)', 'convex'],
    ['1/L', ['|∇f(x_0)| <= B'], '|∇f(x_k)| <= B/2', 'convex'],
    ['1/L', ['|x_0 - x*|^2 <= R^2', 'R ∈ ℝ'], '|x_k - x*| <= R', 'convex'],
  ]),
)('refutes, and does not prove, a false claim for the step size %s under %j', (...input) => {
  expect(verdictOf(define(input))).toBe('violated');
  expect(prove(define(input)).status).not.toBe('proved');
});

it.each<Case>(
  oneIn(3, [
    ['eta', ['eta*L <= 1']],
    ['eta', ['1 - eta*L ∈ ℝ_+']],
    ['eta', ['eta^2*L^2 <= 1', 'eta > 0']],
    ['eta', ['eta*L = 1']],
    ['eta', ['eta <= 1/L', 'eta*c <= 1', 'c > 0']],
    ['eta', ['eta*L <= 1', 'eta*mu <= 3'], DESCENT, 'strongly-convex(mu)'],
    ['(1 + h)/L', ['|h| < 1']],
    ['a/L', ['a <= b', 'b <= 2']],
    ['b/L', ['0 < a <= b <= 2']],
    ['1/(L*b_k)', ['b_k ∈ ℕ']],
    ['eta', ['eta <= c/L', 'c <= 2']],
    ['eta', ['eta*L <= 1', '|x_0 - x*|^2 <= R^2'], 'gap <= R^2/(2*eta*k)', 'convex'],
    ['1/L', ['f(x_0) - f* <= B', 'B > 0'], 'gap <= B'],
  ]),
)('proves a true claim for the step size %s under %j', (...input) => {
  expect(verdictWithoutSearch(define(input))).toBe('holds');
  expect(prove(define(input)).status).toBe('proved');
});

it.each<Case>(
  oneIn(3, [
    ['eta_k', ['eta_{k+1} <= eta_k', 'eta_0 <= 1/L']],
    ['eta_k', ['eta_k*L <= 1']],
    ['eta_k', ['1/(2*mu) <= eta_k <= 1/L'], DESCENT, 'strongly-convex(mu)'],
    ['eta_k', ['eta_k <= 1/L, ∀ k >= 3'], `${DESCENT} when k >= 3`],
    ['eta_k', ['eta_k = c/(k + 1)', 'c > 0', 'eta_k <= 1/L'], 'f(x_k) <= f(x_0)'],
    ['(2 - (-1)^T)/L', ['T/2 ∈ ℕ']],
    ['eta_k', ['eta_k > 0', 'eta_k = eta', 'eta <= 1/L'], 'f(x_k) <= f(x_0)'],
    ['1/L', ['a_k = 1/k, ∀ k >= 1'], 'gap <= Delta*sum_{j=1}^{k} a_j'],
  ]),
)('does not refute a true claim for the step size %s under %j', (...input) => {
  expect(verdictOf(define(input))).toBe('holds');
});

it.each<[string[], string, string]>([
  [['0 <= x <= 2000', '0 <= y <= 2000', 'exp(x) <= exp(y)'], 'x <= y', 'holds'],
  [['0 <= x <= 2000', '0 <= y <= 2000', 'exp(x) + 1 <= exp(y)'], '1 <= sign(y - x)', 'holds'],
  [['a ∈ ℝ_{>=0}'], 'ceil(a) >= 1', 'violated'],
  [['A ∈ ℝ^{n×n}', 'A_{i,i} >= 0'], 'sum_i sum_j A_{i,j} >= 0', 'violated'],
  [['A ∈ ℝ_+^{n×n}'], 'sum_i sum_j A_{i,j} >= 0', 'holds'],
  [['x ∈ ℝ^n', 'x_i >= 0, i = 1..n'], 'sum_i x_i >= 0', 'holds'],
  [['x ∈ ℝ^n', 'x_i >= 0, i = 2..n'], 'sum_i x_i >= 0', 'violated'],
  [['x ∈ ℝ^n', '|x| <= R'], '|x|_inf <= R', 'holds'],
])('under %j, the claim %s %s', (where, claim, expected) => {
  expect(verdictOf(theorem({ where, claim }))).toBe(expected);
});

it.each<[Case, string]>([
  [['eta_k', ['eta_k = 1/L, ∀ k >= 3']], 'defines only some of its terms'],
  [['a*b/L', ['1/2 <= a, b <= 1']], 'whether both limits apply to both symbols'],
  [['eta', ['eta ∈ S']], 'the set S is not supported'],
  [['eta_k', ['sum_{j=0}^{T} eta_j <= 1/L']], 'this condition on the sequence eta'],
  [['1/L', ['a_k = 1, ∀ k >= 3'], 'gap <= a_0*Delta'], 'outside the range'],
  [['1/L', ['a_k = 1, ∀ k >= 3'], 'gap <= Delta*sum_{j=0}^{k} a_j'], 'outside the range'],
])('rejects %j', (input, reason) => expect(() => define(input)).toThrow(reason));

it('keeps T >= 1 next to a declared range of horizons', () => {
  const spec = { method: 'x+ = x - ∇f(x)/L', parameters: { T: '0..5' }, claim: 'f(x_T) - f* <= L*D^2/(3*T + 3)' };
  const verdictUnder = (where: string[]): string =>
    verdictOf(theorem({ ...spec, assumes: ['convex', 'smooth(L)'], where }));
  expect([[], ['T >= 1']].map(verdictUnder)).toEqual(['violated', 'holds']);
});

it('discards the counterexamples of a proposal that is wider than the hypotheses', () => {
  const wide = define(['eta', ['eta*L <= 3']]);
  const { statement } = define(['eta', ['eta*L <= 2']]);
  expect(verdictOf(wide)).toBe('violated');
  expect(verdictOf({ ...wide, statement })).toBe('holds');
});

describe('a theorem with an arbitrary sequence and a radius', () => {
  const defined = define(['eta_k', ['eta_k <= 1/L', '|x_0 - x*| <= R'], 'gap <= R^2/(9*sum_{j<k} eta_j)', 'convex']);

  it('is reported in the symbols of its author', () => {
    const report = explainVerdict(check(defined, { quick: true })).split('Reproduce:')[0];
    const { constants, claims } = simulateTestCase(defined);
    const text = JSON.stringify([report, show(defined), constants, claims, worstCase(defined, { steps: 2 }).symbols]);
    expect(
      defined.proposals.families.flatMap(({ parameters }) => parameters).filter((name) => text.includes(name)),
    ).toEqual([]);
    expect(report).not.toContain('not recomputed');
  });

  it('has no formula to infer, unless only its bound is arbitrary', () => {
    expect(() => ask(defined)).toThrow('no formula can be inferred for an arbitrary sequence');
    const [{ result }] = ask(define(['1/L', ['|x_0 - x*| <= R'], 'gap <= ?*L*R^2', 'convex']), { proof: false });
    expect(result).toBe('gap <= L*D^2/(4*k + 2)');
  });
});
