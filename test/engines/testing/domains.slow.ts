/** Tests that an assumption keeps its points, its function and its domain. */

import { expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { prove } from '../../../src/api/prove.ts';
import { verdictStatus } from '../../../src/api/verdictStatus.ts';
import { worstCase } from '../../../src/api/worstCase.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

const GD = 'x_{k+1} = x_k - ∇f(x_k)/L';
const PROJECTED = 'x_{k+1} = proj(x_k - ∇f(x_k)/L)';
const SGD = 'x_{k+1} = x_k - g_k/L';
const SHORT_STEP = '|x_{k+1} - x_k|^2 <= G^2/L^2';
const NOISY_DESCENT = 'E[f(x_{k+1})] <= E[f(x_k)] + sigma^2/(2*L)';

type Case = [method: string, where: string[], claim: string];

const define = ([method, where, claim]: Case) => theorem({ assumes: ['smooth(L)'], method, where, claim });

it.each<Case>([
  [GD, ['|∇f(x)| <= G'], SHORT_STEP],
  [GD, ['|∇f(x)|^2 >= 2*mu*(f(x) - f*)', 'mu < L'], 'gap <= (1 - mu/L)^k*Delta'],
  [PROJECTED, ['|∇f(x)| <= G, ∀ x ∈ X'], '|∇f(x_k)|^2 <= G^2'],
  [SGD, ['E[g_k] = ∇f(x_k)', 'Var(g_k) <= sigma^2'], NOISY_DESCENT],
  [GD, ['f(x) >= c'], '|∇f(x_k)|^2 <= 2*L*(f(x_k) - c)'],
])('proves a true claim on %s under %j', (...input) => expect(prove(define(input)).status).toBe('proved'));

it.each<Case>([
  [GD, ['f ∈ F_{mu,L}', '-L <= mu <= L'], 'gap <= L*D^2/(2*k)'],
  [GD, ['mu*I <= ∇²f(x)', 'mu >= -L'], 'gap <= L*D^2/(2*k)'],
])('neither proves nor passes a false claim on %s, which holds on a smaller class than %j', (...input) => {
  expect(prove(define(input)).status).not.toBe('proved');
  expect(verdictStatus(check(define(input), { quick: true }))).toBe('inconclusive');
  expect(() => worstCase(define(input))).toThrow('allows more problems');
});

it('does not prove a bound outside the feasible set', () => {
  const outside = define([PROJECTED, ['|∇f(x)| <= G, ∀ x ∈ X'], '|∇f(x_k - ∇f(x_k)/L)|^2 <= G^2']);
  expect(prove(outside).status).not.toBe('proved');
  expect(verdictStatus(check(outside, { quick: true }))).toBe('inconclusive');
});

it.each([
  ['|∇f(x_k)| <= G', 'G = max_{k=0}^{T} |∇f(x_k)|'],
  ['\\|\\nabla f(x_k)\\| \\le G', 'G = \\max_{k=0}^{T} \\|\\nabla f(x_k)\\|'],
])('offers two hypotheses that work instead of %s', (refused, maximum) => {
  const claim = '|x_T - x_0| <= T*G/L';
  for (const offered of ['lipschitz(G)', maximum]) expect(() => define([GD, [refused], claim])).toThrow(offered);
  const verdictOf = (spec: object) => check(theorem({ method: GD, claim, ...spec }), { quick: true }).verdict;
  expect(verdictOf({ assumes: ['smooth(L)', 'lipschitz(G)'] })).toBe('holds');
  expect(verdictOf({ assumes: ['smooth(L)'], where: [maximum] })).toBe('holds');
  expect(verdictOf({ assumes: ['smooth(L)'], where: [maximum], claim: `${claim}/2` })).toBe('violated');
});

it('does not confirm a claim about constants that only a constant function refutes', () => {
  const defined = define([GD, ['|∇f(x)|^2 >= 2*mu*(f(x) - f*)'], 'mu <= L']);
  expect(verdictStatus(check(defined, { quick: true }))).toBe('inconclusive');
});

it.each<Case>([
  [`${GD}; y_{k+1} = y_k - ∇f(y_k)/L`, ['x_0, y_0 ∈ ℝ^d'], '|x_k - y_k|^2 <= |x_0 - y_0|^2/(k + 1)'],
  [GD, ['f(x) >= c'], 'f(x_k) - c <= f(x_0) - f*'],
])('refutes a false claim on %s under %j', (...input) =>
  expect(check(define(input), { quick: true }).verdict).toBe('violated'),
);

it.each<[Case, string]>([
  [[GD, ['|∇f(x)| <= G, ∀ x ∈ U'], SHORT_STEP], 'the set U is not defined'],
  [[PROJECTED, ['x_0 ∈ ℝ^d'], 'gap <= Delta'], 'only feasible points'],
  [[PROJECTED, ['u ∈ ℝ^d'], 'f(x_k) - f(u) <= L*|x_0 - u|^2'], 'only feasible points'],
  [[GD, ['|∇phi(x)| <= G'], SHORT_STEP], 'phi is neither'],
  [[GD, ['|∇f(x_k)| <= G, ∀ k >= 3', 'k >= 0'], SHORT_STEP], 'x_k is neither an arbitrary point'],
  [[GD, ['∇²f(x_k) <= M*I'], 'gap <= Delta'], 'x_k is neither an arbitrary point'],
  [[GD, ['f(x) - f* <= L/2*|x - x_p|^2'], 'gap <= Delta'], 'x_p is neither an arbitrary point'],
  [[GD, ['|∇f(x)| <= G for all f(x) - f* <= c'], SHORT_STEP], 'quantified only over all points'],
  [[`g_k = sign(∇f(x_k)); ${SGD}`, ['|g_k| <= G'], SHORT_STEP], 'g_k is neither'],
  [[SGD, ['E[g_k | F_{k-10}] = ∇f(x_k)'], NOISY_DESCENT], 'not conditioned on the whole past'],
  [[SGD, ['Var(g_k) <= sigma^2', '|E[g_k] - ∇f(x_k)| <= b'], NOISY_DESCENT], 'the variance of a biased gradient'],
  [[SGD, ['E[|g_k - ∇f(x_k)|^2] = sigma^2'], NOISY_DESCENT], 'with "E[|g_k - ∇f(x_k)|^2] <= sigma^2"'],
  [[PROJECTED, ['|x_k - x*| <= R'], 'gap <= L*R^2'], 'R bounds all iterations'],
  [['y_k = x_k - ∇f(x_k)/L; x_{k+1} = proj(y_k)', ['y_k ∈ X'], 'gap <= Delta'], 'cannot be assumed to be feasible'],
  [[GD, ['f ∈ C_M^{0,1}'], 'gap <= Delta'], 'this class of functions is not supported'],
  [[GD, ['x_0 = 0'], '|x_k + x*| <= 3*|x*|'], 'write |x_0 - x*| for |x*|'],
])('rejects %j', (input, reason) => expect(() => define(input)).toThrow(reason));

it('accepts no sequence that breaks its hypothesis after the last iteration', () => {
  const method = 'x_{k+1} = x_k - eta_k*∇f(x_k)';
  const verdictOf = (order: string) =>
    check(define([method, [order, 'eta_k <= 1/L, ∀ k >= 5'], 'f(x_{k+1}) <= f(x_k)']), { quick: true }).verdict;
  expect(verdictOf('0 < eta_k <= eta_{k+1}')).not.toBe('violated');
  expect(verdictOf('0 < eta_{k+1} <= eta_k')).toBe('violated');
});
