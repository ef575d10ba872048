import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';
import { hilltops, linearLosses } from 'boundlab/scenarios';
import { nodes, ringWeights } from './nodes.js';

const ring = nodes(ringWeights, 'i');

export default theorem({
  title: 'Generalization of each node of decentralized SGD, smooth convex',
  summary:
    'With $M$ nodes of $n$ examples each, a doubly stochastic mixing matrix and $\\eta \\le 2/L$, every node has an ' +
    'expected generalization gap of at most $\\frac{2\\eta G^2 T}{Mn}$',
  source: 'richards2020, Lemma 13 and Proposition 18',

  setting:
    'Let $M$ nodes with $n$ examples each take $T$ steps of decentralized SGD with a doubly stochastic matrix $W$ ' +
    'and $\\eta \\le 2/L$.',
  assumes: ['finite-sum', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experiment: ring,
  where: ['0 <= w <= 1', '0 <= v <= 1', 'i ∈ {1, ..., 8}', '0 < eta <= 2/L'],
  symbols: {
    w: 'total weight of the neighbors',
    v: 'fraction of that weight on the previous node',
    i: 'index of a node, modulo M',
    M: 'number of nodes [1]',
    n: 'number of examples per node',
    gap: '$\\delta_i$ risk minus empirical risk at node i [F]',
    atNode: "$\\|x_i - x'_i\\|$ distance of the runs at node i, if one example of node 1 is replaced [X]",
    influence: '$\\sum_{s=1}^T (W^s)_{i1}$ total weight of the steps of node 1 in node i [1]',
  },
  claims: {
    gap: {
      claim: 'E[gap] <= 2*eta*G^2*T/(M*n)',
      samplingBound: '-G^2*eta*T <= gap <= ∞',
      standing: 'richards2020, Lemma 13',
      tightness: { 0.49: opposedLosses(2) },
      mutants: {
        '2*eta*G^2*T/(M^2*n)': 'claims a gap of order 1/M^2 instead of 1/M',
        '2*eta*G^2/(M*n)': 'claims a bound that does not grow with the number T of iterations',
      },
    },
    distance: {
      claim: 'E[atNode] <= 2*eta*G/n*influence',
      samplingBound: '0 <= atNode <= ∞',
      summary: 'the effect of a replaced example spreads according to the powers of the mixing matrix',
      standing: 'richards2020, Proposition 18',
      attainedAt: [opposedLosses(1), opposedLosses(2), opposedLosses(3)],
      mutants: { '2*eta*G*T/(M*n)': 'assumes that a replaced example affects all nodes equally' },
    },
  },

  proofIdea:
    'A step on a common example is nonexpansive, and a replaced example adds at most $2\\eta G/n$ to the expected ' +
    'distance at its node. Mixing distributes this distance according to the powers of $W$. The gap is an average ' +
    'over the position of the replaced example, and each row of a power of $W$ sums to 1.',
  without: {
    convex: {
      counterexample: on(
        hilltops({ linearTerms: [0, 0.1, -0.1], start: 0 }),
        ring({ sample: rows('1 0; 0 0'), by: 2 }),
        { T: 5, eta: '2/L', w: 0.5, v: 0, i: 1 },
      ),
      reason: 'near a local maximum, a common example also drives the runs apart',
    },
  },
  testRanges: { T: '1..3', i: '1..3' },

  notes:
    'The nodes start at a common point, take a step of SGD on their own examples, and then mix their weights. The ' +
    'empirical risk is the mean over all M n examples. The stability of a node depends on the graph, but the bound ' +
    'on its gap does not. The tests use directed and undirected rings of up to 8 nodes.',
  tier: 'core',
});

/** Linear losses on a directed ring of three nodes: all examples have the loss x, and the replacement has the loss -x. */
function opposedLosses(i: number) {
  const losses = linearLosses({ examples: [[1], [-1]], L: 1, start: [0] });
  return on(losses, ring({ sample: rows('0 0; 0 0; 0 0'), by: 1 }), { T: 3, eta: '1/L', w: 0.25, v: 0, i });
}
