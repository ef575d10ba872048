import type { Family } from './example.ts';

const nonexpansive = ['nonexpansive@T', 'fixed-point'];

export const fixedPoints: Family = {
  halpern_iteration: {
    assumes: nonexpansive,
    method: 'x+ = x0/(k + 2) + (1 - 1/(k + 2))*T(x)',
    claim: '|x - T(x)|^2 <= (2/(k + 1))^2*|x0 - x*|^2',
    steps: 10,
    published: 25,
  },
  krasnoselskii_mann_constant_step_sizes: {
    assumes: nonexpansive,
    method: 'x+ = (1 - w)*x + w*T(x)',
    parameters: { w: '3/4' },
    claim: '|x - T(x)|^2/4 <= (k/(k + 1))^k/((k + 1)*4*w*(1 - w))*|x0 - x*|^2',
    steps: 3,
  },
  krasnoselskii_mann_increasing_step_sizes: {
    assumes: nonexpansive,
    method: 'x+ = x/(k + 2) + (1 - 1/(k + 2))*T(x)',
    claim: '|x - T(x)|^2/4 <= |x0 - x*|^2',
    steps: 3,
    found: 0.119634,
  },
  optimal_contractive_halpern_iteration: {
    assumes: ['lipschitz-operator(q)@T', 'fixed-point'],
    method: ['s = (q^(-2*k - 4) - 1)/(q^-2 - 1)', 'x+ = x0/s + (1 - 1/s)*T(x)'],
    claim: '|x - T(x)|^2 <= (1 + q)^2*((1/q - 1)/(q^(-k - 1) - 1))^2*|x0 - x*|^2',
    steps: 10,
    at: { q: 1 / 1.1 },
  },
  inconsistent_halpern_iteration: {
    assumes: ['nonexpansive@T'],
    // v is the minimal displacement x - T(x), and z is a point that attains it.
    method: [
      'any z0',
      'v0 = z0 - T(z0)',
      '<v, x - T(x)> >= |v|^2',
      'x+ = x0/(k + 2) + (1 - 1/(k + 2))*T(x)',
      '<v, x+ - T(x+)> >= |v|^2',
      'z+ = z',
      'v+ = v',
    ],
    claim: '|x - T(x) - v|^2 <= |x0 - z0|^2',
    steps: 3,
    published: 25,
    // The supremum is approached as |v| grows. Other solvers stop between 0.996 and 0.9991.
    found: 1,
    isUncertified: true,
  },
};
