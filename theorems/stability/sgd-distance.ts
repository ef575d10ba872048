import { on, theorem } from 'boundlab';
import { linearLosses } from 'boundlab/scenarios';
import { largestSequence } from '../sequences.js';

export default theorem({
  title: 'Distance of two runs of SGD on neighboring samples, smooth convex',
  summary:
    'On $n$ convex, $L$-smooth, $G$-Lipschitz losses with $\\eta_k \\le 2/L$, replacing one example moves the iterate of ' +
    'SGD by at most $\\frac{2G}{n}\\sum_{j<k} \\eta_j$ in expectation',
  source: 'hardt2016, Theorem 3.8',

  assumes: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  method: [
    'y0 = x0',
    'c ~ 1..n',
    'any v: |v| <= G',
    'x+ = x - eta_k*∇f_c(x)',
    'y+ = y - eta_k*(v if c = 1 else ∇f_c(y))',
  ],
  where: ['0 < eta_k <= 2/L'],
  claim: 'E[|x - y|] <= 2*G/n*sum_{j<k} eta_j',
  standing:
    'derived: This is the argument of the source. A step on a common example is nonexpansive. The replaced example has probability 1/n, and adds at most 2 eta G to the distance.',

  proof: {
    norms: true,
    invariant: '|x - y| <= 2*G/n*sum_{j<k} eta_j',
    step: {
      'nonexpansive-step@drawn(c_k, x, y, eta_k) when c_k != 1': '1',
      'triangle(1, x - y, -eta_k, ∇f_{c_k}(x), eta_k, v_k) when c_k = 1': '1',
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
  testRanges: { T: '1..8' },

  notes:
    'The run x uses the sample, and the run y a sample in which the first example is replaced. Of the new loss, only the ' +
    'bound G on its gradient v is used. This is the main step in the source, for every n and k. The generalization gap ' +
    'is at most G times this distance; stability/sgd-convex-uniform tests that, and no machine has checked it.',
  tier: 'core',
});

/** Both examples have the loss x. */
function equalLosses() {
  return on(linearLosses({ examples: [[1], [1]], L: 1, start: [0] }), { ...largestSequence('eta'), T: 8 });
}
