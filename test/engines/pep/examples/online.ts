import type { Family } from './example.ts';

const assumes = ['online-losses', 'bounded-set(diam)', 'lipschitz-losses(G)'];
const at = { G: 1, diam: 0.5 };

export const online: Family = {
  online_gradient_descent: {
    assumes,
    method: 'x+ = proj(x - diam/(G*sqrt(T))*∇l(x))',
    claim: 'regret <= G*diam*sqrt(k)',
    steps: 2,
    at,
  },
  online_frank_wolfe: {
    assumes,
    method: ['s = min(1, sqrt(3/T))', 'd+ = d + ∇l(x)', 'x+ = (1 - s)*x + s*lmo(x - x0 + diam/(2*G)*(3/T)^(3/4)*d+)'],
    claim: 'regret <= 4/3^(3/4)*G*diam*k^(3/4)',
    steps: 2,
    at,
    found: 0.933013,
  },
  online_follow_leader: {
    assumes,
    method: 'x+ = argmin_u (sum_{j<=k} l_j(u) + h(u))',
    claim: 'regret <= G*diam*k',
    steps: 2,
    at,
    found: 0.933013,
  },
  online_follow_regularized_leader: {
    assumes,
    method: 'x+ = argmin_u (diam/(G*sqrt(T))*(sum_{j<=k} l_j(u) + h(u)) + |u - x0|^2/2)',
    claim: 'regret <= G*diam*sqrt(k)',
    steps: 2,
    at,
  },
};
