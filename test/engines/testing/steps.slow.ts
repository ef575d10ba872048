/** Tests claims about one step of a proof: each true one holds, and a false variant of it is violated. */

import { expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { explainVerdict } from '../../../src/output/format/explain.ts';
import { stated, type TestText } from '../../support/stated.ts';
import { oneIn } from '../../support/tiers.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

const NOISE = ['unbiased', 'bounded-variance(sigma^2)'];
const SGD = { assumes: ['strongly-convex(mu)', 'smooth(L)', ...NOISE], where: ['0 < eta <= 1/L'] };
const ROUNDS = {
  assumes: ['finite-sum(M)', 'convex@each', 'smooth(L)@each', ...NOISE],
  method:
    'y_{i,t,0} = x_t; y_{i,t,k+1} = y_{i,t,k} - eta*∇f_i(y_{i,t,k}; ξ_{i,t,k}); x_{t+1} = 1/M*sum_{i=1}^{M} y_{i,t,H}',
};
const OF_ROUNDS = ['0 < eta <= 1/(4*L)', 'H ∈ ℕ'];

const verdictOf = (text: TestText) => check(stated(text).theorem, { quick: true });

/** The setting, a true claim, and a false one. */
const STEPS: Record<string, readonly [TestText, string, string]> = {
  'a bound that holds only in the mean': [
    { ...SGD, method: 'x_{k+1} = x_k - eta*g(x_k)' },
    'E_k[|x_{k+1} - x*|^2] <= (1 - eta*mu)*|x_k - x*|^2 + eta^2*sigma^2',
    'E_k[|x_{k+1} - x*|^2] <= (1 - eta*mu)^(k + 1)*|x_0 - x*|^2 + eta*sigma^2/mu',
  ],
  'a step size that depends on the sample': [
    {
      assumes: ['smooth(L)', ...NOISE],
      method: 'v_0 = 1; g_t = ∇f(w_t; ξ_t); v_t = v_{t-1} + |g_t|^2; w_{t+1} = w_t - g_t/sqrt(v_t)',
    },
    'E_t[<∇f(w_t), g_t>/sqrt(v_{t-1})] = |E_t[g_t]|^2/sqrt(v_{t-1})',
    'E_t[<∇f(w_t), g_t>/sqrt(v_t)] = |E_t[g_t]|^2*E_t[1/sqrt(v_t)]',
  ],
  'a drawn index': [
    {
      assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'],
      method: 'i_t ~ 1..n; w_{t+1} = w_t - ∇f_{i_t}(w_t)/L',
    },
    'E_t[∇f_{i_t}(w_t + ∇f(w_t)/L)] = ∇f(w_t + ∇f(w_t)/L)',
    'E_t[∇f_{i_t}(w_t + ∇f_{i_t}(w_t)/L)] = ∇f(w_t + ∇f(w_t)/L)',
  ],
  'free indices, under a bound on the largest heterogeneity': [
    {
      ...ROUNDS,
      assumes: [...ROUNDS.assumes, 'max_i |∇f_i(x) - ∇f(x)| <= zeta'],
      where: [...OF_ROUNDS, 'u_{t,k} = 1/M*sum_{i=1}^{M} y_{i,t,k}', 'k ∈ {0, ..., H}'],
    },
    'E_t[|y_{i,t,k} - u_{t,k}|^2] <= 18*H^2*eta^2*zeta^2 + 4*H*eta^2*sigma^2',
    'E_t[|y_{i,t,k} - u_{t,k}|^2] <= 4*H*eta^2*sigma^2',
  ],
  'an inner step': [
    { ...ROUNDS, where: [...OF_ROUNDS, 'k ∈ {0, ..., H - 1}'] },
    'E_{t,k}[|y_{i,t,k+1} - E_{t,k}[y_{i,t,k+1}]|^2] <= eta^2*sigma^2',
    'E_t[|y_{i,t,k+1} - E_t[y_{i,t,k+1}]|^2] <= eta^2*sigma^2',
  ],
  'a variance that attains its bound': [
    {
      assumes: ['smooth(L)', 'doubly-stochastic', ...NOISE],
      method: 'x_{i,k+1} = sum_{j=1}^{m} W_{i,j}*x_{j,k} - eta*∇f(x_{i,k}; ξ_{i,k}), i = 1..m',
      where: ['eta > 0', 'u_k = 1/m*sum_{j=1}^{m} x_{j,k}'],
    },
    'E_k[|u_{k+1} - E_k[u_{k+1}]|^2] <= eta^2*sigma^2/m',
    'E_k[|x_{i,k+1} - E_k[x_{i,k+1}]|^2] <= eta^2*sigma^2/m',
  ],
  'declared vectors': [
    { assumes: ['smooth(L)'], where: ['w, m ∈ ℝ^d', 'gamma > 0', 'y = w - gamma*m/|m|'] },
    'f(y) - f(w) <= -gamma*|∇f(w)| + 2*gamma*|m - ∇f(w)| + L*gamma^2/2 when |m| > 0',
    'f(y) - f(w) <= -gamma*|∇f(w)| + gamma*|m - ∇f(w)| + L*gamma^2/2 when |m| > 0',
  ],
  'the dimension in a step size': [
    { assumes: ['convex', 'smooth(L)'], method: 'x_{k+1} = x_k - eta*∇f(x_k)', where: ['eta = 1/(L*d)'] },
    'f(x_k) - f* <= L*d*|x_0 - x*|^2/(2*k)',
    'f(x_k) - f* <= L*|x_0 - x*|^2/(8*k)',
  ],
};

it.each(oneIn(4, Object.entries(STEPS), ([name]) => name))('tests a step with %s', (_, [setting, right, wrong]) => {
  expect(verdictWithoutSearch(stated({ ...setting, claim: right }).theorem)).toBe('holds');
  expect(verdictOf({ ...setting, claim: wrong }).verdict).toBe('violated');
});

it('names the first false link of a chain, and gives its counterexample', () => {
  const claim = 'E_k[|g_k|]^2 <= E_k[|g_k|^2] <= |∇f(x_k)|^2 + sigma^2/2 <= sigma^2';
  const verdict = verdictOf({ ...SGD, method: 'g_k = ∇f(x_k; ξ_k); x_{k+1} = x_k - eta*g_k', claim });
  expect(verdict.claims.map((link) => link.verdict)).toEqual(['holds', 'violated', 'violated']);
  expect(explainVerdict(verdict)).toContain('Counterexample to claim 1');
});

it('does not let the means of both sides support a conditional claim', () => {
  const method = 'u ~ normal; x+ = x - ∇f(x)/L + u';
  const verdict = verdictOf({ assumes: ['smooth(L)'], method, claim: 'E_k[f(x_{k+1})] <= f(x_k) + L*d/2' });
  expect(verdict.verdict).toBe('inconclusive');
});

it('searches for a counterexample to an equation in a quick check', () => {
  const verdict = verdictOf({
    ...SGD,
    method: 'x_{k+1} = x_k - eta*∇f(x_k)',
    assumes: ['smooth(L)'],
    claim: '|x_{k+1} - x_k| = eta*|∇f(x_k)|',
  });
  expect(verdict.stages.search).toBe('holds');
});

it('lists a term that is 0 in every test', () => {
  const method = 'g_t = ∇f(x_t; ξ_t); x_{t+1} = x_t - g_t/L';
  const bias = '|E_t[g_t] - ∇f(x_t)|/L';
  const claim = `|x_{t+1}| <= 2*|x_t| + 3*|g_t|/L + ${bias}`;
  expect(verdictOf({ assumes: ['smooth(L)', ...NOISE], method, claim }).claims[0].zeroTerms).toEqual([bias]);
});
