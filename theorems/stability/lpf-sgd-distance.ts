import { on, theorem } from 'boundlab';
import { linearLosses } from 'boundlab/scenarios';
import { largestSequence } from '../sequences.js';

export default theorem({
  title: 'Distance of two runs of LPF-SGD on neighboring samples, smooth convex',
  summary:
    'On $n$ convex, $L$-smooth, $G$-Lipschitz losses with $\\eta_k \\le 2/L$, replacing one example moves the iterate of ' +
    'LPF-SGD by at most $\\frac{2G}{n}\\sum_{j<k} \\eta_j$ in expectation',
  source: ['hardt2016, for the argument', 'bisla2022, for the method'],

  assumes: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  method: [
    'y0 = x0',
    'u ~ normal',
    'c ~ 1..n',
    'any v: |v| <= G',
    'x+ = x - eta_k*∇f_c(x + s*u)',
    'y+ = y - eta_k*(v if c = 1 else ∇f_c(y + s*u))',
  ],
  where: ['0 < eta_k <= 2/L', 's >= 0'],
  symbols: { s: 'standard deviation of the perturbation of each weight [X]' },
  claim: 'E[|x - y|] <= 2*G/n*sum_{j<k} eta_j',
  standing:
    'derived: Both runs use the same perturbation, and a shifted loss is still convex and L-smooth. So the argument of stability/sgd-distance applies.',

  proof: {
    norms: true,
    invariant: '|x - y| <= 2*G/n*sum_{j<k} eta_j',
    step: {
      'nonexpansive-step@drawn(c_k, x + s*u_k, y + s*u_k, eta_k) when c_k != 1': '1',
      'triangle(1, x - y, -eta_k, ∇f_{c_k}(x + s*u_k), eta_k, v_k) when c_k = 1': '1',
      'lipschitz@drawn(c_k, query(k, 1)) when c_k = 1': 'eta_k',
      'condition when c_k = 1': 'eta_k',
    },
  },
  mutants: {
    'G/n*sum_{j<k} eta_j': {
      counterexample: equalLosses(),
      reason: 'halves the bound on the distance of the two runs',
    },
    '2*G/n^2*sum_{j<k} eta_j': {
      counterexample: equalLosses(),
      reason: 'claims a bound of order 1/n^2 instead of 1/n',
    },
  },
  examples: equalLosses(),
  testRanges: { T: '1..8', s: '[0, 2]' },

  notes:
    'The runs x and y are coupled as in stability/sgd-distance, and share their perturbations. The bound is that of SGD, ' +
    'and its extension is ours. For the generalization gap, which is only tested, see stability/lpf-sgd-convex.',
  tier: 'core',
});

/** Both examples have the loss x. */
function equalLosses() {
  return on(linearLosses({ examples: [[1], [1]], L: 1, start: [0] }), { ...largestSequence('eta'), s: 1, T: 8 });
}
