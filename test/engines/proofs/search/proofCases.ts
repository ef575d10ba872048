/** True theorems that the proof search was not fitted to, as a user would write them, and false variants of them. */

import type { TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';

type Spec = TheoremSpec<Record<string, string>>;

const CONVEX = ['convex', 'smooth(L)', 'minimizer'] as const;
const STRONG = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] as const;
const NONCONVEX = ['smooth(L)', 'bounded-below'] as const;
const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;
const MONOTONE = ['monotone@A', 'lipschitz-operator(L)@A', 'zero'] as const;
const GD = 'x+ = x - eta*∇f(x)';
const SGD = 'x+ = x - eta*g(x)';
const SHORT = { h: '(0, 1]', eta: 'h/L' };

export const TRUE_THEOREMS: Readonly<Record<string, Spec>> = {
  'gd-gradient-norm': { assumes: CONVEX, method: GD, parameters: SHORT, claim: 'gradSquared <= L^2*D^2/(1 + h*k)^2' },
  'gd-steps-below-two': {
    assumes: CONVEX,
    method: GD,
    parameters: { h: '(0, 2)', eta: 'h/L' },
    claim: 'gap <= 2*L*D^2/(4 + k*h*(2 - h))',
  },
  'gd-strongly-convex-gradient': {
    assumes: STRONG,
    method: GD,
    parameters: SHORT,
    claim: 'gradSquared <= (1 - eta*mu)^(2*k)*gradSquared0',
  },
  'gd-least-gradient': {
    assumes: NONCONVEX,
    method: GD,
    parameters: SHORT,
    claim: 'leastGradSquared <= 4*L*Delta/(h*(4 - h)*k + 2)',
  },
  'fista-free-step': {
    assumes: ['convex', 'smooth(L)', 'composite'],
    method: ['x+ = prox(eta*h, y - eta*∇f(y))', 'y+ = x+ + k/(k + 3)*(x+ - x)'],
    parameters: { c: '(0, 1]', eta: 'c/L' },
    claim: 'gap <= 2*D^2/(eta*(k + 1)^2) when k >= 1',
  },
  'nesterov-free-step': {
    assumes: STRONG,
    method: ['x+ = y - eta*∇f(y)', 'y+ = x+ + (1 - q)/(1 + q)*(x+ - x)'],
    parameters: { ...SHORT, q: 'sqrt(eta*mu)' },
    claim: 'gap <= (1 - q)^k*(Delta + mu/2*D^2)',
  },
  'optimized-gradient': {
    assumes: CONVEX,
    method: ['x+ = y - ∇f(y)/L', 'y+ = x+ + k/(k + 3)*(x+ - x) + (k + 2)/(k + 3)*(x+ - y)'],
    claim: 'gap <= L*D^2/(k + 1)^2',
  },
  'triple-momentum': {
    assumes: STRONG,
    method: ['y+ = (1 - q)/(1 + q)*(y - ∇f(y)/L) + 2*q/(1 + q)*x', 'x+ = q*(y+ - ∇f(y+)/mu) + (1 - q)*x'],
    parameters: { q: 'sqrt(mu/L)' },
    claim: 'distSquared <= (1 - q)^(2*k)*(D^2 + Delta/mu)',
  },
  'sgd-strongly-convex': {
    assumes: [...STRONG, ...NOISE],
    method: SGD,
    parameters: { eta: '(0, 2/(mu + L)]' },
    claim: 'E[distSquared] <= (1 - eta*mu)^(2*k)*D^2 + (1 - (1 - eta*mu)^(2*k))*eta*sigma2/(mu*(2 - eta*mu))',
  },
  'sgd-last-iterate': {
    assumes: [...CONVEX, ...NOISE],
    method: SGD,
    parameters: SHORT,
    claim: 'E[gap] <= D^2/(2*eta*k) + eta*sigma2*(2 + h*(k + 1))/4 when k >= 1',
  },
  'sgd-square-root-steps': {
    assumes: [...NONCONVEX, ...NOISE],
    method: 'x+ = x - c/(L*sqrt(k + 1))*g(x)',
    parameters: { c: '(0, 1]' },
    where: { H: 'H0 = 0, H+ = H + 1/(k + 1)' },
    claim: 'E[sum_{j<k} |∇f(x_j)|^2/sqrt(j + 1)] <= 2*L*Delta/c + c*sigma2*H',
  },
  'sgd-momentum': {
    assumes: [...CONVEX, ...NOISE],
    method: 'x+ = x - (1 - beta)*eta*g(x) + beta*(x - x-)',
    parameters: { ...SHORT, beta: '[0, 1)' },
    claim: 'E[meanGap] <= (beta/(1 - beta)*Delta + D^2/(2*eta))/k + eta*sigma2/2 when k >= 1',
  },
  extragradient: {
    assumes: MONOTONE,
    method: ['w = x - eta*A(x)', 'x+ = x - eta*A(w)'],
    parameters: { h: '(0, 1/2]', eta: 'h/L' },
    claim: 'valueSquared <= 2*D^2/(eta^2*(k + 1))',
  },
  'optimistic-gradient': {
    assumes: MONOTONE,
    method: ['y+ = x - eta*A(y)', 'x+ = x - eta*A(y+)'],
    parameters: { eta: '1/(3*L)' },
    claim: 'valueSquared <= 123*L^2*D^2/(k + 32)',
  },
  diana: {
    assumes: [
      'finite-sum(n)',
      'convex@each',
      'smooth(L)@each',
      'strongly-convex(mu)',
      'minimizer',
      'unbiased-compressor(omega)',
    ],
    method: ['q_i = C_i(∇f_i(x) - v_i)', 'x+ = x - eta*mean_i (v_i + q_i)', 'v_i+ = v_i + alpha*q_i'],
    parameters: { alpha: '1/(1 + omega)', eta: '1/(L*(2 + 6*omega))' },
    claim: 'E[distSquared] <= (1 - eta*mu)^k*(D^2 + 4*omega*eta^2/alpha*mean_i |∇f_i(x*)|^2)',
  },
  'inexact-gradient-pl': {
    assumes: ['pl(mu)', 'smooth(L)', 'minimizer', 'relative-error(eps)'],
    method: 'x+ = x - eta*d(x)',
    parameters: { h: '(0, 1]', eta: 'h/(L*(1 + eps))' },
    claim: 'gap <= (1 - eta*mu*(1 - eps))^k*Delta when eps < 1',
  },
};

