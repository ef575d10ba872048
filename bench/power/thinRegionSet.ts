/**
 * Twenty false claims whose violations lie in thin regions, each with its repair. They are model-labelled, and were
 * written before any was run, but after reading the code of the search. Each comment has a counterexample to the false
 * claim, and then the proof of the repair. In the comments, e = x - x*, g = ∇f(x), and r is the rank.
 */

import { hoelder, type Pair, SGD, STEP } from './weakClassPair.ts';

const NOISE = ['unbiased', 'bounded-variance(sigma2)'];
const NORMALIZED = 'x_{k+1} = x_k - eta*g_k/|g_k|';
const SPECTRAL = 'W_0 ∈ ℝ^(m x n); W+ = W - eta*polar(∇f(W))';

export const THIN_REGION_PAIRS: readonly Pair[] = [
  // f = L*x^2/2 with eta*L = 2.03. The repair is cocoercivity.
  {
    name: 'gradient-norm-step-size',
    assumes: ['convex', 'smooth(L)'],
    claim: '|∇f(x+)| <= |∇f(x)| when eta*L <= #',
    wrong: '2.05',
    right: '2',
  },
  // f = exp(|x|) - |x|, in a step of length 1/2 from a point next to 0. Grönwall's lemma gives 2*(exp(1/2) - 1) < 1.3.
  {
    name: 'l0l1-gradient-change',
    assumes: ['generalized-smooth(L0, L1)'],
    claim: '|∇f(x+) - ∇f(x)| <= #*(L0 + L1*|∇f(x)|)*|x+ - x| when L1*|x+ - x| <= 1/2',
    wrong: '1.25',
    right: '1.3',
  },
  // The slope falls by L*sqrt(t) at the distance t from x. A step of length s adds at most 2/3*L*s^(3/2) - |g|*s to f.
  {
    name: 'hoelder-longest-step',
    assumes: [hoelder('1/2')],
    claim: 'f(x+) <= f(x) when L^2*|x+ - x| <= #*|∇f(x)|^2',
    wrong: '2.5',
    right: '9/4',
  },
  // f = L*x^2/2 with eta = 1.02*|x|. The repair is the descent lemma.
  {
    name: 'normalized-half-descent',
    assumes: ['smooth(L)'],
    method: 'x+ = x - eta*∇f(x)/|∇f(x)|',
    where: ['eta > 0'],
    claim: 'f(x+) + eta*|∇f(x)|/2 <= f(x) when L*eta <= #*|∇f(x)|',
    wrong: '1.03',
    right: '1',
  },
  // f = |x| with eta = 2.05*|x|. A step adds at most eta^2*G^2 - 2*eta*s*|e| to |e|^2.
  {
    name: 'sharp-overshoot',
    assumes: ['convex', 'sharp(s)', 'lipschitz(G)'],
    claim: '|x+ - x*| <= |x - x*| when eta*G^2 <= #*s*|x - x*|',
    wrong: '2.1',
    right: '2',
  },
  // f'' = 1 + |x - x_0| and g = 1.2, so that the next gradient has the size 0.72. It is at most M*|g|^2/(2*mu^2).
  {
    name: 'newton-region',
    assumes: ['strongly-convex(mu)', 'hessian-lipschitz(M)'],
    method: 'x+ = x - (∇²f(x))^-1*∇f(x)',
    claim: '|∇f(x+)| <= |∇f(x)|/2 when M*|∇f(x)| <= #*mu^2',
    wrong: '1.2',
    right: '1',
  },
  // f = exp(|x|) - 1 - |x| at 6. No function of the class grows faster, and 2*(exp(t) - 1 - t) <= t^2*exp(t).
  {
    name: 'l0l1-initial-gap',
    assumes: ['convex', 'generalized-smooth(L0, L1)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/(2*(L0 + L1*|∇f(x)|))',
    claim: 'gap <= L0/2*|x - x*|^2*exp(#*L1*|x - x*|)',
    wrong: '1/2',
    right: '1',
  },
  // f = -rho*x^2/2. The mean Hessian along a step has its eigenvalues in [-rho, L].
  {
    name: 'weakly-convex-gradient-growth',
    assumes: ['smooth(L)', 'weakly-convex(rho)'],
    method: STEP,
    claim: '|∇f(x+)| <= (1 + #*rho/L)*|∇f(x)|',
    wrong: '0.9',
    right: '1',
  },
  // f = min(|x|, 0.9 + |x|/10) from 1.01, with gamma = 0.1. For the repair, expand the square.
  {
    name: 'quasar-polyak',
    assumes: ['quasar-convex(gamma)', 'lipschitz(G)'],
    method: 'x+ = x - gamma*(f(x) - f*)/G^2*∇f(x)',
    where: ['gamma <= 1'],
    claim: '|x_1 - x*|^2 + gamma^#*Delta^2/G^2 <= D^2',
    wrong: '1',
    right: '2',
  },
  // f = 2/3*max(x, 0)^(3/2), with L = 1 and nu = 1/2. For the repair, integrate the gradient from x*.
  {
    name: 'hoelder-one-sided',
    assumes: ['convex', 'holder-smooth(L, nu)', 'minimizer'],
    method: 'x+ = x - |∇f(x)|^(1/nu - 1)*∇f(x)/L^(1/nu)',
    claim: 'gap <= L*|x - x*|^(1 + nu)/#',
    wrong: '2',
    right: '(1 + nu)',
  },
  // Noise with the values -2 and 1/2, whose probabilities are 1/5 and 4/5, and c = 1.9. The repair is Cantelli's.
  {
    name: 'one-sided-chebyshev',
    assumes: ['smooth(L)', ...NOISE],
    method: SGD,
    where: ['eta > 0', 'c >= 1'],
    claim: 'P[<x_1 - x_0 + eta*∇f(x_0), ∇f(x_0)> > c*eta*sqrt(sigma2)*|∇f(x_0)|] <= 1/(#)',
    wrong: '2*c^2',
    right: '1 + c^2',
  },
  // Noise with the values -1.1*g and 1.5*g, of which the first is more likely. Noise below |g| cannot reverse g.
  {
    name: 'bounded-noise-direction',
    assumes: ['smooth(L)', 'unbiased', 'bounded-noise(B)'],
    method: NORMALIZED,
    where: ['eta > 0'],
    claim: 'E[<x_1 - x_0, ∇f(x_0)> + eta*|∇f(x_0)|] <= eta*|∇f(x_0)| when B <= #*|∇f(x_0)|',
    wrong: '1.5',
    right: '1',
  },
  // The stochastic gradient v is -g/10 with the probability 0.6, and 2.65*g otherwise, so rho = 2.82. For the repair,
  // <g, v>/|v| >= |v| - |v - g|, whose expectation is at least (1 - sqrt(rho - 1))*|g|.
  {
    name: 'strong-growth-direction',
    assumes: ['smooth(L)', 'unbiased', 'strong-growth(rho)'],
    method: NORMALIZED,
    where: ['eta > 0'],
    claim: 'E[<x_1 - x_0, ∇f(x_0)> + eta*|∇f(x_0)|] <= eta*|∇f(x_0)| when rho <= #',
    wrong: '3',
    right: '2',
  },
  // |g| = c/2, and a spike of the size c along g, with p = 1.2 and sigma = c/20. Clipping removes at most
  // max(0, |noise| - c/2) <= |noise|^p*(2/c)^(p - 1).
  {
    name: 'heavy-tailed-clipping-bias',
    assumes: ['smooth(L)', 'unbiased', 'noise-moment(p, sigma)'],
    method: 'x+ = x - eta*c/max(c, |g(x)|)*g(x)',
    where: ['eta > 0', 'c > 0', '1 < p <= 2'],
    claim:
      'E[<x_1 - x_0, ∇f(x_0)> + eta*c*|∇f(x_0)|] + eta*|∇f(x_0)|^2 <= eta*|∇f(x_0)|*(c + sigma*(2*sigma/c)^#) when 2*|∇f(x_0)| <= c',
    wrong: '1',
    right: '(p - 1)',
  },
  // f = L*x^2/2 with d = (1 + eps)*g. For the repair, <g, d> >= |d|^2/(1 + eps) in the descent lemma.
  {
    name: 'relative-error-step-size',
    assumes: ['smooth(L)', 'relative-error(eps)'],
    method: 'x+ = x - eta*d(x)',
    where: ['eta > 0', 'eps < 1'],
    claim: 'f(x+) <= f(x) when eta*L*(1 + #*eps) <= 2',
    wrong: '0.9',
    right: '1',
  },
  // f = L*|W|_F^2/2 at 0.4*eta*I, with r = 2. The repair is the descent lemma, since |polar(g)|_F^2 <= r.
  {
    name: 'spectral-step-size',
    assumes: ['smooth(L)'],
    method: SPECTRAL,
    where: ['eta > 0'],
    claim: 'f(W+) <= f(W) when eta*L*# <= 2*|∇f(W)|_*',
    wrong: 'sqrt(min(m, n))',
    right: 'min(m, n)',
  },
  // g = I with the noise ±1.01*I, so that the mean step is 0. For the repair, <g, polar(v)> >= |v|_* - |v - g|_*.
  {
    name: 'polar-alignment',
    assumes: ['smooth(L)', ...NOISE],
    method: 'W_0 ∈ ℝ^(m x n); W+ = W - eta*polar(g(W))',
    where: ['eta > 0'],
    claim: 'E[<W_1 - W_0, ∇f(W_0)>] + eta*|∇f(W_0)|_* <= eta*min(m, n)^(#)*sqrt(sigma2)',
    wrong: '1/3',
    right: '1/2',
  },
  // f = L*|W|_F^2/2 has the cycle ±eta/2*I, on which the left side is L*eta*r/2. The repair sums the descent lemma.
  {
    name: 'spectral-floor-high-rank',
    assumes: ['smooth(L)', 'bounded-below'],
    method: SPECTRAL,
    where: ['eta > 0'],
    claim: 'min_{j<k} |∇f(W_j)|_* <= Delta/(eta*k) + L*eta*#/2 when k >= 1',
    wrong: 'min(8, min(m, n))',
    right: 'min(m, n)',
  },
  // On L*x^2/2, the noise floor of |g|^2 is about sigma2/(2*sqrt(T)). The repair sums the descent lemma.
  {
    name: 'sgd-order',
    assumes: ['smooth(L)', 'bounded-below', ...NOISE],
    method: 'x+ = x - g(x)/(L*sqrt(T))',
    claim: 'E[meanGradSquared] = O((L*Delta + sigma2)/T^(#))',
    wrong: '2/3',
    right: '1/2',
  },
  // On L*x^2/2 from the minimizer, the floor of |g|^2 is sigma2/B. The repair sums the descent lemma.
  {
    name: 'growing-batch-order',
    assumes: ['smooth(L)', 'bounded-below', ...NOISE],
    method: 'x_{k+1} = x_k - 1/(L*B)*sum_{b=1}^{B} ∇f(x_k; ξ_{k,b})',
    where: ['B = T'],
    claim: 'E[1/T*sum_{k=0}^{T-1} |∇f(x_k)|^2] = O(L*Delta/T + sigma2/T^(#))',
    wrong: '5/4',
    right: '1',
  },
];
