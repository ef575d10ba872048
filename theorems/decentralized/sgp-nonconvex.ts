import { computation, on, theorem } from 'boundlab/define';
import { addScaled, dot, meanVector, product, type Rows, tabulate } from 'boundlab/math';
import { contradictingLabels, cosines } from 'boundlab/scenarios';
import { examplesOf } from '../stability/shared/examples.ts';
import { circulant, directed, NETWORK, runPushSum } from './shared/push.ts';

/** Each of M nodes holds an equal part of the components, and has noise of size sigma along the first axis. */
const gradientPush = computation({
  instance: directed,
  run(network, { setup, machine, number, random }) {
    const { count, slope } = examplesOf(machine);
    const M = number('M');
    const T = number('T');
    const eta = number('eta');
    const sigma = number('sigma');
    // Node i holds the interval [i, i + 1] of [0, M], which the components divide equally.
    const localGradient = (i: number, z: readonly number[]): number[] => {
      let total = z.map(() => 0);
      for (let j = Math.floor((i * count) / M); j * M < (i + 1) * count; j++) {
        const overlap = Math.min((i + 1) * count, (j + 1) * M) - Math.max(i * count, j * M);
        total = addScaled(total, overlap / count, slope(j, z));
      }
      return total;
    };
    const { P, w, rho, delta } = runPushSum(network, M, T);
    let x: Rows = tabulate(M, () => setup.problem!.start);
    let squared = 0;
    for (let k = 0; k < T; k++) {
      const average = meanVector(x);
      const gradient = meanVector(tabulate(count, (j) => slope(j, average)));
      squared += dot(gradient, gradient) / T;
      const stepped = x.map((xi, i) => {
        const z = xi.map((entry) => entry / w[k][i]);
        const next = addScaled(xi, -eta, localGradient(i, z));
        return sigma > 0 ? next.with(0, next[0] - eta * sigma * random.sign()) : next;
      });
      x = product(P(k), stepped);
    }
    return { squared, rho, delta };
  },
});

export default theorem({
  title: 'Stochastic gradient push (SGP), non-convex',
  summary:
    'On time-varying directed graphs with $M$ nodes and smooth Lipschitz losses, the mean squared gradient is at most ' +
    '$\\frac{2\\Delta}{\\eta T} + \\frac{\\eta L\\sigma^2}{M} + O(\\eta^2)$, which gives the rate $O(1/\\sqrt{MT})$',

  setting:
    'Let $M$ nodes share the data equally and start at one point, with weights $w_i = 1$. Each steps along an ' +
    'independent, unbiased sample of its own gradient at $z_i = x_i/w_i$, of variance at most $\\sigma^2$, and ' +
    'sends $x_i$ and $w_i$ over one-way links that may change. Let no weight fall below $\\delta$, and any $B$ ' +
    'rounds leave at most $\\rho^2 < 1$ of $\\sum_i w_i\\|z_i - \\bar x\\|^2$, for any values with the mean ' +
    '$\\bar x$.',
  assumes: ['finite-sum', 'smooth(L)@each', 'lipschitz(G)@each', 'bounded-below'],
  computation: gradientPush,
  parameters: { M: '1..inf' },
  where: ['0 < eta <= 1/L', 'sigma >= 0', 'S = B/(1 - rho) - 1'],
  symbols: {
    ...NETWORK,
    M: 'number of nodes',
    S: 'effective number of rounds that mixing takes',
    sigma: '$\\sigma$ standard deviation of a node’s gradient [F/X]',
    squared:
      '$\\frac{1}{T} \\sum_{j<T} \\|\\nabla f(\\bar x_j)\\|^2$ mean squared gradient at the mean of the nodes [F^2/X^2]',
  },
  claim: 'E[squared] <= 2*Delta/(eta*T) + eta*L*sigma^2/M + (eta*L*S/delta)^2*(G^2 + sigma^2)',
  samplingBound: '0 <= squared <= G^2',

  source: 'assran2019',
  provenance: {
    derived:
      'The average of x takes SGD steps with variance sigma^2/M, whose squared bias is at most L^2 times the consensus error. By decentralized/sgp-mean-dynamics and the Minkowski inequality, that error is at most (eta S/delta)^2 (G^2 + sigma^2) in expectation. Sum the descent lemma with eta <= 1/L.',
  },

  proofIdea:
    'Mixing preserves the sum, so the mean of the nodes takes steps of SGD with the variance $\\sigma^2/M$. Its ' +
    'gradients are taken at the models $z_i$, and are wrong by $L$ times their distance from it. A step adds ' +
    '$\\eta\\sqrt{G^2 + \\sigma^2}/\\delta$ to that distance, and the rounds leave no more than $S$ such parts. Put ' +
    'that into the descent lemma.',

  tightness: { ratio: 0.4, on: identicalNodes(1.5, 0.2, 0, 10) },
  mutants: {
    'Delta/(2*eta*T) + eta*L*sigma^2/M + (eta*L*S/delta)^2*(G^2 + sigma^2)': 'a quarter of the first term',
    '2*Delta/(eta*T) + (eta*L*S/delta)^2*(G^2 + sigma^2)': {
      counterexample: identicalNodes(0, 1, 1, 4),
      reason: 'omits the error floor',
    },
    '2*Delta/(eta*T) + eta*L*sigma^2/M': {
      counterexample: heterogeneousNodes(),
      reason: 'omits the term of the consensus error',
    },
  },
  testRanges: { M: '1..4', T: '1..4', eta: '[0.01/L, 1/L]', sigma: '[0, 2*G]' },

  notes:
    'The data are split equally among the nodes, which update x+ = P (x - eta g(x/w)) and w+ = P w, with column-stochastic matrices P. With a step ' +
    'size of order sqrt(M/T), the network enters only a term O(1/T). On the exponential graph of the source ' +
    'with M = 2^B nodes, delta = 1, rho = 0 and S = log2(M) - 1. The source bounds the dissimilarity of the ' +
    'gradients instead of their norm, and allows delays.',
  tier: 'core',
});

/** Two nodes with the same cosine loss, which average exactly in every round. */
function identicalNodes(start: number, h: number, r: number, T: number) {
  return on(cosines({ rows: [[1], [1]], minimizer: [0], start: [start] }), gradientPush(circulant(1, [0, 0, 0])), {
    M: 2,
    eta: `${h}/L`,
    sigma: `${r}*G`,
    T,
  });
}

/** Two heterogeneous nodes on an unbalanced graph, started at the optimum. */
function heterogeneousNodes() {
  return on(
    contradictingLabels({ rows: [[2]], minimizer: [0], start: [0] }),
    gradientPush({
      ...circulant(1, [0, 0, 0]),
      strengths: tabulate(4, (i) => tabulate(4, (j) => (i === 1 && j === 0 ? 0.1 : 1))),
    }),
    { M: 2, eta: '1/L', sigma: 0, T: 4 },
  );
}
