/** The questions of the benchmarks of `ask`, whose answers the tests give back to `check`. */

import type { TheoremSpec } from '../../../src/model/reader/fields/theoremSpec.ts';
import type { TheoremJson } from '../../../src/model/reader/json.ts';
import { stream } from '../../../src/numerics/random.ts';

const SMOOTH = ['convex', 'smooth(L)', 'minimizer'];
const STRONG = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const SHORT = { h: '(0, 1]' };

/** Questions that were not used in developing the formula search, and that no handbook theorem answers. */
export const OWN_QUESTIONS: readonly TheoremJson[] = [
  // Extragradient, for a function
  {
    assumes: SMOOTH,
    method: 'y = x - h/L*∇f(x); x+ = x - h/L*∇f(y)',
    parameters: { h: '(0, 1/2]' },
    claim: 'f(x) - f* <= ?',
  },
  // Heun's rule for the gradient flow
  {
    assumes: SMOOTH,
    method: 'y = x - h/L*∇f(x); x+ = x - h/(2*L)*(∇f(x) + ∇f(y))',
    parameters: SHORT,
    claim: 'f(x) - f* <= ?',
  },
  // The midpoint rule
  { assumes: STRONG, method: 'y = x - ∇f(x)/(2*L); x+ = x - ∇f(y)/L', claim: '|x - x*| <= ?' },
  // A gradient step with an anchor at the initial point
  { assumes: SMOOTH, method: 'x+ = x0/(k + 2) + (k + 1)/(k + 2)*(x - 2/L*∇f(x))', claim: '|∇f(x)| <= ?' },
  { assumes: SMOOTH, method: 'x+ = x0/(k + 2) + (k + 1)/(k + 2)*(x - ∇f(x)/L)', claim: 'f(x) - f* <= ?' },
  // Increasing step sizes
  { assumes: SMOOTH, method: 'x+ = x - (k + 1)/((k + 2)*L)*∇f(x)', claim: '|∇f(x)| <= ?' },
  // The inner product of the gradient and the error
  { assumes: SMOOTH, method: 'x+ = x - ∇f(x)/L', claim: '<∇f(x), x - x*> <= ?' },
  // A gradient step and a proximal one in turn
  {
    assumes: SMOOTH,
    method: 'y = x - ∇f(x)/L; x+ = argmin_u (f(u) + L/(2*h)*|u - y|^2)',
    parameters: SHORT,
    claim: 'f(x) - f* <= ?',
  },
  // The gradient after steps with a momentum of one half
  { assumes: STRONG, method: 'x+ = x - ∇f(x)/(2*L) + (x - x-)/2', claim: '|∇f(x)| <= ?' },
  // The distance in terms of the initial gap
  { assumes: STRONG, method: 'x+ = x - h/L*∇f(x)', parameters: SHORT, claim: '|x - x*|^2 <= ?*(f(x0) - f*)' },
];

export const SCHEDULE: TheoremJson = { assumes: SMOOTH, method: 'x+ = x - ?_k*∇f(x)', claim: 'f(x) - f* <= ?' };

/**
 * The theorems whose inferred formula goes to the proof search: eight with plain gradient steps, two with line
 * searches, three with momentum or proximal steps, and one whose formula has a parameter s.
 */
export const TO_PROVE: readonly string[] = [
  'gd/convex-last-iterate-exact',
  'gd/convex-gradient-norm',
  'gd/strongly-convex-distance',
  'gd/inexact-relative-error',
  'gd/pl-linear',
  'composite/proximal-gradient-strongly-convex',
  'operators/gda-strongly-monotone',
  'operators/halpern',
  'gd/exact-line-search-smooth',
  'second-order/quasi-newton-angle-linear-rate',
  'composite/proximal-gradient-convex',
  'composite/fista-simplified',
  'momentum/nesterov-convex-simplified',
  'momentum/nesterov-convex',
];

