import type { Family } from './example.ts';

export const inexact: Family = {
  relatively_inexact_proximal_point_algorithm: {
    assumes: ['convex', 'minimizer'],
    // w is an inexact proximal point with the residual e.
    method: ['any w', 'e = w - x + eta*∇f(w)', '|e| <= s*|w - x|', 'x+ = w'],
    parameters: { eta: '10', s: '[0, 1]' },
    claim: 'f(x) - f* <= (1 + s)/(4*eta*k^sqrt(1 - s^2))*|x0 - x*|^2',
    steps: 8,
    at: { s: 0.65 },
    found: 0.00767849,
  },
  partially_inexact_douglas_rachford_splitting: {
    where: { 'f(x)': 'p(x) + q(x)' },
    assumes: ['strongly-convex(mu)@p', 'smooth(L)@p', 'convex@q', 'minimizer'],
    method: [
      'any y',
      'w = prox(eta*q, y - eta*∇p(y))',
      '|y - x + eta*∇p(y)| <= s*|w - x + eta*∇p(y)|',
      'x+ = x + w - y',
    ],
    parameters: { eta: '(0, 10]', s: '[0, 1]' },
    claim:
      '|x - x* - eta*∇p(x*)|^2 <= max((1 - s + eta*mu*s)/(1 - s + eta*mu), (s + (1 - s)*eta*L)/(1 + (1 - s)*eta*L))^(2*k)*|x0 - x* - eta*∇p(x*)|^2',
    steps: 3,
    published: 5,
    at: { L: 5, mu: 0.1, eta: 1.4, s: 0.2 },
    isUncertified: true,
  },
  accelerated_inexact_forward_backward: {
    where: { 'f(x)': 'p(x) + q(x)' },
    assumes: ['convex@p', 'smooth(L)@p', 'convex@q', 'minimizer'],
    method: [
      'b = (1 - s^2)/L',
      'a+ = a + (b + sqrt(b^2 + 4*b*a))/2',
      'y = x + (1 - a/a+)*(z - x)',
      'any u, w',
      'e = u - y + (∇p(y) + ∇q(w))/L',
      '|e|^2/2 + (q(u) - q(w) - <∇q(w), u - w>)/L <= (s/L)^2/2*|∇p(y) + ∇q(w)|^2',
      'x+ = u',
      'z+ = z - (a+ - a)*(∇p(y) + ∇q(w))',
    ],
    parameters: { s: '[0, 1]' },
    claim: 'f(x) - f* <= 2*L/((1 - s^2)*k^2)*|x0 - x*|^2',
    steps: 4,
    published: 11,
    at: { L: 1.3, s: 0.45 },
    found: 0.0974525,
  },
};
