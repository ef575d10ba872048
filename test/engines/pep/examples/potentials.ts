import type { Family } from './example.ts';

const assumes = ['convex', 'smooth(L)', 'minimizer'];

export const potentials: Family = {
  gradient_descent_lyapunov_1: {
    assumes,
    method: 'x+ = x - ∇f(x)/L',
    parameters: { m: '10' },
    where: { V: '(m + k)*(f(x) - f*) + L/2*|x - x*|^2' },
    claim: 'V+ <= V',
    tooStrong: 'V+ <= 0.999*V',
    steps: 1,
    at: { L: 1 },
  },
  gradient_descent_lyapunov_2: {
    assumes,
    method: 'x+ = x - ∇f(x)/L',
    parameters: { m: '10' },
    where: { V: '(2*(m + k) + 1)*L*(f(x) - f*) + (m + k)*(m + k + 2)*|∇f(x)|^2 + L^2*|x - x*|^2' },
    claim: 'V+ <= V',
    tooStrong: 'V+ <= 0.999*V',
    steps: 1,
    at: { L: 1 },
  },
  accelerated_gradient_method: {
    assumes,
    method: [
      'any z0',
      't0 = 10',
      't+ = (1 + sqrt(4*t^2 + 1))/2',
      'y = (1 - 1/t+)*x + z/t+',
      'x+ = y - ∇f(y)/L',
      'z+ = z - (t+^2 - t^2)/L*∇f(y)',
    ],
    where: { V: 't^2*(f(x) - f*) + L/2*|z - x*|^2' },
    claim: 'V+ <= V',
    tooStrong: 'V+ <= 0.999*V',
    steps: 1,
    at: { L: 1 },
  },
};
