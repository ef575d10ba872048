/**
 * Twenty false claims that are hard to refute: bounds that are 1 to 5 % too small, rare events and late failures. They
 * guard every change of the search or of its budget. The comment on a claim gives a counterexample.
 */

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const LIPSCHITZ = ['convex', 'lipschitz(G)', 'minimizer'];
const NONCONVEX = ['smooth(L)', 'bounded-below'];
const NOISE = ['unbiased', 'bounded-variance(sigma2)'];
const DESCENT = 'x+ = x - ∇f(x)/L';
const SGD = 'x+ = x - eta*g(x)';

const DETERMINISTIC = {
  // A Huber function attains L*D^2/(4*k + 2) (Drori and Teboulle, 2014).
  'gradient descent, 3 %, from 200 steps': {
    assumes: CONVEX,
    method: DESCENT,
    claim: 'gap <= 0.97*L*D^2/(4*k + 2) when k >= 200',
  },
  'gradient descent, from 1,600 steps': { assumes: CONVEX, method: DESCENT, claim: 'gap <= 10*L*D^2/(k + 1)^1.5' },
  // f = mu*x^2/2.
  'linear rate, 2 %, ill-conditioned': {
    assumes: STRONGLY_CONVEX,
    method: DESCENT,
    claim: 'distSquared <= (1 - 1.02*mu/L)^(2*k)*D^2 when mu <= L/1000 and k >= 100',
  },
  // The worst case is 4*L*Delta/(3*k + 2) (Abbaszadehpeivasti, de Klerk and Zamani, 2022).
  'stationary point, 5 %': {
    assumes: NONCONVEX,
    method: DESCENT,
    claim: 'min_{j<=k} |∇f(x_j)|^2 <= 3.8*L*Delta/(3*k + 2) when k >= 20',
  },
  // For the next two, f = L*|x|^2/2.
  'sign descent, 2 %': {
    assumes: NONCONVEX,
    method: 'x+ = x - |∇f(x)|_1/(d*L)*sign(∇f(x))',
    claim: 'f(x+) <= f(x) - 1.02*|∇f(x)|_1^2/(2*d*L) when d >= 4',
  },
  'normalized descent, 1 %': {
    assumes: NONCONVEX,
    method: 'x+ = x - eta*∇f(x)/|∇f(x)|',
    parameters: { eta: '[0.01, 1]' },
    claim: 'f(x+) <= f(x) - eta*|∇f(x)| + 0.99*L*eta^2/2 when |∇f(x)| > 0 and k >= 10',
  },
  // For the next two, no method beats G*D/sqrt(k + 1) (Drori and Teboulle, 2016).
  'subgradient method, 3 %': {
    assumes: LIPSCHITZ,
    method: 'x+ = x - eta*∇f(x)',
    parameters: { T: '40..400', eta: 'D/(G*sqrt(T + 1))' },
    claim: 'f((sum_{j<=k} x_j)/(k + 1)) - f* <= 0.97*G*D/sqrt(T + 1) when k = T',
  },
  'Polyak step size, 5 %': {
    assumes: LIPSCHITZ,
    method: 'x+ = x - (f(x) - f*)/|∇f(x)|^2*∇f(x)',
    claim: 'min_{j<=k} f(x_j) - f* <= 0.95*G*D/sqrt(k + 1) when k >= 3',
  },
  // g_t = 1/sqrt(t).
  'Cauchy-Schwarz, 1 %': {
    parameters: { n: '30..100', g: '[0, 1]^n' },
    claim: 'sum_t g_t/sqrt(t) <= 0.99*sqrt(sum_{t=1}^{n} 1/t)*|g|',
  },
  // Equal terms, with n > 600.
  'lemma of AdaGrad, 3 %': {
    parameters: { n: '1..inf', a: '[0.5, 1]^n' },
    claim: 'sum_t a_t/sqrt(sum_{s<=t} a_s) <= 1.94*sqrt(sum_t a_t)',
  },
};

/** Unless a comment says otherwise, the counterexample is f = L*x^2/2 from x0 = 0, with noise of two values. */
const STOCHASTIC = {
  'noise floor, 3 %': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 1/L]' },
    claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + 0.97*eta*sigma2/(mu*(2 - eta*mu))',
  },
  'noise floor, 2 %, from 200 steps': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '0.01/L' },
    claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + 0.98*eta*sigma2/(mu*(2 - eta*mu))',
  },
  'mean distance, 3 %': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 1/L]' },
    claim: 'E[|x - x*|] <= (1 - eta*mu)^k*D + 0.97*sqrt(eta*sigma2/(mu*(2 - eta*mu))) when k >= 20',
  },
  'nonconvex SGD, 3 %': {
    assumes: [...NONCONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 1/L]' },
    claim: 'E[(sum_{j<k} |∇f(x_j)|^2)/k] <= 2*Delta/(eta*k) + 0.97*eta*L*sigma2/(2 - eta*L) when k >= 1',
  },
  'decreasing step sizes, 3 %': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: 'x+ = x - g(x)/(mu*k + L)',
    claim: 'E[distSquared] <= L*D^2/(mu*k) + 0.97*sigma2/(mu^2*k) when k >= 50',
  },
  // f = G*|x| with eta = D/G.
  'averaged SGD, 4 %': {
    assumes: ['convex', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
    method: SGD,
    parameters: { c: '[0.1, 10]', eta: 'c*D/G' },
    claim: 'E[avgGap] <= D^2/(2*eta*k) + 0.48*eta*G^2 when k >= 1 and G > 0',
  },
  // For the next two, noise that is 0 except with a probability slightly above delta.
  'Chebyshev, 5 %': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '1/L', delta: '[0.05, 0.3]' },
    claim: 'P[distSquared <= ((1 - eta*mu)^k*D + sqrt(0.95*eta*sigma2/(mu*delta)))^2] >= 1 - delta',
  },
  'Gaussian tail, one run in 200': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '1/L', delta: '0.005' },
    claim: 'P[distSquared <= 2*(1 - eta*mu)^k*D^2 + 16*log(1/delta)*eta*sigma2/mu] >= 1 - delta',
  },
  // The mean is about sqrt(d - 1/2), so d >= 13.
  'Gaussian vector, 2 %': {
    parameters: { d: '1..20' },
    where: { z: '~ normal^d' },
    claim: 'E[|z|] <= 0.98*sqrt(d)',
  },
  // The mean is about 2*sqrt(n) - 1.2/n^(1/6), so n >= 10.
  'Gaussian matrix, 4 %': {
    parameters: { n: '1..16' },
    where: { A: '~ normal^(n x n)' },
    claim: 'E[sigmaMax(A)] <= 1.74*sqrt(n)',
  },
};

export const HARD_FALSE_CLAIMS = { ...DETERMINISTIC, ...STOCHASTIC };

/** The claims that `check` does not refute yet with seed 1. Names may only be removed from this list. */
export const NOT_REFUTED: readonly string[] = [
  'stationary point, 5 %',
  'noise floor, 2 %, from 200 steps',
  'Chebyshev, 5 %',
];
