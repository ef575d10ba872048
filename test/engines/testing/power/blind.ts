/**
 * False theorems whose author had not seen the search, and verified each witness without boundlab. They measure power
 * only if no search is tuned on them.
 */

import {
  dampedNewton,
  decentralizedSgd,
  delayedGradientDescent,
  localSgd,
  saga,
  signSgd,
  stochasticHeavyBall,
} from '../../../../src/methods.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';

export const BLIND_SET: Readonly<Record<string, TheoremSpec<Rules>>> = {
  // The step size limit lacks 1 - beta. Witness: f = x^2/2, x0 = 1, g = 0 or 2x with equal probability (rho = 2),
  // eta = 1/8, beta = 0.97, k = 300.
  'momentum-strong-growth': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'strong-growth(rho)'],
    method: stochasticHeavyBall,
    where: ['0 <= beta < 1', '0 < eta <= 1/(4*rho*L)'],
    claim: 'E[meanGradSquared] <= 20*Delta/(eta*(1 - beta)*k) when k >= 1',
  },
  // The bias of local steps does not fall with M. Witness: curvature 1 for x > 0 and 1/4 otherwise, x0 = 0, noise
  // ±1, eta = 1/2, H = k = 16, M = 128.
  'local-sgd-speed-up': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: localSgd,
    where: ['M ∈ ℕ', 'H ∈ ℕ', '0 < eta <= 1/(2*L)'],
    claim: 'E[distSquared] <= (1 - eta*mu/2)^k*D^2 + 4*eta*sigma2/(mu*M)',
  },
  // Heterogeneity needs (1 - rho)^2. Witness: two nodes with x^2/2 ± x, edge weight 0.01 (rho = 0.98), no noise,
  // x0 = 0, eta = 0.0025, k = 300.
  'consensus-spectral-gap': {
    assumes: [
      'finite-sum(n)',
      'smooth(L)@each',
      'dissimilarity(zeta2)',
      'bounded-below',
      'unbiased',
      'bounded-variance(sigma2)',
      'doubly-stochastic',
      'mixing(rho)',
    ],
    method: decentralizedSgd,
    where: ['rho < 1', '0 < eta <= (1 - rho)/(8*L)'],
    claim: 'E[mean_i |x_{i,k} - x_k|^2] <= 16*eta^2*(sigma2 + zeta2)/(1 - rho)',
  },
  // The curvature term lacks the dimension. Witness: |x|^2/2 with d = 100, all entries of x0 equal to 1/2, no noise,
  // eta = 1, k = 200.
  'sign-sgd-dimension': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*sign(g(x))',
    where: ['eta > 0'],
    claim: 'E[mean_{j<k} |∇f(x_j)|] <= 2*Delta/(eta*k) + 4*eta*L + 4*sqrt(sigma2) when k >= 1',
  },
  // The floor is of order 1/sqrt(b). Witness: x^2/2, x0 = 0, b = 64, centered noise of variance 1 with a spike of
  // probability 1/256, eta = 0.002, k = 1000.
  'sign-sgd-skewed-batch': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: signSgd,
    where: ['b ∈ ℕ', 'eta > 0'],
    claim: 'E[mean_{j<k} |∇f(x_j)|] <= 2*Delta/(eta*k) + 2*eta*L*d + 2*sqrt(d*sigma2)/b when k >= 1',
  },
  // The union bound over the iterations is missing. Witness: x^2/2, x0 = 0, noise ±1, eta = 0.1, delta = 1/2,
  // k = 20000.
  'high-probability-all-iterates': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-noise(B)'],
    method: 'x+ = x - eta*g(x)',
    where: ['0 < eta <= 1/(2*L)', '0 < delta < 1'],
    claim: 'P[max_{j<=k} |x_j - x*|^2 <= 2*D^2 + 4*eta*B^2*log(2/delta)/mu] >= 1 - delta',
  },
  // The variance does not bound the fourth moment. Witness: x^2/2, x0 = 0, centered noise of variance 1 with a spike
  // of probability 0.001, eta = 1/2, k = 1.
  'fourth-moment-from-variance': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    where: ['0 < eta <= 1/(2*L)'],
    claim: 'E[|x - x*|^4] <= 8*D^4 + 50*(eta*sigma2/mu)^2',
  },
  // This holds only on quadratics. Witness: curvature 1 for x > 0 and 1/4 otherwise, x0 = 0, noise ±1, eta = 1/2,
  // k = 4000.
  'averaged-sgd-without-bias': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    where: ['0 < eta <= 1/(2*L)'],
    claim: 'E[|(mean_{j<k} x_j) - x*|^2] <= 8*D^2/(eta*mu*k) + 8*sigma2/(mu^2*k) when k >= 1',
  },
  // The floor is of order sigma2/mu. Witness: the spectrum (1, 1/400), x0 = 0, noise ±1 in the second coordinate,
  // eta = 1, k = 1.
  'noisy-newton-floor': {
    assumes: [
      'quadratic',
      'twice-differentiable',
      'strongly-convex(mu)',
      'smooth(L)',
      'minimizer',
      'unbiased',
      'bounded-variance(sigma2)',
    ],
    method: 'x+ = x - eta*∇²f(x)^-1*g(x)',
    where: ['0 < eta <= 1'],
    claim: 'E[gap] <= (1 - eta)^k*Delta + 4*eta*sigma2/sqrt(mu*L)',
  },
  // The damped phase removes a constant, and not a fraction of the gap. Witness: x - log x (s = 1), x0 = 1e-12,
  // k = 40.
  'damped-newton-linear': {
    assumes: ['self-concordant(s)', 'twice-differentiable', 'minimizer'],
    method: dampedNewton,
    claim: 'gap <= 2*(19/20)^k*Delta',
  },
  // The rate is linear in the delay. Witness: x^2/2, x0 = 1, no noise, tau = 100, k = 1000.
  'delay-rate-square-root': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: delayedGradientDescent,
    where: ['tau ∈ ℕ', 'eta = 1/(4*L*tau)'],
    claim: 'E[distSquared] <= 8*(1 - mu/(8*L*sqrt(tau)))^k*D^2 + 8*eta*sigma2/mu',
  },
  // The rate lacks the minimum with 1/n. Witness: n = 100 copies of x^2/2, x0 = 1, eta = 1/3, k = 500.
  'saga-rate-without-n': {
    assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer'],
    method: saga,
    where: ['0 < eta <= 1/(3*L)'],
    claim: 'E[distSquared] <= 4*n*L/mu*(1 - eta*mu/8)^k*D^2',
  },
};
