/**
 * The independent set: claims whose method is both an update rule and a solver. They are model-labelled, and were
 * written from the user documents before any was run. The comment on a false claim names a counterexample.
 */

import {
  type AgreementSet,
  accelerated,
  CONTRACTION,
  CONVEX,
  descent,
  FISTA,
  GD,
  heavyBall,
  LIPSCHITZ,
  noisy,
  PL,
  POLYAK,
  SGD,
  SMOOTH,
  STRONG,
  SUBGRADIENT,
} from './agreementMethods.ts';

const stepIn = (range: string) => ({ ...descent('eta', ({ eta }) => eta), parameters: { eta: range } });
const growing = ({ assumes }: typeof CONVEX) => ({ assumes: [...assumes, 'unbiased', 'strong-growth(rho)'] });
const fista = (step: number, oracle?: string) => accelerated('k/(k + 3)', (_, k) => k / (k + 3), step, oracle);

const FALSE_CLAIMS: AgreementSet['false'] = {
  // A quadratic of curvature L, at k = 1.
  'long-step-formula': { ...CONVEX, ...descent('1.8/L', ({ L }) => 1.8 / L), claim: 'gap <= L*D^2/(7.2*k + 2)' },
  // A Huber function whose kink is at x_k.
  'gradient-offset': { ...CONVEX, ...GD, claim: 'gradSquared <= L*Delta/(k + 1) when k >= 1' },
  // A start near a hilltop, where the gradient doubles in each step.
  'non-convex-last-iterate': { ...SMOOTH, ...GD, claim: 'gradSquared <= 2*L*Delta/k when k >= 1' },
  // A derivative that is 1 at the iterates and 1/2 between them, from k = 3.
  'non-convex-constant': { ...SMOOTH, ...GD, claim: 'leastGradSquared <= L*Delta/k when k >= 1' },
  // A quadratic of curvature L, with a step size near 2/L.
  'contraction-range': { ...STRONG, ...stepIn('(0, 2/L)'), claim: 'distSquared <= (1 - eta*mu)^(2*k)*D^2' },
  // A quadratic of curvature L/100, after about 1,200 steps.
  'pl-harmonic-steps': {
    ...PL,
    ...descent('1/(L*(k + 1))', ({ L }, k) => 1 / (L * (k + 1))),
    claim: 'gap <= 1000*Delta/(k + 1)',
  },
  // A quadratic of curvature L/10.
  'nesterov-monotone': { ...CONVEX, ...FISTA, claim: 'f(x+) <= f(x)' },
  // A Huber function, from k = 9.
  'nesterov-constant': { ...CONVEX, ...FISTA, claim: 'gap <= 1.5*L*D^2/(k + 1)^2' },
  // A quadratic of curvature L/100, after about 200 steps.
  'nesterov-without-restart': { ...STRONG, ...FISTA, claim: 'gap <= 100*L*D^2*(1 - sqrt(mu/L))^k' },
  // A quadratic of curvature L, which becomes unstable once the momentum exceeds 3/4.
  'nesterov-long-step': { ...CONVEX, ...fista(1.4), claim: 'gap <= 10*L*D^2/(k + 1)^2' },
  // A quadratic of curvature L, where the iteration has a double eigenvalue.
  'heavy-ball-transient': {
    assumes: [...STRONG.assumes, 'quadratic'],
    ...POLYAK,
    claim: `distSquared <= 100*(${CONTRACTION})^(2*k)*D^2 when 2*mu <= L`,
  },
  // G*|x| from eta*G/2.
  'subgradient-floor': {
    ...LIPSCHITZ,
    ...stepIn('(0, inf)'),
    claim: 'bestGap <= D^2/(2*eta*k) + eta*G^2/4 when k >= 1',
  },
  // The maximum of 0 and two linear functions in the plane, at k = 1.
  'subgradient-last-iterate': { ...LIPSCHITZ, ...SUBGRADIENT, claim: 'gap <= G*D/sqrt(k) when k >= 1' },
  // G*|x|/15, after about 900 steps.
  'subgradient-harmonic-steps': {
    ...LIPSCHITZ,
    ...descent('D/(G*(k + 1))', ({ D, G }, k) => D / (G * (k + 1))),
    claim: 'bestGap <= G*D/sqrt(k) when k >= 1',
  },
  // A quadratic of curvature mu, whose floor is eta*sigma2/(mu*(2 - eta*mu)).
  'sgd-diffusion-floor': {
    ...noisy(STRONG),
    ...SGD,
    claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + eta*sigma2/(2*mu)',
  },
  // A quadratic, from a point near its minimizer.
  'sgd-average-without-floor': { ...noisy(CONVEX), ...SGD, claim: 'E[avgGap] <= D^2/(eta*k) when k >= 1' },
  // A quadratic of curvature mu = L/2, whose gap falls like 1/sqrt(k).
  'sgd-small-decaying-steps': {
    ...noisy(PL),
    ...descent('1/(L + 4*mu*k)', ({ L, mu }, k) => 1 / (L + 4 * mu * k), 'g'),
    claim: 'E[gap] <= 5*(L/mu)*(Delta + sigma2/mu)/(k + 1)',
  },
  // A quadratic of curvature L, after about 600 steps.
  'sgd-non-convex-exponent': {
    ...noisy(SMOOTH),
    ...descent('1/(L*sqrt(k + 1))', ({ L }, k) => 1 / (L * Math.sqrt(k + 1)), 'g'),
    claim: 'E[meanGradSquared] <= 5*(L*Delta + sigma2)/k^0.75 when k >= 1',
  },
  // A quadratic of curvature L with rho > 2, at k = 1.
  'strong-growth-full-step': { ...growing(STRONG), ...descent('1/L', ({ L }) => 1 / L, 'g'), claim: 'E[gap] <= Delta' },
  // A flat quadratic, on which the errors accumulate in proportion to k.
  'nesterov-noise-floor': { ...noisy(CONVEX), ...fista(1, 'g'), claim: 'E[gap] <= 2*L*D^2/(k + 1)^2 + 5*sigma2/L' },
};

