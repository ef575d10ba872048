/** Twenty theorems as users write them, without mutants or proofs, for the benchmark of `check`. */

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const LIPSCHITZ = ['convex', 'lipschitz(G)', 'minimizer'];
const NONCONVEX = ['smooth(L)', 'bounded-below'];
const NOISE = ['unbiased', 'bounded-variance(sigma2)'];
const DESCENT = 'x+ = x - eta*∇f(x)';
const SGD = 'x+ = x - eta*g(x)';
const NESTEROV = ['y = x + k/(k + 3)*(x - x-)', 'x+ = y - ∇f(y)/L'];
const SUBGRADIENT = { T: '1..400', eta: 'D/(G*sqrt(T + 1))' };

export const TRUE_THEOREMS = {
  'gradient descent': {
    assumes: CONVEX,
    method: DESCENT,
    parameters: { eta: '(0, 1/L]' },
    claim: 'gap <= D^2/(2*eta*k) when k >= 1',
  },
  'linear rate': {
    assumes: STRONGLY_CONVEX,
    method: DESCENT,
    parameters: { eta: '1/L' },
    claim: 'distSquared <= (1 - mu/L)^k*D^2',
  },
  'descent lemma': {
    assumes: NONCONVEX,
    method: DESCENT,
    parameters: { eta: '(0, 1/L]' },
    claim: 'f(x+) <= f(x) - eta/2*|∇f(x)|^2',
  },
  'stationary point': {
    assumes: NONCONVEX,
    method: DESCENT,
    parameters: { eta: '1/L' },
    claim: 'min_{j<k} |∇f(x_j)|^2 <= 2*L*Delta/k when k >= 1',
  },
  'accelerated method': { assumes: CONVEX, method: NESTEROV, claim: 'gap <= 2*L*D^2/(k + 1)^2 when k >= 1' },
  'heavy ball, average': {
    assumes: CONVEX,
    method: 'x+ = x - (1 - beta)/L*∇f(x) + beta*(x - x-)',
    parameters: { beta: '[0, 0.9]' },
    claim: 'f((sum_{j<=k} x_j)/(k + 1)) - f* <= L*D^2/((1 - beta)*(k + 1))',
  },
  'subgradient, average': {
    assumes: LIPSCHITZ,
    method: DESCENT,
    parameters: SUBGRADIENT,
    claim: 'f((sum_{j<=k} x_j)/(k + 1)) - f* <= G*D/sqrt(T + 1) when k = T',
  },
  'subgradient, last iterate': {
    assumes: LIPSCHITZ,
    method: DESCENT,
    parameters: SUBGRADIENT,
    claim: 'gap <= (2 + log(T + 1))*G*D/sqrt(T + 1) when k = T',
  },
  'SGD, noise floor': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 1/L]' },
    claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + eta*sigma2/mu',
  },
  'SGD, nonconvex': {
    assumes: [...NONCONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 1/L]' },
    claim: 'E[(sum_{j<k} |∇f(x_j)|^2)/k] <= 2*Delta/(eta*k) + eta*L*sigma2 when k >= 1',
  },
  'sign descent': {
    assumes: NONCONVEX,
    method: 'x+ = x - |∇f(x)|_1/(d*L)*sign(∇f(x))',
    claim: 'f(x+) <= f(x) - |∇f(x)|_1^2/(2*d*L)',
  },
  'weighted sum': { parameters: { n: '1..100', g: '[0, 1]^n' }, claim: 'sum_t g_t/sqrt(t) <= sqrt(1 + log(n))*|g|' },
};

export const FALSE_THEOREMS = {
  'constant too small': {
    assumes: CONVEX,
    method: DESCENT,
    parameters: { eta: '1/L' },
    claim: 'gap <= L*D^2/(5*k + 2)',
  },
  'range too wide': {
    assumes: CONVEX,
    method: DESCENT,
    parameters: { h: '(0, 1.8]', eta: 'h/L' },
    claim: 'f(x_{k+1}) - f(x_{k+2}) <= f(x_k) - f(x_{k+1})',
  },
  'false from 15 steps': {
    assumes: LIPSCHITZ,
    method: DESCENT,
    parameters: SUBGRADIENT,
    claim: 'gap <= 1.8*G*D/sqrt(T + 1) when k = T',
  },
  'false from 800 steps': {
    assumes: CONVEX,
    method: DESCENT,
    parameters: { eta: '1/L' },
    claim: 'gap <= 200*L*D^2/(k + 1)^2',
  },
  'convexity forgotten': {
    assumes: ['smooth(L)', 'minimizer'],
    method: DESCENT,
    parameters: { eta: '1/L' },
    claim: 'gap <= L*D^2/(2*k) when k >= 1',
  },
  'accelerated rate': {
    assumes: STRONGLY_CONVEX,
    method: DESCENT,
    parameters: { eta: '1/L' },
    claim: 'distSquared <= 2*(1 - sqrt(mu/L))^k*D^2',
  },
  'noise floor too low': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 1/L]' },
    claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + eta*sigma2/L',
  },
  'false in 46 variables': { parameters: { n: '1..100', g: '[0, 1]^n' }, claim: 'sum_t g_t/sqrt(t) <= 2.1*|g|' },
};