const METHODS: readonly ((h: string, b: string) => string)[] = [
  (h) => `x+ = x - ${h}/L*∇f(x)`,
  (h) => `x+ = x - ${h}*(k + 1)/((k + 2)*L)*∇f(x)`,
  (h) => `x+ = x - ${h}/(L*sqrt(k + 1))*∇f(x)`,
  (h, b) => `x+ = x - ${h}/L*∇f(x) + ${b}*(x - x-)`,
  (h, b) => `y = x + ${b}*(x - x-); x+ = y - ${h}/L*∇f(y)`,
  (h, b) => `y = x - ${b}/L*∇f(x); x+ = x - ${h}/L*∇f(y)`,
  (h, b) => `y = x - ${b}/L*∇f(x); x+ = y - ${h}/L*∇f(y)`,
  (h) => `x+ = x0/(k + 2) + (k + 1)/(k + 2)*(x - ${h}/L*∇f(x))`,
  (h) => `x+ = argmin_u (f(u) + L/(2*${h})*|u - x|^2)`,
];
const MEASURES = ['f(x) - f* <= ?', '|∇f(x)|^2 <= ?', '|∇f(x)|^2 <= ?*(f(x0) - f*)'];
const OF_STRONG = [...MEASURES, '|x - x*|^2 <= ?', 'f(x) - f* <= ?*(f(x0) - f*)'];

/**
 * Returns the i-th random question. Its range of step sizes spans different worst-case functions, so a formula for one
 * regime would be wrong.
 */
export function randomQuestion(i: number): TheoremJson {
  const random = stream('questions', i);
  const oneOf = <T>(all: readonly T[]): T => all[random.index(all.length)];
  const twentieths = (from: number, to: number): string => String((from + random.index(to - from + 1)) / 20);
  const isStrong = random.index(3) === 0;
  const step = twentieths(4, 38);
  const isRange = random.index(2) === 0;
  return {
    assumes: isStrong ? STRONG : SMOOTH,
    method: oneOf(METHODS)(isRange ? 'h' : step, twentieths(1, 12)),
    ...(isRange && { parameters: { h: `(0, ${step}]` } }),
    claim: oneOf(isStrong ? OF_STRONG : MEASURES),
  };
}

const CONVEX = ['convex', 'smooth(L)'] as const;
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;
const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;
const GD = 'x+ = x - eta*∇f(x)';
const SGD = 'x+ = x - eta*g(x)';
const PROXIMAL = 'x+ = prox(eta*h, x - eta*∇f(x))';
const SHORT_STEP = { c: '(0, 1]', eta: 'c/L' };

/** Questions whose formula goes to the proof search. */
export const QUESTIONS_TO_PROVE: Readonly<Record<string, TheoremSpec<Record<string, string>>>> = {
  'gd-linear': { assumes: STRONGLY_CONVEX, method: GD, parameters: SHORT_STEP, claim: '|∇f(x)|^2 <= ? * |∇f(x0)|^2' },
  'gd-other-range': { assumes: CONVEX, method: GD, parameters: { c: '(0, 3/2]', eta: 'c/L' }, claim: 'gap <= ?' },
  'proximal-sublinear': {
    assumes: [...CONVEX, 'composite'],
    method: PROXIMAL,
    parameters: SHORT_STEP,
    claim: 'gap <= ? when k >= 1',
  },
  'proximal-linear': {
    assumes: [...STRONGLY_CONVEX, 'composite'],
    method: PROXIMAL,
    parameters: SHORT_STEP,
    claim: 'distSquared <= ?',
  },
  'sgd-constant-step': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: SGD,
    parameters: SHORT_STEP,
    claim: 'E[distSquared] <= ?',
  },
  'sgd-varying-step': {
    assumes: [...STRONGLY_CONVEX, ...NOISE],
    method: 'x+ = x - g(x)/(L + mu*(k + 1))',
    claim: 'E[distSquared] <= ?',
  },
  accelerated: {
    assumes: [...CONVEX, 'composite'],
    method: ['x+ = prox(eta*h, y - eta*∇f(y))', 'y+ = x+ + k/(k + 3)*(x+ - x)'],
    parameters: SHORT_STEP,
    claim: 'gap <= ? when k >= 1',
  },
  'varying-momentum': { assumes: CONVEX, method: 'x+ = x - ∇f(x)/(L*(k + 2)) + k/(k + 2)*(x - x-)', claim: 'gap <= ?' },
  'fixed-point': {
    assumes: ['nonexpansive@T', 'fixed-point'],
    method: 'x+ = x0/(k + 2) + (k + 1)/(k + 2)*T(x)',
    claim: '|x - T(x)|^2 <= ?',
  },
  'two-stage-nonconvex': {
    assumes: ['smooth(L)', 'bounded-below'],
    method: ['y = x - ∇f(x)/(2*L)', 'x+ = y - ∇f(y)/L'],
    claim: 'leastGradSquared <= ?',
  },
  'implicit-nonsmooth': {
    assumes: ['convex', 'proximable', 'minimizer'],
    method: 'x+ = prox(eta*f, x)',
    parameters: { eta: '(0, 10]' },
    claim: 'gap <= ? when k >= 1',
  },
};
