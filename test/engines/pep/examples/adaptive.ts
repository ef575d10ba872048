import type { Family } from './example.ts';

const assumes = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];

export const adaptive: Family = {
  polyak_steps_in_distance_to_optimum: {
    assumes,
    method: 'x+ = x - c*(f(x) - f*)/|∇f(x)|^2*∇f(x)',
    parameters: { c: '2' },
    // `taken` is the step size in the worst case.
    where: { q: '(taken*L - 1)*(1 - taken*mu)/(taken*(L + mu) - 1)' },
    claim: '|x - x*|^2 <= q*|x0 - x*|^2 when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.1, taken: 2 / 1.1 },
  },
  polyak_steps_in_function_value: {
    assumes,
    // The step is the eta that solves the first line.
    method: ['|∇f(x)|^2 = 2*L*(2 - L*eta)*(f(x) - f*)', 'x+ = x - eta*∇f(x)'],
    parameters: { eta: '2/(L + mu)' },
    claim: 'f(x) - f* <= (eta*L - 1)*(L*eta*(3 - eta*(L + mu)) - 1)*(f(x0) - f*) when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.1 },
  },
};