const TRUE_CLAIMS: AgreementSet['true'] = {
  'gradient-by-gap': { ...CONVEX, ...GD, claim: 'gradSquared <= 2*L*Delta/(2*k + 1)' },
  contraction: { ...STRONG, ...stepIn('(0, 2/(L + mu)]'), claim: 'distSquared <= (1 - eta*mu)^(2*k)*D^2' },
  'gap-contraction': { ...STRONG, ...GD, claim: 'gap <= (1 - mu/L)^(2*k)*Delta' },
  'non-convex-tight': { ...SMOOTH, ...GD, claim: 'leastGradSquared <= 4*L*Delta/(3*k + 2)' },
  'pl-any-step': { ...PL, ...stepIn('(0, 2/L)'), claim: 'gap <= (1 - eta*mu*(2 - eta*L))^k*Delta' },
  'subgradient-average': {
    ...LIPSCHITZ,
    ...stepIn('(0, inf)'),
    claim: 'avgGap <= D^2/(2*eta*k) + eta*G^2/2 when k >= 1',
  },
  'heavy-ball-averaging': {
    ...CONVEX,
    rule: 'x+ = x - grad f(x)/(L*(k + 2)) + k/(k + 2)*(x - x-)',
    solver: heavyBall(
      ({ L }, k) => 1 / (L * (k + 2)),
      (_, k) => k / (k + 2),
    ),
    claim: 'gap <= L*D^2/(2*(k + 1))',
  },
  'strong-growth-pl': {
    ...growing(PL),
    ...descent('1/(rho*L)', ({ L, rho }) => 1 / (rho * L), 'g'),
    claim: 'E[gap] <= (1 - mu/(rho*L))^k*Delta',
  },
  'sgd-exact-floor': {
    ...noisy(STRONG),
    ...SGD,
    claim: 'E[distSquared] <= (1 - eta*mu)^(2*k)*D^2 + eta*sigma2/(mu*(2 - eta*mu))',
  },
  'sgd-average': {
    ...noisy(CONVEX),
    ...SGD,
    parameters: { eta: '(0, 1/(2*L)]' },
    claim: 'E[avgGap] <= D^2/(eta*k) + eta*sigma2 when k >= 1',
  },
};

export const INDEPENDENT_CLAIMS: AgreementSet = { false: FALSE_CLAIMS, true: TRUE_CLAIMS };