const variant = (of: string, old: string, replacement: string, parameters = {}): Spec => {
  const spec = TRUE_THEOREMS[of];
  return { ...spec, claim: spec.claim!.replace(old, replacement), parameters: { ...spec.parameters, ...parameters } };
};

/** Each is a small change to a true theorem. None may get a proof for its whole region. */
export const FALSE_VARIANTS: Readonly<Record<string, Spec>> = {
  'constant-smaller-by-1e-9': variant('gd-gradient-norm', 'L^2', '0.999999999*L^2'),
  'rate-faster-by-1e-3': variant('gd-gradient-norm', 'h*k', '1.001*h*k'),
  'nonconvex-rate-faster': variant('gd-least-gradient', '(4 - h)', '(4.001 - h)'),
  'noise-floor-smaller-by-1e-4': variant('sgd-strongly-convex', 'eta*sigma2', '0.9999*eta*sigma2'),
  'step-too-long': variant('gd-strongly-convex-gradient', '', '', { eta: '1.01*h/L' }),
  'extragradient-up-to-step-1': variant('extragradient', '', '', { h: '(0, 1]' }),
  'cubic-rate': variant('fista-free-step', '2*D^2/(eta*(k + 1)^2)', '1000*D^2/(eta*(k + 1)^3)'),
  'triple-momentum-faster': variant('triple-momentum', '(1 - q)^(2*k)', '10*((1 - q)^2*(1 - q/10000))^k'),
  'nesterov-rate-cubed': variant('nesterov-free-step', '(1 - q)^k', '100*(1 - q)^(3*k)'),
  'a-quarter-of-the-noise': variant('sgd-square-root-steps', 'sigma2*H', 'sigma2*H/4'),
};
