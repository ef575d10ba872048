/**
 * False theorems of the kinds that papers get wrong. The search is tuned on them, so they are no
 * independent test of it. The comment on a theorem gives a counterexample.
 */

import { cubicNewton, delayedGradientDescent, easgd } from '../../../../src/methods.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';

export const ESCAPED_SET: Readonly<Record<string, TheoremSpec<Rules>>> = {
  // Clipping at G + sigma cuts off a rare spike of size 4 sigma, which leaves a bias that does not depend on eta.
  'clipping-without-bias': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)', 'lipschitz(G)'],
    method: 'x+ = x - eta*min(1, c/|g(x)|)*g(x)',
    where: ['0 < eta <= 1/L', 'c = G + sqrt(sigma2)'],
    claim: 'E[meanGradSquared] <= 4*Delta/(eta*k) + 2*eta*L*sigma2 when k >= 1',
  },
  // On x^2/2 the gap tends to about eta*sigma2/(4*(1 - beta)), which exceeds the floor for 1 - beta < 1/16.
  'momentum-floor-square-root': {
    assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x) + beta*(x - x-)',
    where: ['0 <= beta < 1', '0 < eta <= (1 - beta)^2/(2*L)'],
    claim: 'E[meanGap] <= D^2/(eta*k) + 2*Delta/((1 - beta)*k) + eta*sigma2/sqrt(1 - beta) when k >= 1',
  },
  // For f_1 = x^2/2 + x, f_2 = -x and rho = 1/4 the iterates settle at -0.2 for every small step size, but the floor
  // of the bound is proportional to eta.
  'sam-same-sample-unbiased': {
    assumes: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'strongly-convex(mu)', 'minimizer'],
    method: ['i ~ 1..n', 'x+ = x - eta*∇f_i(x + rho*∇f_i(x))'],
    where: ['0 < eta <= 1/(4*L)', '0 <= rho <= 1/(4*L)'],
    claim: 'E[distSquared] <= (1 - eta*mu/2)^k*D^2 + 8*eta*mean_j |∇f_j(x*)|^2/mu',
  },
  // On x^2/2 the method is unstable for eta > 2 sin(pi/(4 tau + 2)), which 1/(4 sqrt(tau)) exceeds from tau = 39 on.
  'delay-loose-constants': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: delayedGradientDescent,
    where: ['tau ∈ ℕ', '0 < eta <= 1/(4*L*sqrt(tau))'],
    claim: 'E[meanGradSquared] <= 80*Delta/(eta*k) + 40*eta*L*sigma2 when k >= 1',
  },
  // On x^2/2 with eta = 1, k = 2 and a spike of probability 0.01, the left side is 49.5 with that probability, and
  // the bound for delta = 0.005 is 25.2.
  'log-confidence-from-variance': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    where: ['0 < eta <= 1/L', '0 < delta < 1'],
    claim: 'P[meanGradSquared <= 4*Delta/(eta*k) + 4*eta*L*sigma2*(1 + log(1/delta))] >= 1 - delta when k >= 1',
  },
  // For the losses x and -x the expected gap is exactly eta*k/n, whatever the added noise is.
  'noisy-sgd-gap-root-of-k': {
    assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
    method: ['u ~ normal', 'x+ = x - eta*∇f_i(x) + s*u'],
    where: ['0 < eta <= 1/L', 's > 0'],
    claim: 'E[genGap] <= 2*G^2*eta*sqrt(k)/n',
  },
  // With additive noise the left side is eta^2*sigma2/b, which exceeds the bound for b > 16.
  'conditional-batch-variance': {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x_{k+1} = x_k - eta/b*sum_{j=1}^{b} ∇f(x_k; ξ_{j,k})',
    where: ['b ∈ ℕ', '0 < eta <= 1/L'],
    claim: 'E_k[|x_{k+1} - E_k[x_{k+1}]|^2] <= 16*eta^2*sigma2/b^2',
  },
  // The denominator damps rare large gradients, which leaves a bias that does not depend on eta, but the floor of
  // the bound is proportional to eta.
  'rmsprop-floor-falls-with-step': {
    assumes: [
      'smooth(L)',
      'lipschitz',
      'bounded-below',
      'unbiased',
      'surely-bounded-gradient(G)',
      'bounded-variance(sigma2)',
    ],
    method: ['v+ = beta2*v + (1 - beta2)*g(x)^2', 'x+ = x - eta*g(x)/(sqrt(v+) + eps)'],
    where: ['G > 0', '0 <= beta2 < 1', 'eps > 0', '0 < eta <= eps/L'],
    claim: 'E[meanGradSquared] <= (G + eps)*(2*Delta/(eta*k) + eta*L*sigma2/eps^2) when k >= 1',
  },
  // Near a local maximum the distance of the runs grows like (1 + eta*L*(1 - 1/N))^k, until it is of the order of
  // the width of the hill, which does not fall with N.
  'stability-nonconvex-polynomial': {
    assumes: ['smooth(L)', 'lipschitz(G)'],
    method: [
      'y0 = x0',
      'any u: |u| <= G',
      'any v: |v| <= G',
      'x+ = x - eta*((1 - 1/N)*∇f(x) + u/N)',
      'y+ = y - eta*((1 - 1/N)*∇f(y) + v/N)',
    ],
    where: ['0 < eta <= 1/L', 'N ∈ ℕ'],
    claim: '|x - y| <= 2*G*eta*k/N*(1 + eta*L*k)^2',
  },
  // With two tilted lopsided parabolas the floor is of order (eta*H*zeta)^2, which exceeds the bound for a large H.
  'local-sgd-drift-linear-in-h': {
    assumes: [
      'finite-sum(n)',
      'smooth(L)@each',
      'dissimilarity(zeta2)',
      'pl(mu)',
      'bounded-below',
      'unbiased',
      'bounded-variance(sigma2)',
    ],
    method: ['y_i = x_i - eta*∇f_i(x_i; ξ_i)', 'x+ = mean_i y_i', 'x_i+ = x+ if mod(k + 1, H) = 0 else y_i'],
    where: ['H ∈ ℕ', '0 < eta <= 1/(2*L*H)'],
    claim: 'E[gap] <= (1 - eta*mu)^k*Delta + (eta*L*sigma2/n + 2*L^2*eta^2*(H - 1)*(sigma2 + zeta2))/(2*mu)',
  },
  // With two workers at 0, the curvatures 1 and 1/4 on the two sides, eta = 8/5, alpha = 0 and noise ±1, the sides
  // at k = 1 are 2.2016 and 1.7408.
  'easgd-without-coupling': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: easgd({ al: 'alpha', be: 'beta' }),
    where: [
      'p ∈ ℕ',
      '0 <= alpha < 1',
      '0 <= beta <= 1',
      '0 < eta <= 2*(1 - alpha)/(mu + L)',
      'gamma1 = 2*eta*mu*L/(mu + L)',
      'gamma2 = 0*eta*L',
    ],
    claims: {
      average: {
        claim:
          'E[|(mean_i x_{i,k+1}) - x*|^2] <= E[(1 - gamma1 - gamma2 - alpha)*|(mean_i x_{i,k}) - x*|^2 + gamma2*(mean_i |x_{i,k} - x*|^2) + alpha*|x_{k} - x*|^2] + eta^2*sigma2/p',
      },
    },
    testRanges: { T: '1..6', p: '1..3' },
  },
  // If f'' is mu at x and 3*mu along almost all of the step s, then f rises by about mu*s^2/2.
  'newton-descent-kappa': {
    assumes: ['strongly-convex(mu)', 'smooth(L)'],
    method: 'x+ = x - ∇²f(x)^-1*∇f(x)',
    where: ['L <= 3*mu'],
    claim: 'f(x+) <= f(x)',
  },
  // Near 0 on -x^2/2 + M*|x|^3/6, a step of length r lowers f by only M*r^3/12.
  'cubic-decrease': { assumes: ['hessian-lipschitz(M)'], method: cubicNewton, claim: 'f(x+) <= f(x) - M/7*|x+ - x|^3' },
  // The two-point step size is not monotone on ill-conditioned quadratics.
  'two-point-step-monotone': {
    assumes: ['quadratic', 'smooth(L)', 'strongly-convex(mu)'],
    method: ['a = 1/L if k = 0 else |x - x-|^2/<x - x-, ∇f(x) - ∇f(x-)>', 'x+ = x - a*∇f(x)'],
    claim: 'f(x+) <= f(x)',
  },
};
