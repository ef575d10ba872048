import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';
import { linearLosses } from 'boundlab/scenarios';
import { nodes, randomMatchings } from './nodes.js';
import { GAP } from './symbols.js';

const network = nodes(randomMatchings);
/** Matchings with unequal probabilities. */
const UNEQUAL = { a: 0.75, p: 0.9, r: 0.5 };

export default theorem({
  title: 'Stability of MATCHA, smooth convex',
  summary:
    'With $M$ nodes of $n$ examples each and nonnegative mixing weights, replacing one example moves the nodes by ' +
    'at most $\\frac{2G\\eta T}{Mn}$ on average, for any probabilities of the matchings',
  source: ['lebars2024, for the bound on a fixed graph', 'wang2019matcha, for the method'],

  setting:
    'Let $M$ nodes with $n$ examples each take $T$ steps of MATCHA with $\\eta \\le 2/L$ and nonnegative mixing ' +
    'weights, on two samples that differ in one example.',
  assumes: ['finite-sum', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experiment: network,
  where: ['0 <= a <= 1', '0 <= p <= 1', '0 <= r <= 1', '0 < eta <= 2/L'],
  symbols: {
    a: 'weight of an active link, times the degree M - 1',
    p: 'probability of the first matching',
    r: 'ratio of the probabilities of consecutive matchings',
    M: 'number of nodes [1]',
    n: 'number of examples per node',
    gap: GAP,
    separation:
      "$\\frac{1}{M} \\sum_i \\|x_i - x'_i\\|$ distance of the runs on two samples that differ in one example, on average over the nodes [X]",
  },
  claims: {
    distance: {
      claim: 'E[separation] <= 2*G*eta*T/(M*n)',
      samplingBound: '0 <= separation <= ∞',
      standing:
        'derived: The matchings are independent of the data, so give both runs the same ones. Each mixing matrix is nonnegative and doubly stochastic, so it does not increase the sum of the distances of the nodes. Neither does a gradient step on a common example. In each iteration the replaced example is drawn with probability 1/n, and then adds at most 2 eta G to that sum.',
      attainedAt: opposedLosses(),
      mutants: { '2*G*eta*p*T/(M*n)': 'assumes that rarer communication improves the stability' },
    },
    gap: {
      claim: 'E[gap] <= 2*G^2*eta*T/(M*n)',
      samplingBound: '-G^2*eta*T/M <= gap <= ∞',
      summary: 'the expected generalization gap of the averaged weights',
      standing:
        'derived: The losses are G-Lipschitz, so G times the first claim bounds the uniform stability of the averaged weights, and hence their expected gap.',
      tightness: { 0.49: opposedLosses() },
      mutants: { '2*G^2*eta*T/(M^2*n)': 'claims a gap of order 1/M^2 instead of 1/M' },
    },
  },

  proofIdea:
    'The matchings do not depend on the data, so both runs can use the same ones. Each mixing matrix is doubly ' +
    'stochastic, and does not increase the sum of the distances of the nodes. Only the replaced example does, by at ' +
    'most $2\\eta G$ with probability $1/n$.',
  without: {
    a: {
      parameters: { a: '[0, 2]' },
      counterexample: on(opposedLosses(), { a: 1.25, p: 1, r: 1, T: 1 }),
      reason: 'if a node gives itself a negative weight, mixing can increase the sum of the distances',
    },
  },
  testRanges: { T: '1..3' },

  notes:
    'The bound is that of decentralized SGD, and its extension is ours. It also holds without communication, so it ' +
    'shows no benefit of MATCHA. It holds for each fixed sequence of matchings, which is how it is tested. The ' +
    'tests divide the complete graph into M matchings, and activate matching j with probability p r^j. The weight ' +
    'of a link must be at most 1 over the largest degree.',
  tier: 'core',
});

/** Linear losses on three nodes: all examples have the loss x, and the replacement has the loss -x. */
function opposedLosses() {
  const losses = linearLosses({ examples: [[1], [-1]], L: 1, start: [0] });
  return on(losses, network({ sample: rows('0 0; 0 0; 0 0'), by: 1 }), { T: 3, eta: '1/L', ...UNEQUAL });
}
