import type { Family } from './example.ts';

export const tutorials: Family = {
  gradient_descent_contraction: {
    assumes: ['strongly-convex(mu)', 'smooth(L)'],
    method: ['any y0', 'x+ = x - ∇f(x)/L', 'y+ = y - ∇f(y)/L'],
    claim: '|x - y|^2 <= (1 - mu/L)^(2*k)*|x0 - y0|^2',
    steps: 1,
    at: { L: 1, mu: 0.1 },
  },
};
