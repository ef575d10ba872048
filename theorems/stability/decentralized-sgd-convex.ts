import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';
import { hilltops, linearLosses } from 'boundlab/scenarios';
import { nodes, ringWeights } from './nodes.js';
import { GAP } from './symbols.js';

const ring = nodes(ringWeights);

export default theorem({
  title: 'Stability of decentralized SGD, smooth convex',
  summary:
    'With $M$ nodes of $n$ examples each and any doubly stochastic mixing matrix, replacing one example moves ' +
    'the nodes by at most $\\frac{2G\\eta T}{Mn}$ on average, as for centralized SGD',
  setting:
    'Let $M$ nodes with $n$ examples each take $T$ steps of decentralized SGD, of a size of at most $2/L$, on two ' +
    'samples that differ in one example.',
  notes:
    'The claim on the expected generalization gap has the bound of the source, ' +
    'which does not depend on the graph. The tests use directed and undirected rings. A single node can be up ' +
    'to M times less stable, but has the same bound on its gap: see stability/decentralized-sgd-per-node.',
  source: 'lebars2024',
  tier: 'core',

  assumes: ['finite-sum', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experiment: ring,
  parameters: { w: '[0, 1]', v: '[0, 1]' },
  where: ['0 < eta <= 2/L'],
  symbols: {
    gap: GAP,
    w: 'total weight of the neighbors',
    v: 'fraction of that weight on the previous node',
    M: 'number of nodes [1]',
    n: 'number of examples per node',
    separation:
      '$\\frac{1}{M} \\sum_i \\|w_i - v_i\\|$ distance of the last weights w and v for two samples that differ in one example, on average over the nodes [X]',
    atNode: '$\\|w_1 - v_1\\|$ distance of the two runs at the node that holds the replaced example [X]',
  },
  claims: {
    average: {
      claim: 'E[separation] <= 2*G*eta*T/(M*n)',
      samplingBound: '0 <= separation <= ∞',
      standing:
        'derived: Gradient steps on common examples are nonexpansive, and a doubly stochastic matrix does not increase the sum of the distances of the nodes. In each iteration the replaced example is drawn with probability 1/n, and then adds at most 2 eta G to that sum.',
      attainedAt: [flip(1, 0.5), flip(4, 0.1)],
      mutants: {
        'G*eta*T/(M*n)': 'half the bound',
        'E[atNode] <= 2*G*eta*T/(M*n)': 'claims the bound on the average for a single node',
      },
    },
    gap: {
      claim: 'E[gap] <= 2*G^2*eta*T/(M*n)',
      samplingBound: '-G^2*eta*T/M <= gap <= ∞',
      summary: 'the bound of the source on the expected generalization gap, here for the averaged weights',
      standing:
        'derived: The losses are G-Lipschitz, so G times the first claim bounds the uniform stability of the averaged weights, and hence their expected gap.',
      tightness: { 0.49: flip(3, 0.5) },
      mutants: { '2*G^2*eta*T/(M*n)^2': 'an extra factor 1/(M n)' },
    },
    node: {
      claim: 'E[atNode] <= 2*G*eta*T/n',
      samplingBound: '0 <= atNode <= ∞',
      summary: 'the node that holds the replaced example',
      standing: 'derived: One distance is at most the sum that the first claim bounds.',
      attainedAt: flip(4, 0),
      mutants: { '4/3*G*eta*T/n': 'two thirds of the bound' },
    },
  },
  proofIdea:
    'Neither gossip nor a step on the same convex loss parts the two runs, on average over the nodes. Only the ' +
    'replaced example does, by at most $2\\eta G$ on one node of $M$. It is drawn once in $n$ steps.',

  testRanges: { T: '1..3' },
  without: {
    'a doubly stochastic mixing matrix': {
      variant: { mixing: (to, from) => (to === 0 ? Number(from === 0) : 0.5) },
      counterexample: flip(4, 0.5),
      reason: 'the node with the replaced example sends but never receives, so it dominates the average',
    },
    convex: {
      counterexample: on(hill(), { T: 5, eta: '2/L', w: 0.5, v: 0 }),
      reason: 'near a local maximum, a common example also drives the runs apart',
    },
  },
});

/** Linear losses: all examples have the loss w, and the replacement has the loss -w. */
function signs() {
  return on(linearLosses({ examples: [[1], [-1]], L: 1, start: [0] }), ring({ sample: rows('0 0; 0 0'), by: 1 }));
}

function hill() {
  return on(hilltops({ linearTerms: [0, 0.1, -0.1], start: 0 }), ring({ sample: rows('1 0; 0 0'), by: 2 }));
}

function flip(T: number, w: number) {
  return on(signs(), { T, eta: '1/L', w, v: 0 });
}
