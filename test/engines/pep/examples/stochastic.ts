import type { Family } from './example.ts';

const components = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'];

export const stochastic: Family = {
  sgd: {
    assumes: [...components, 'minimizer', 'uniform-sampling', 'variance-at-minimizer(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    parameters: { eta: '0.7/L' },
    claim: 'E[|x - x*|^2] <= (eta*D*(L - mu)/2 + sqrt((1 - eta*(L + mu)/2)^2*D^2 + sigma2*eta^2))^2 when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.1, n: 5, D: 2, sigma2: 1 },
  },
  sgd_overparametrized: {
    assumes: [...components, 'minimizer', 'uniform-sampling', 'interpolation'],
    method: 'x+ = x - eta*g(x)',
    parameters: { eta: '2.3/L' },
    claim: 'E[|x - x*|^2] <= max(1 - eta*mu, eta*L - 1)^2*|x0 - x*|^2 when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.1, n: 5 },
  },
  randomized_coordinate_descent_smooth_strongly_convex: {
    assumes: ['coordinates(n)', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: ['i ~ 1..n', 'x+ = x - 2/(L + mu)*∇_i f(x)'],
    claim: 'E[|x - x*|^2] <= (((L - mu)/(L + mu))^2 + n - 1)/n*|x0 - x*|^2 when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.1, n: 2 },
  },
  randomized_coordinate_descent_smooth_convex: {
    assumes: ['coordinates(n)', 'convex', 'smooth(L)', 'minimizer'],
    method: ['i ~ 1..n', 'x+ = x - ∇_i f(x)/L'],
    // t steps have been taken before.
    parameters: { t: '4' },
    where: { V: '((t + k - 1)/n + 1)*(f(x) - f*) + L/2*|x - x*|^2' },
    claim: 'E[V] <= V0 when k = 1',
    steps: 1,
    at: { L: 1, n: 2 },
  },
  saga: {
    assumes: [...components, 'composite', 'stored-points'],
    method: [
      'any z_i0',
      't_i0 = ∇f_i(z_i0)',
      'i ~ 1..n',
      'x+ = prox(eta*h, x - eta*(∇f_i(x) - t_i + mean_j t_j))',
      't_i+ = ∇f_i(x)',
      'z_i+ = x',
    ],
    parameters: { eta: '1/(2*(mu*n + L))', c: '1/(2*eta*(1 - eta*mu)*n)' },
    where: { V: 'mean_i (f_i(z_i) - f_i(x*) - <∇f_i(x*), z_i - x*>) + c*|x - x*|^2' },
    claim: 'E[V] <= (1 - eta*mu)*V0 when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.1, n: 5 },
  },
  point_saga: {
    assumes: [...components, 'minimizer', 'stored-points'],
    method: [
      'any z_i0',
      't_i0 = ∇f_i(z_i0)',
      'i ~ 1..n',
      'x+ = prox(eta*f_i, x + eta*(t_i - mean_j t_j))',
      't_i+ = ∇f_i(x+)',
    ],
    parameters: { eta: 'sqrt((n - 1)^2 + 4*n*L/mu)/(2*L*n) - (1 - 1/n)/(2*L)' },
    where: { V: '|x - x*|^2 + mean_i |t_i - ∇f_i(x*)|^2/(mu*L)' },
    claim: 'E[V] <= V0 when k = 1',
    steps: 1,
    at: { L: 1, mu: 0.01, n: 10 },
    found: 0.971405,
  },
};
