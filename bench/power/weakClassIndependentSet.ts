/**
 * The independent set: twenty false claims in weak classes, each with its repair. They are model-labelled, and were
 * written from the user documents before any was run. Each comment has a counterexample to the false claim, and then
 * the proof of the repair. In the comments, e = x - x* and g = ∇f(x).
 */

import { hoelder, type Pair, SGD, STEP } from './weakClassPair.ts';

const PROX = 'x+ = prox(eta*f, x)';
const POLYAK = 'x+ = x - (f(x) - f*)/G^2*∇f(x)';
const GROWTH = 'f(x) - f* >= mu/2*|x - x*|^2';

export const INDEPENDENT_PAIRS: readonly Pair[] = [
  // f = |x^2 - 1| from 1/2, with x* = -1 and eta = 0.1. Weak convexity at x+ gives <e, e+> >= (1 - eta*rho/2)*|e+|^2.
  {
    name: 'weakly-convex-fejer',
    assumes: ['weakly-convex(rho)', 'proximable', 'minimizer'],
    method: PROX,
    where: ['eta > 0', 'eta*rho < 1'],
    claim: '#*|x+ - x*| <= |x - x*|',
    wrong: '1',
    right: '(1 - eta*rho/2)',
  },
  // f = |x| from 1/2, with eta = 1, rho = 0.01 and k = 10. Each step lowers the Moreau envelope M with the parameter
  // 1/(2*rho) by at least eta*|∇M|^2/2 - rho*eta^2*G^2.
  {
    name: 'weakly-convex-stationarity',
    assumes: ['weakly-convex(rho)', 'lipschitz(G)', 'proximable', 'bounded-below'],
    where: ['eta > 0', 'rho > 0'],
    claim: 'min_{j<k} |#|^2 <= 2*Delta/(eta*k) + 2*rho*eta*G^2 when k >= 1',
    wrong: '∇f(x_j)',
    right: '2*rho*(x_j - prox(1/(2*rho)*f, x_j))',
  },
  // f = |u| + 3*|v| from (1, 0.001). A step lowers |e|^2 by at least gap^2/G^2 >= s^2*|e|^2/G^2.
  {
    name: 'sharp-polyak-rate',
    assumes: ['convex', 'sharp(s)', 'lipschitz(G)'],
    method: POLYAK,
    claim: '|x_k - x*|^2 <= (1 - (s/G)^#)^k*D^2',
    wrong: '1',
    right: '2',
  },
  // f = max(|x|, 1.91 + <(0.06, 5), x - x_0> - |x - x_0|^2/2) from x_0 = (1.9, 0), with s = rho = 1 and G = 5.4.
  // A step lowers |e|^2 by at least gap*(gap - rho*|e|^2)/G^2.
  {
    name: 'sharp-tube',
    assumes: ['weakly-convex(rho)', 'sharp(s)', 'lipschitz(G)'],
    method: POLYAK,
    claim: '|x+ - x*| <= |x - x*| when rho*|x - x*| <= #*s',
    wrong: '2',
    right: '1',
  },
  // f' is odd and goes through (0, 0), (1, 1), (1.99, 0.01), (2, 0.01), then has slope 1, and x_0 = 2.
  // For the repair, gamma*gap <= |g|*|e| and the growth give |g|^2 >= gamma^2*mu*gap/2.
  {
    name: 'quasar-growth-rate',
    assumes: ['quasar-convex(gamma)', 'smooth(L)', GROWTH],
    method: STEP,
    where: ['gamma <= 1'],
    claim: 'gap <= (1 - gamma^#*mu/(4*L))^k*Delta',
    wrong: '1',
    right: '2',
  },
  // f = x^2/(1 + x^2) at 2. Along the ray from x*, gap/t^gamma does not decrease, and 2^(-gamma) <= 1 - gamma/2.
  {
    name: 'quasar-midpoint',
    assumes: ['quasar-convex(gamma)', 'smooth(L)'],
    method: STEP,
    where: ['gamma <= 1'],
    claim: 'f((x + x*)/2) - f* <= (1 - #/2)*gap',
    wrong: '1',
    right: 'gamma',
  },
  // A quadratic of curvature mu = L/10 with a constant error. A step lowers f by at least (|g|^2 - delta^2)/(2L).
  {
    name: 'pl-bias-floor',
    assumes: ['pl(mu)', 'smooth(L)', 'absolute-error(delta)'],
    method: 'x+ = x - d(x)/L',
    claim: 'gap <= (1 - mu/L)^k*Delta + delta^2/(2*#)',
    wrong: 'L',
    right: 'mu',
  },
  // f_1 = u^2/2 and f_2 = v^2/2. For the repair, x* minimizes each component, so average their inequalities.
  {
    name: 'pl-components',
    assumes: ['finite-sum(n)', 'pl(mu)@each', 'interpolation'],
    claim: '2*mu*gap <= #',
    wrong: '|∇f(x)|^2',
    right: 'mean_i |∇f_i(x)|^2',
  },
  // f = x^4 on [-1, 1], from 1. The gradient flow reaches a minimizer within the length Delta/((1 - theta)*G).
  {
    name: 'kl-error-bound',
    assumes: ['kl(theta, G)', 'smooth(L)', 'nearest-minimizer'],
    method: STEP,
    where: ['1/2 <= theta < 1'],
    claim: 'G*|x_0 - x*| <= Delta/(1 - #)',
    wrong: '1/2',
    right: 'theta',
  },
  // f = max(|x|/2, x^2/2) from 3/2, with eta = 1. Convexity at x+ gives <e, e+> >= (1 + eta*mu/2)*|e+|^2.
  {
    name: 'growth-prox-rate',
    assumes: ['convex', 'proximable', GROWTH],
    method: PROX,
    where: ['eta > 0', 'mu > 0'],
    claim: '|x_k - x*| <= D/(1 + #*eta*mu)^k',
    wrong: '1',
    right: '1/2',
  },
  // f = |x|^(3/2) at 0.01, with eta = 1. For the repair, <g, e> >= 2*|g|^3/(3*L^2); then maximize over |g|.
  {
    name: 'hoelder-nonexpansive',
    assumes: ['convex', 'minimizer', hoelder('1/2')],
    claim: '|x+ - x*|^2 <= #',
    wrong: '|x - x*|^2',
    right: '|x - x*|^2 + eta^4*L^4/12',
  },
  // f' = 1 - sqrt(1 - x) on [0, 1] and constant outside, from 1, at k = 1. The step minimizes the upper model, which
  // lowers f by nu/(1 + nu)*|g|^(1 + 1/nu)/L^(1/nu).
  {
    name: 'hoelder-gradient-rate',
    assumes: ['holder-smooth(L, nu)', 'bounded-below'],
    method: 'x+ = x - |∇f(x)|^(1/nu - 1)*∇f(x)/L^(1/nu)',
    claim: 'min_{j<k} |∇f(x_j)|^(1 + 1/nu) <= #*L^(1/nu)*Delta/k when k >= 1',
    wrong: '2',
    right: '(1 + 1/nu)',
  },
  // f = exp(x) - x from -0.1 to 0.85, with L0 = L1 = 1. For the repair, the integral of t*exp(t) over [0, 1] is 1.
  {
    name: 'l0l1-descent-lemma',
    assumes: ['generalized-smooth(L0, L1)'],
    claim: 'f(x+) <= f(x) + <∇f(x), x+ - x> + #*(L0 + L1*|∇f(x)|)*|x+ - x|^2 when L1*|x+ - x| <= 1',
    wrong: '1/2',
    right: '1',
  },
  // f = exp(x) - x from 5, at k = 1. A step lowers f by |g|^2/(4*(L0 + L1*|g|)); then solve the quadratic inequality.
  {
    name: 'l0l1-missing-term',
    assumes: ['generalized-smooth(L0, L1)', 'bounded-below'],
    method: 'x+ = x - ∇f(x)/(2*(L0 + L1*|∇f(x)|))',
    claim: 'min_{j<k} |∇f(x_j)| <= # when k >= 1',
    wrong: '2*sqrt(L0*Delta/k)',
    right: '2*sqrt(L0*Delta/k) + 4*L1*Delta/k',
  },
  // f = |x| on [-10, 10] from 0.1, with noise ±10, eta = 1 and T = 2. The textbook proof has E|g(x)|^2 <= G^2 + sigma2.
  {
    name: 'set-missing-variance',
    assumes: ['convex', 'lipschitz(G)@set', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = proj(x - eta*g(x))',
    where: ['eta > 0'],
    claim: 'E[f(mean_{j<T} x_j) - f*] <= D^2/(2*eta*T) + eta*(#)/2',
    wrong: 'G^2',
    right: 'G^2 + sigma2',
  },
  // Noise ±3*sigma with total probability 3^(-p), for p = 1.2 and c = 2.9. The repair is Markov's inequality.
  {
    name: 'heavy-tailed-chebyshev',
    assumes: ['unbiased', 'noise-moment(p, sigma)'],
    method: SGD,
    where: ['eta > 0', '1 < p <= 2', 'c >= 1'],
    claim: 'P[|x_1 - x_0 + eta*∇f(x_0)| > c*eta*sigma] <= 1/c^#',
    wrong: '2',
    right: 'p',
  },
  // f = x^2/2 from 1, with noise ±1.1. For the repair, a stochastic gradient v has <g, v>/|v| >= |v| - |v - g|, whose
  // expectation is at least |g| - sigma.
  {
    name: 'normalized-noise',
    assumes: ['smooth(L)', 'unbiased', 'noise-moment(p, sigma)'],
    method: 'x_{k+1} = x_k - eta*g_k/|g_k|',
    where: ['eta > 0', '1 < p <= 2'],
    claim: 'E[f(x_1) - f(x_0) + eta*|∇f(x_0)|] <= #*eta*sigma + L*eta^2/2',
    wrong: '1/2',
    right: '1',
  },
  // f = x^2/2, where the stochastic gradient is 4x with probability 1/4 and 0 otherwise. The descent lemma lowers E[f]
  // by eta*(1 - eta*L*rho/2)*|g|^2.
  {
    name: 'strong-growth-step-size',
    assumes: ['smooth(L)', 'unbiased', 'strong-growth(rho)', 'bounded-below'],
    method: 'x+ = x - 2*g(x)/(#*L)',
    claim: 'E[gap] <= Delta',
    wrong: 'sqrt(rho)',
    right: 'rho',
  },
  // f_1 = 2*x^2 and f_2 = f_3 = f_4 = 0, so L = 2. Each component is convex and sqrt(n)*L-smooth, hence cocoercive.
  {
    name: 'mean-squared-smoothness',
    assumes: ['finite-sum(n)', 'convex@each', 'mean-squared-smooth(L)', 'minimizer'],
    claim: 'mean_i |∇f_i(x) - ∇f_i(x*)|^2 <= 2*#*gap',
    wrong: 'L',
    right: 'sqrt(n)*L',
  },
  // f' is odd and goes through (0, 0), (1, 1), (1.01, 0.02), then is constant, and x_0 = 1.02. A step lowers |e|^2 by
  // at least |g|^2/L^2.
  {
    name: 'star-cocoercive-last-iterate',
    assumes: ['|∇f(x)|^2 <= L*<∇f(x), x - x*>'],
    method: STEP,
    where: ['L > 0'],
    claim: '# <= L^2*D^2/(k + 1)',
    wrong: '|∇f(x_k)|^2',
    right: 'min_{j<=k} |∇f(x_j)|^2',
  },
];
