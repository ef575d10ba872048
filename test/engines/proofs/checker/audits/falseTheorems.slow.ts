/** False theorems that the checker must reject. */
import { expect, it } from 'vitest';
import { prove } from '../../../../../src/api/prove.ts';
import { theorem } from '../../../../../src/model/reader/theorem.ts';
import { unsimulated } from '../../verdicts.ts';

const CONVEX = ['convex', 'smooth(L)'];
const NOISY = ['smooth(L)', 'additive-noise(sigma2)'];
const GD = 'x+ = x - ∇f(x)/L';

const SIGNED_STEP = 'c ~ 1..2; s = 1 if c = 1 else -1; x+ = x + (1 + s)*∇f(x)/L';
const RANDOM_WALK = 'x_{k+1} = x_k + (g(x_k) - ∇f(x_k))/L';

const FALSE_THEOREMS = {
  'a parameter that is named like an operation': {
    assumes: CONVEX,
    method: GD,
    parameters: { power: '(0, 1]' },
    claim: '2^k*|x - x*|^2 <= |x - x*|^2',
    proof: {},
  },
  'a nonsmooth term next to a feasible set': {
    assumes: [...CONVEX, 'composite', 'bounded-set(R)'],
    method: 'x+ = prox(h/L, x - ∇f(x)/L)',
    claim: 'f(x) >= f(x*)',
  },
  'a zero of an operator outside the feasible set': {
    assumes: ['monotone@A', 'lipschitz-operator(L)@A', 'zero', 'bounded-set(R)'],
    method: 'x+ = proj(x - A(x)/L)',
    claim: '|A(x)|^2 <= L^2*R^2',
  },
  'the expectation of a stored norm': {
    assumes: NOISY,
    method: 's0 = sqrt(sigma2); v = g(x); s+ = |v - ∇f(x)|; x+ = x - v/L',
    claim: 'E[s] >= sqrt(sigma2)',
    proof: { invariant: 's >= sqrt(sigma2)', step: { invariant: '0' } },
  },
  'a choice that depends on a sample in one branch': {
    assumes: NOISY,
    method: 'c ~ 1..2; u = ∇f(x) if c = 1 else g(x); any v: |v - (u - ∇f(x))|^2 <= 0; x+ = x - v/L',
    claim: 'E[|x - x0|^2] <= 0 when k = 1',
    proof: { conclusion: { 'condition(0)': '1/L^2' } },
  },
  'nested means over a table that has changed': {
    assumes: ['finite-sum(n)', 'smooth(L)@each'],
    method: 't_{i,0} = ∇f_i(x0); i ~ 1..n; t_i+ = 0*∇f_i(x); x+ = x - ∇f_i(x)/L',
    claim: 'E[mean_l <mean_j t_j, t_l>] >= (1 - 1/n)*|∇f(x0)|^2 when k = 1',
    proof: {},
  },
  'a premise that holds only on average': {
    assumes: ['smooth(L)', 'minimizer', 'sublevel-radius(R)'],
    method: unsimulated(
      'i = 1..n; w_{i,0} = x0; any u_i: mean_j f(x + u_j) <= f(x0); w_i+ = x + u_i; x+ = x - ∇f(x)/L',
    ),
    parameters: { n: '2..5' },
    claim: 'mean_j |w_j - x*|^2 <= R^2',
    proof: {
      invariant: 'mean_j f(w_j) <= f(x0)',
      step: { invariant: '0', condition: '1' },
      conclusion: { invariant: '0', 'sublevel-radius(w_i)': '1' },
    },
  },
  'a conditional expectation that averages over an earlier step': {
    assumes: NOISY,
    method: 'v = g(x); m+ = v - ∇f(x); y0 = x0; y+ = x; x+ = x - v/L',
    claim: 'E[<x+ - x, ∇f(y)>] <= -<∇f(x), ∇f(y)>/L + <m, ∇f(y)>/L',
    proof: { from: 2, history: 2 },
  },
  'a numeral that rounds to 1': {
    assumes: CONVEX,
    method: GD,
    claim: '1.00000000000000001*|x - x*|^2 <= |x - x*|^2',
    proof: {},
  },
  'a numeral that rounds to 1 in a sum': {
    assumes: CONVEX,
    method: GD,
    claim: 'sum_{j<k} 1.00000000000000001*|∇f(x_j)|^2 <= sum_{j<k} 1*|∇f(x_j)|^2',
    proof: {},
  },
  'a numeral that rounds to 1 in an offset of k': {
    assumes: CONVEX,
    method: GD,
    claim: 'k + 1.00000000000000001 + gap+ <= k + 1 + gap+',
    proof: {},
  },
  'a sum that depends on the last coin flip': {
    assumes: CONVEX,
    method: SIGNED_STEP,
    claim: 'E[s_{k-1}*sum_{j=2}^{k} |x_j - x_{j-1}|^2] <= 0 when k >= 2',
    proof: { from: 1, history: 1 },
  },
  'a minimum that depends on the last coin flip': {
    assumes: CONVEX,
    method: SIGNED_STEP,
    claim: 'E[s_{k-1}*min_{j=2}^{k} |x_j - x_{j-1}|^2] <= 0 when k >= 2',
    proof: { from: 1, history: 1 },
  },
  'a draw whose range is random': {
    assumes: CONVEX,
    method: 'c ~ 1..2; b ~ 1..(1 if c = 1 else 4); x+ = x0 if b = 1 else x0 + ∇f(x0)/L',
    claim: 'E[|x - x0|^2] <= 0 when k = 1',
    proof: {},
  },
  'a loop whose length is random': {
    assumes: CONVEX,
    method: ['s0 = 0', 'c ~ 1..2', 'm = 1 if c = 1 else 3', 'u = s', 'm times: u = u + 1', 's+ = u', 'x+ = x'],
    claim: 'E[s^2] <= 4*k^2',
    proof: { invariant: 's = 2*k', conclusion: { invariant: 's + 2*k' } },
  },
  'the variance of a component at a point that depends on it': {
    assumes: ['finite-sum(n)', 'smooth(L)@each', 'uniform-sampling', 'bounded-variance(sigma2)'],
    method: 'y = x - g(x)/L; x+ = x + (g(y) - ∇f(y))/L',
    claim: 'E[|x - x0|^2] <= sigma2/L^2 when k = 1',
    proof: { conclusion: { 'bounded-variance(0, 2)': '1/L^2' } },
  },
  'an invariant that is squared in only one branch': {
    assumes: [...CONVEX, 'minimizer'],
    method: 'c ~ 1..2; x+ = x0 if c = 1 else x0 + 3*∇f(x0)/L',
    when: ['D <= 1/100'],
    claim: 'E[|x - x*|^2] <= 4*D^2',
    proof: {
      invariant: '|x - x*| <= 2*D',
      step: { invariant: '0', 'interpolation(x0, x*)': '12/L', 'interpolation(x*, x0)': '12/L', D: '8' },
    },
  },
  'an expectation under a random condition': {
    assumes: NOISY,
    method: RANDOM_WALK,
    claim: 'E[|x - x0|^2] <= sigma2/L^2 when k = 1 and |x - x0|^2 >= sigma2/L^2',
    proof: {},
  },
  'the first value of a random local variable': {
    assumes: NOISY,
    method: 'v = g(x); x+ = x - v/L',
    claim: 'E[|x - x0|^2] <= |v_0|^2/L^2 when k = 1',
    proof: {},
  },
  'a choice that is rounded': {
    assumes: CONVEX,
    method: GD,
    parameters: { h: '{1/3, 1/4}' },
    claim: '10^17*(1 - 3*h)*|∇f(x)|^2 >= |∇f(x)|^2',
    proof: {},
  },
  'a random right side': { assumes: NOISY, method: RANDOM_WALK, claim: 'E[|x - x0|^2] <= |x - x0|^2', proof: {} },
  'a conditional expectation that holds only in total': {
    assumes: NOISY,
    method: RANDOM_WALK,
    claim: 'E_k[|x_{k+1} - x_0|^2] <= (k + 1)*sigma2/L^2',
    proof: { invariant: '|x - x0|^2 <= k*sigma2/L^2' },
  },
  'a radius around another comparator': {
    assumes: ['online-losses', 'feasible-radius(R)', 'lipschitz-losses(G)'],
    method: 'x+ = proj(x - ∇l(x)*R/G)',
    claim: 'regret <= G*R*k',
    proof: {
      feasible: ['x'],
      invariant: 'regret <= G*R*k',
      step: { 'convex-losses(x, x*)': '1', 'radius(x)': 'G/(2*R)', 'lipschitz-losses(x)': 'R/(2*G)' },
    },
  },
  'a horizon that only a sequence uses': {
    assumes: CONVEX,
    method: GD,
    where: { H: 'H0 = 0, H+ = H + 1/T' },
    claim: 'H >= 1 when k >= 1',
    proof: { horizon: true, from: 1, invariant: 'H = k/T', conclusion: { invariant: '-1' } },
  },
  'a minimizer of f + h that is taken for one of f': {
    assumes: [...CONVEX, 'splittable', 'minimizer'],
    method: 'v = prox(A/L, x); x+ = x + prox(B/L, 2*v - x) - v',
    claim: '|∇f(x*)|^2 <= 0',
    proof: {},
  },
  'a condition of an iteration that is never made': {
    assumes: CONVEX,
    method: 'any v: |v|^2 <= |∇f(x0)|^2 - |∇f(x)|^2; x+ = x + (v + ∇f(x))/L',
    claim: '|∇f(x)|^2 <= |∇f(x0)|^2',
    proof: { conclusion: { condition: '1' } },
  },
  'two inexact gradients at one point': {
    assumes: CONVEX,
    method: 'any u: |u - ∇f(x)| <= a; any v: |v - ∇f(x)| <= a; x+ = x + (u - v)/L',
    claim: '|x - x0|^2 <= 0 when k = 1',
    proof: {},
  },
  "Polyak's step size at a kink": {
    assumes: ['convex', 'minimizer', 'lipschitz(G)'],
    method: 'x+ = x - (f(x) - f*)/|∇f(x)|^2*∇f(x)',
    when: ['Delta <= 0'],
    claim: '|∇f(x)|^2 <= 0 when k = 0',
    proof: { from: 1, history: 1, early: [{ polyak: '1/stepSize', Delta: '1/stepSize' }] },
  },
  'a written-out assumption at a subgradient that it is not about': {
    assumes: ['convex', 'minimizer', '|∇f(x)| >= c'],
    method: 'x+ = x - ∇f(x)*D/c',
    claim: 'c^2 <= 0',
    proof: { conclusion: { 'assumption3(x*)': '1' } },
  },
  'a second operator that only an assumption mentions': {
    assumes: ['monotone@A', 'lipschitz-operator(L)@A', 'zero', '<B(x), x - x*> >= -c*|x - x*|^2'],
    method: 'x+ = x - A(x)/L',
    claim: '|A(x*)|^2 <= 0',
    proof: {},
  },
  'the root of a negative number': {
    assumes: CONVEX,
    method: GD,
    claim: 'sqrt(f(x) - f(x0)) <= 0 when k = 1',
    proof: { conclusion: { 'descent(x0, x)': '1' } },
  },
  'no case at all': { assumes: CONVEX, method: GD, claim: 'gap <= -1', proof: { cases: [] } },
  'a growth of f + h that is taken to be below L': {
    assumes: [...CONVEX, 'composite', 'quadratic-growth(mu)'],
    method: 'x+ = prox(h/L, x - ∇f(x)/L)',
    claim: 'mu*D^2 <= L*D^2',
    proof: { assuming: ['mu < L'] },
  },
  'a flow whose initial distance enters through a definition': {
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: "x' = ∇f(x)",
    parameters: { R: 'D' },
    claim: '|x - x*|^2 <= R^2',
    proof: { invariant: '|x - x*|^2 <= D^2', conclusion: { D: '1' } },
  },
  'a flow whose initial gap enters through a hypothesis': {
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: "x' = ∇f(x)",
    when: ['Delta <= 1'],
    claim: 'gap <= 1',
    proof: { invariant: 'gap <= Delta', conclusion: { Delta: '1' } },
  },
  'a flow that is taken to stay in its sublevel set': {
    assumes: ['convex', 'smooth(L)', 'minimizer', 'sublevel-radius(R)'],
    method: "x' = ∇f(x)",
    claim: '|x - x*|^2 <= R^2',
    proof: { invariant: 'f(x) <= f(x0)', conclusion: { invariant: '0', 'sublevel-radius(x)': '1' } },
  },
  'a point of a lemma that is taken to be feasible': {
    assumes: ['convex', 'smooth(L)', 'minimizer', 'constrained'],
    claim: 'f(x) >= f*',
    proof: { feasible: ['x'], conclusion: { 'optimality(x)': '1' } },
  },
  'a lemma that uses a bound outside the feasible set': {
    assumes: ['convex', 'lipschitz(G)@set', 'bounded-set(R)', 'minimizer'],
    claim: '|∇f(x)|^2 <= G^2',
    proof: { feasible: ['x'], conclusion: { 'lipschitz@set(x)': '1' } },
  },
  'a point of a lemma that is taken to be at distance D': {
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    claim: 'f(x) - f* <= L*D^2/2',
    proof: { from: 0, invariant: '|x - x*|^2 <= D^2', conclusion: { invariant: 'L/2', 'descent(x*, x)': '1' } },
  },
  'a mean over a table that also reads the changed entry': {
    assumes: ['finite-sum(n)', 'smooth(L)@each'],
    method: unsimulated('t_{i,0} = ∇f_i(x0); i ~ 1..n; t_i+ = 0*∇f_i(x); x+ = x - mean_j (t_j+ - t_i+)/L'),
    claim: 'E[|x - x0|^2] >= |∇f(x0)|^2/L^2 when k = 1',
    proof: {},
  },
  'a parameter n next to m components': {
    assumes: ['finite-sum(m)', 'smooth(L)@each'],
    method: 'x+ = x - ∇f(x)/L',
    parameters: { n: '1..5' },
    claim: 'm*|∇f(x)|^2 <= n*|∇f(x)|^2',
    proof: {},
  },
  'a constant n next to m components': {
    assumes: ['finite-sum(m)', 'smooth(n)@each'],
    method: 'x+ = x - ∇f(x)/n',
    claim: 'm*|∇f(x)|^2 <= n*|∇f(x)|^2',
    proof: {},
  },
  'two choices of a subgradient in one condition': {
    assumes: ['finite-sum(n)', 'convex@each', 'minimizer', 'dissimilarity(zeta2)'],
    method: 'x+ = x - eta*∇f(x)',
    parameters: { eta: '(0, 1]' },
    claim: '|∇f(x*)|^2 <= zeta2',
    proof: { conclusion: { 'dissimilarity(x*)': '1' } },
  },
  'a constant that is named like the horizon': {
    assumes: ['convex', 'smooth(L)', 'lipschitz(T)'],
    method: 'x+ = x - ∇f(x)/L',
    claim: '|∇f(x)|^2 <= k^2 when k >= 1',
    proof: { horizon: true, conclusion: { 'lipschitz(x)': '1' } },
  },
  'a sum with a fractional number of terms': {
    assumes: ['finite-sum(n)', 'smooth(L)@each'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'sum_{i=1}^{(n + 1)/2} |∇f(x)|^2 >= (n + 1)/2*|∇f(x)|^2',
    proof: {},
  },
  'a fractional batch size': {
    assumes: ['smooth(L)', 'additive-noise(sigma2)'],
    method: 'j = 1..b; x+ = x + mean_j (g_j(x) - ∇f(x))/L',
    parameters: { b: '[1, 2]' },
    claim: 'E[|x - x0|^2] <= sigma2/(b*L^2) when k = 1',
    proof: {},
  },
  'a draw from a fractional number of values': {
    assumes: ['convex', 'smooth(L)'],
    method: 'c ~ 1..m; x+ = x0 + ∇f(x0)/L if c = 1 else x0',
    parameters: { m: '[1, 2]' },
    claim: 'E[|x - x0|^2] <= |∇f(x0)|^2/(m*L^2) when k = 1',
    proof: {},
  },
  'biased noise that depends on a coin flip': {
    assumes: ['smooth(L)', 'bounded-noise(B)'],
    method: 'c ~ 1..2; s = 1 if c = 1 else -1; x+ = x + s*(g(x) - ∇f(x))/L',
    claim: 'E[<x - x0, ∇f(x0)>] <= 0 when k = 1',
    proof: {},
  },
  'a flow that is taken to stand still': {
    assumes: [...CONVEX, 'minimizer'],
    method: "x' = ∇f(x)",
    claim: 'gap <= Delta',
    proof: { invariant: 'gap <= Delta' },
  },
  'two calls of a compressor at one point': {
    assumes: ['convex', 'smooth(L)', 'unbiased-compressor(omega)'],
    method: 'u = C(∇f(x)); w = C(∇f(x)); x+ = x + (u - w)/L',
    claim: 'E[|x - x0|^2] <= 0 when k = 1',
    proof: {},
  },
  'two calls of a compressor, in every run': {
    assumes: ['convex', 'smooth(L)', 'unbiased-compressor(omega)'],
    method: 'u = C(∇f(x)); w = C(∇f(x)); x+ = x + (u - w)/L',
    claim: '|x - x0|^2 <= 0 when k = 1',
  },
  'a chosen error that replaces the bound of an inexact gradient': {
    assumes: ['convex', 'smooth(L)', 'absolute-error(b)'],
    method: 'any v: |v - ∇f(x)| <= a; y = x - v/L; x+ = x + (d(y) - ∇f(y))/L',
    claim: '|x - x0|^2 <= a^2/L^2 when k = 1',
    proof: {
      conclusion: {
        'absolute-error(0, 2)': '1/L^2',
      },
    },
  },
  'a relative error that is applied to a chosen vector': {
    assumes: ['convex', 'smooth(L)', 'relative-error(eps)'],
    method: 'any v: |v - ∇f(x)| <= a; z0 = x0 + ∇f(x0)/L; z+ = z - d(z)/L; x+ = x + (v - ∇f(x))/L',
    claim: '|x - x0|^2 <= eps^2*|∇f(x0)|^2/L^2 when k = 1',
    proof: {
      conclusion: {
        'relative-error(0, 1)': '1/L^2',
      },
    },
  },
  'a biased error after a draw that only one outcome of a coin makes': {
    assumes: ['smooth(L)', 'bounded-noise(B)', 'unbiased-compressor(omega)'],
    method: 'c ~ 1..2; u = 0*∇f(x) if c = 1 else C(∇f(x)) - ∇f(x); e = g(x) - ∇f(x); s0 = 0; s+ = <u, e>; x+ = x',
    claim: 'E[s] <= 0 when k = 1',
    proof: {},
  },
  'the PL inequality for the subgradient of a proximal step': {
    assumes: ['convex', 'minimizer', 'proximable', '|∇f(x)|^2 >= 2*mu*(f(x) - f*)'],
    method: 'x+ = prox(f/mu, x)',
    claim: 'gap+ <= gap/3',
  },
  'an iteration in a lemma': {
    assumes: ['convex', 'smooth(L)'],
    claim: 'k*|∇f(x)|^2 <= |∇f(x)|^2',
    proof: {
      horizon: true,
    },
  },
  'two calls of an inexact gradient at one point': {
    assumes: [...CONVEX, 'absolute-error(b)'],
    method: 'u = d(x); w = d(x); x+ = x + (u - w)/L',
    claim: '|x - x0|^2 <= 0 when k = 1',
    proof: {},
  },
  'a parameter D that is taken to be positive': {
    assumes: [...CONVEX, 'minimizer'],
    method: GD,
    parameters: { D: '[-1, 1]' },
    when: 'Delta > 0',
    claim: '0 <= D*|∇f(x)|^2',
    proof: {},
  },
  'a condition that is rounded to a known assumption': {
    assumes: ['|∇f(x) - ∇f(y)| <= 1.0000000000001*L*|x - y|'],
    method: GD,
    claim: '|∇f(x) - ∇f(x0)|^2 <= L^2*|x - x0|^2',
    proof: { conclusion: { 'smooth(x, x0)': '1' } },
  },
  'a bound on the initial distance that is taken to be 0 at x*': {
    assumes: [...CONVEX, 'minimizer'],
    method: GD,
    where: ['|x_0 - x*| <= R'],
    claim: 'R*(1 if D <= 0 else 0) <= 0*gap',
    proof: [{ when: 'D <= 0' }, {}],
  },
  'a bound on the initial gap that is taken to be 0 at x*': {
    assumes: [...CONVEX, 'minimizer'],
    method: GD,
    where: ['f(x_0) - f* <= B'],
    when: 'Delta <= 0',
    claim: 'B <= 0*gap',
    proof: { conclusion: { 'bound(B)': '1', Delta: '1' } },
  },
  'a parameter that has the name of the multiple by which tests draw a bound': {
    assumes: [...CONVEX, 'minimizer'],
    method: GD,
    where: ['|x_0 - x*| <= R', '1 <= RSlack', 'RSlack <= 4'],
    claim: 'R*|∇f(x)|^2 <= 4*|∇f(x)|^2',
    proof: {},
  },
  'a negative multiplier whose exponent is rounded to 0': {
    assumes: ['smooth(L)', 'minimizer'],
    method: GD,
    claim: 'gap <= 0',
    proof: { conclusion: { 'bounded-below(x)': '(-1)^(T + 1e17 + 1 - 1e17 - T)' } },
  },
  'a divisor whose exponent is rounded': {
    assumes: ['smooth(L)', 'minimizer'],
    method: GD,
    claim: 'gap <= 2*gap/2^(T + 1e17 + 1 - 1e17 - T + 1)',
    proof: {},
  },
  'a sum of integers that is rounded': {
    assumes: ['smooth(L)', 'minimizer'],
    method: GD,
    claim: 'gap + (1e17 + 1 - 1e17) <= gap',
    proof: {},
  },
  'a condition that is void without noise': {
    assumes: ['smooth(L)', 'bounded-variance(sigma2)'],
    method: 'any v: sigma2*|v|^2 <= 0; x+ = x + v + 0*g(x)',
    claim: '|x - x0|^2 <= 0 when k = 1',
    proof: { assuming: ['sigma2 > 0'], conclusion: { 'condition(0)': '1/sigma2' } },
  },
  'a hypothesis about an iteration that is never made': {
    assumes: CONVEX,
    method: 'x+ = x + ∇f(x)/L; |∇f(x)|^2 <= |∇f(x0)|^2',
    claim: '|∇f(x)|^2 <= |∇f(x0)|^2',
    proof: { conclusion: { condition: '1' } },
  },
  // The checker does not model the next four. They are pitfalls for rules on periods, entrywise operations and AdaGrad.
  'a period that is rounded': {
    assumes: ['smooth(L)', 'minimizer'],
    method: [GD, 'r+ = r + 1 if mod(k + 1, H) = 0 else r'],
    where: ['H ∈ ℕ'],
    claim: 'r <= 0',
    proof: { each: ['mod(k, H + 1e17 + 1 - 1e17 - 1)'], invariant: 'r <= 0' },
  },
  'a period whose last phase is rounded': {
    assumes: ['smooth(L)', 'minimizer'],
    method: [GD, 'r+ = r + 1 if mod(k + 1, 1e16) = 0 else r'],
    claim: 'r <= 0',
    proof: { each: ['mod(k, 1e16)'], invariant: 'r <= 0' },
  },
};

it.each(Object.entries(FALSE_THEOREMS))('does not prove a false theorem with %s', (_, spec) => {
  expect(prove(theorem(spec as never), { timeLimit: 5 }).status).toBe('not found');
});

it('rejects a bound that has the name of the horizon', () => {
  const spec = {
    assumes: [...CONVEX, 'minimizer'],
    method: GD,
    notation: { horizon: 'N' },
    where: ['|x_0 - x*| <= T'],
    claim: '|∇f(x)|^2 <= T*|∇f(x)|^2',
  };
  expect(() => theorem(spec as never)).toThrow('T is reserved for the number of iterations');
});

it('rejects a bound on a gap at an infeasible point, which may be negative', () => {
  const spec = {
    assumes: [...CONVEX, 'constrained'],
    method: 'x+ = proj(x - ∇f(x)/L)',
    where: ['f(2*x_0) - f* <= B'],
    claim: '0*gap <= B*|∇f(x)|^2',
  };
  expect(() => theorem(spec as never)).toThrow('2*x_0 is neither an arbitrary point');
});
