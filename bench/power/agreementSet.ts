/**
 * The development set: claims whose method is both an update rule and a solver. They are model-labelled, and were seen
 * while the search was developed.
 */

import {
  type AgreementSet,
  accelerated,
  BEST_GD,
  CONVEX,
  descent,
  FISTA,
  GD,
  heavyBall,
  LIPSCHITZ,
  NESTEROV,
  noisy,
  PL,
  POLYAK,
  SGD,
  SMOOTH,
  STRONG,
  SUBGRADIENT,
} from './agreementMethods.ts';

const FALSE_CLAIMS: AgreementSet['false'] = {
  'gd-offset': { ...CONVEX, ...GD, claim: 'gap <= L*D^2/(4*k + 3) when k >= 1' },
  'gd-gradient-exponent': { ...CONVEX, ...GD, claim: 'gradSquared <= 4*L^2*D^2/(k + 1)^2.5' },
  'best-step-rate': { ...STRONG, ...BEST_GD, claim: 'distSquared <= 500*((L - mu)/(L + mu))^(3*k)*D^2 when mu < L' },
  'pl-rate': { ...PL, ...GD, claim: 'gap <= 100*Delta*(1 - 2*mu/L)^(2*k) when 4*mu <= L' },
  'heavy-ball-cycle': {
    ...STRONG,
    ...POLYAK,
    claim: 'distSquared <= 1e4*D^2*(1 - sqrt(mu/L))^k',
  },
  'nesterov-linear-rate': { ...STRONG, ...NESTEROV, claim: 'gap <= 50*L*D^2*(1 - sqrt(mu/L))^(3*k)' },
  'nesterov-cubic': { ...CONVEX, ...FISTA, claim: 'gap <= 30*L*D^2/(k + 1)^3' },
  'step-at-limit': { ...CONVEX, ...descent('2/L', ({ L }) => 2 / L), claim: 'gap <= 50*L*D^2/k when k >= 1' },
  'subgradient-exponent': { ...LIPSCHITZ, ...SUBGRADIENT, claim: 'bestGap <= 3*G*D/(k + 1)^0.75' },
  'non-convex-exponent': { ...SMOOTH, ...GD, claim: 'leastGradSquared <= 5*L*Delta/k^1.3 when k >= 1' },
  'sgd-squared-floor': { ...noisy(STRONG), ...SGD, claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + 10*eta^2*sigma2' },
  'sgd-low-floor': { ...noisy(STRONG), ...SGD, claim: 'E[gap] <= (1 - eta*mu)^k*Delta + eta*sigma2/8' },
  'sgd-non-convex-floor': {
    ...noisy(SMOOTH),
    ...SGD,
    claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + L*eta*sigma2/4 when k >= 1',
  },
  'sgd-decaying-exponent': {
    ...noisy(STRONG),
    ...descent('1/(L + mu*k)', ({ L, mu }, k) => 1 / (L + mu * k), 'g'),
    claim: 'E[distSquared] <= 20*(D^2 + sigma2/mu^2)*(L/mu)^2/(k + 1)^1.5',
  },
  'momentum-floor': {
    ...noisy(STRONG),
    parameters: { eta: '(0, 0.01/L]' },
    rule: 'x+ = x - eta*g(x) + 0.9*(x - x-)',
    solver: heavyBall(
      ({ eta }) => eta,
      () => 0.9,
    ),
    claim: 'E[distSquared] <= 10*D^2 + 2*eta*sigma2/mu',
  },
  'weight-decay': {
    ...CONVEX,
    rule: 'x+ = 0.999*x - grad f(x)/L',
    solver: heavyBall(({ L }) => 1 / L, undefined, 0.001),
    claim: 'gap <= L*D^2/k when k >= 1',
  },
  'constant-momentum': { ...CONVEX, ...accelerated('0.9', () => 0.9), claim: 'gap <= 2*L*D^2/(k + 1)^2' },
  'half-step-rate': {
    ...STRONG,
    ...descent('1/(2*L)', ({ L }) => 0.5 / L),
    claim: 'gap <= 1e4*Delta*(1 - mu/L)^(1.5*k)',
  },
  'late-exponent': { ...CONVEX, ...GD, claim: 'gap <= 1e5*L*D^2/(k + 1)^1.25' },
  'mu-for-L': { ...STRONG, ...GD, claim: 'gradSquared <= 20*mu*Delta when k >= 1' },
};

const TRUE_CLAIMS: AgreementSet['true'] = {
  'gd-tight': { ...CONVEX, ...GD, claim: 'gap <= L*D^2/(4*k + 2)' },
  'best-step': { ...STRONG, ...BEST_GD, claim: 'distSquared <= ((L - mu)/(L + mu))^(2*k)*D^2' },
  pl: { ...PL, ...GD, claim: 'gap <= Delta*(1 - mu/L)^k' },
  fista: { ...CONVEX, ...FISTA, claim: 'gap <= 2*L*D^2/(k + 1)^2' },
  nesterov: { ...STRONG, ...NESTEROV, claim: 'gap <= (1 - sqrt(mu/L))^k*(Delta + mu*D^2/2)' },
  'non-convex': { ...SMOOTH, ...GD, claim: 'leastGradSquared <= 2*L*Delta/k when k >= 1' },
  sgd: { ...noisy(STRONG), ...SGD, claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2 + eta*sigma2/mu' },
  'sgd-non-convex': {
    ...noisy(SMOOTH),
    ...SGD,
    claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + L*eta*sigma2 when k >= 1',
  },
  subgradient: { ...LIPSCHITZ, ...SUBGRADIENT, claim: 'bestGap <= G*D*(2 + log(k))/(2*sqrt(k)) when k >= 1' },
  'gd-gradient': { ...CONVEX, ...GD, claim: 'gradSquared <= L^2*D^2/(k + 1)^2' },
};

export const DEVELOPMENT_CLAIMS: AgreementSet = { false: FALSE_CLAIMS, true: TRUE_CLAIMS };
