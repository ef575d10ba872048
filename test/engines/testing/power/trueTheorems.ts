/**
 * True stochastic theorems without written proofs. A check that does not pass is a false alarm. Each bound is attained,
 * or approached, on f = L |x|^2/2, unless its comment names another problem.
 */

import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';

const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;
const STRONG_GROWTH = ['pl(mu)', 'smooth(L)', 'unbiased', 'strong-growth(rho)'] as const;
const SGD = 'x+ = x - eta*g(x)';
const FORWARD_GRADIENT = ['u ~ normal', 'x+ = x - eta*<∇f(x), u>*u'];

export const TRUE_SET: Readonly<Record<string, TheoremSpec<Rules>>> = {
  // A step lowers the squared distance by at least 2 (f_i(x) - f_i*)/L. Tight for orthonormal rows.
  kaczmarz: {
    assumes: [
      'finite-sum(n)',
      'convex@each',
      'smooth(L)@each',
      'strongly-convex(mu)',
      'interpolation',
      'component-minima',
    ],
    method: ['i ~ 1..n', 'x+ = x - 2*(f_i(x) - f_i*)/|∇f_i(x)|^2*∇f_i(x)'],
    claim: 'E[distSquared] <= (1 - mu/L)^k*D^2',
  },
  // The estimate is unbiased, with the second moment (d + 2) |∇f|^2. Apply the descent lemma and the PL inequality.
  'forward-gradient': {
    assumes: STRONGLY_CONVEX,
    method: FORWARD_GRADIENT,
    where: ['eta = 1/((d + 2)*L)'],
    claim: 'E[gap] <= (1 - eta*mu)^k*Delta',
  },
  // A step multiplies the mean by 1 - 2 eta h + (d + 2) (eta h)^2.
  'forward-equality': {
    assumes: ['isotropic(h)'],
    method: FORWARD_GRADIENT,
    where: ['eta = 1/((d + 2)*h)'],
    claim: 'E[distSquared] = (1 - 1/(d + 2))^k*D^2',
  },
  // A step lowers f by at least <∇f, u>^2/(2 L |u|^2), whose mean is |∇f|^2/(2 L d).
  'random-direction': {
    assumes: STRONGLY_CONVEX,
    method: ['u ~ normal', 'x+ = x - <∇f(x), u>/(L*|u|^2)*u'],
    claim: 'E[gap] <= (1 - mu/(d*L))^k*Delta',
  },
  // The same argument, with a random unit vector of the standard basis.
  'coordinate-descent': {
    assumes: STRONGLY_CONVEX,
    method: ['i ~ 1..d', 'x+ = x - ∇_i f(x)/L'],
    claim: 'E[gap] <= (1 - mu/(d*L))^k*Delta',
  },
  // The compressed gradient has a second moment of at most (1 + omega) |∇f|^2, with equality for rand-k.
  'unbiased-compression': {
    assumes: [...STRONGLY_CONVEX, 'unbiased-compressor(omega)'],
    method: 'x+ = x - C(∇f(x))/((1 + omega)*L)',
    claim: 'E[gap] <= (1 - mu/((1 + omega)*L))^k*Delta',
  },
  // A step of size eta multiplies the mean gap by at most 1 - mu eta (2 - rho L eta).
  'strong-growth-schedule': {
    assumes: STRONG_GROWTH,
    method: 'x+ = x - g(x)/(rho*L*sqrt(k + 1))',
    where: ['rho >= 1'],
    claim: 'E[gap] <= Delta*prod_{j<k} (1 - mu/(rho*L)*(2/sqrt(j + 1) - 1/(j + 1)))',
  },
  // The factor u^(-1/3) has the mean 3/2 and the second moment 3. The variance of the gap is infinite.
  'heavy-tailed-step': {
    assumes: STRONGLY_CONVEX,
    method: ['u ~ uniform^d', 'x+ = x - u^(-1/3)*∇f(x)/(2*L)'],
    claim: 'E[gap] <= (1 - 3*mu/(4*L))^k*Delta',
  },
  // Jensen's inequality for the bound on the second moment. Tight for eta = 1/L and noise of constant length.
  'mean-distance': {
    assumes: [...STRONGLY_CONVEX, 'unbiased', 'bounded-variance(sigma2)'],
    method: SGD,
    where: ['0 < eta <= 1/L'],
    claim: 'E[dist] <= sqrt((1 - eta*mu)^(2*k)*D^2 + eta*sigma2/(mu*(2 - eta*mu)))',
  },
  // Markov's inequality for the same bound. Tight for eta = 1/L and noise that is nonzero with a probability near
  // delta.
  markov: {
    assumes: [...STRONGLY_CONVEX, 'unbiased', 'bounded-variance(sigma2)'],
    method: SGD,
    where: ['0 < eta <= 1/L', '0 < delta < 1'],
    claim: 'P[distSquared <= ((1 - eta*mu)^(2*k)*D^2 + eta*sigma2/(mu*(2 - eta*mu)))/delta] >= 1 - delta',
  },
  // The gap is a supermartingale, so Ville's inequality applies. Tight if a step either reaches x* or overshoots.
  ville: {
    assumes: STRONG_GROWTH,
    method: SGD,
    where: ['rho >= 1', '0 < eta <= 2/(rho*L)', '0 < delta < 1'],
    claim: 'P[for all k: gap <= Delta/delta] >= 1 - delta',
  },
  // A step multiplies the mean by (1 - eta h)^2, and adds eta^2 d.
  'additive-equality': {
    assumes: ['isotropic(h)'],
    method: ['u ~ normal', 'x+ = x - eta*(∇f(x) + u)'],
    where: ['0 < eta <= 1/h'],
    claim: 'E[distSquared] = (1 - eta*h)^(2*k)*D^2 + eta*d*(1 - (1 - eta*h)^(2*k))/(h*(2 - eta*h))',
  },
};
