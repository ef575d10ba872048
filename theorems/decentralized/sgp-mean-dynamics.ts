import { computation, theorem } from 'boundlab/define';
import { addScaled, meanSquare, meanVector, norm, product, type Rows, tabulate } from 'boundlab/math';
import { circulant, directed, NETWORK, runPushSum } from './shared/push.ts';

/** Gradient push from 0, with arbitrary gradients of period three. */
const gradientPush = computation({
  instance: { ...directed, n: '2..4', g: '[-1, 1]^(12 x 2)', eta: '[0.01, 1]' },
  variant: { divides: true },
  run({ n, g, eta, ...network }, { variant: { divides } }) {
    const { P, w, rho, delta } = runPushSum(network, n, 12);
    const gradients = (k: number): Rows => tabulate(n, (i) => g[4 * (k % 3) + i]);
    const G = Math.max(...tabulate(3, (k) => Math.sqrt(meanSquare(gradients(k).map(norm)))));
    let x: Rows = tabulate(n, () => [0, 0]);
    let central = [0, 0];
    return tabulate(12, (k) => {
      x = product(
        P(k),
        x.map((xi, i) => addScaled(xi, -eta, gradients(k)[i])),
      );
      central = addScaled(central, -eta, meanVector(gradients(k)));
      const away = x.map((xi, i) => norm(addScaled(central, divides ? -1 / w[k + 1][i] : -1, xi)));
      return { k: k + 1, rho, delta, G, apart: Math.sqrt(meanSquare(away)) };
    });
  },
});

export default theorem({
  title: 'Gradient push: consensus error on directed graphs',
  summary:
    'On time-varying directed graphs and with gradients bounded by $G$, the de-biased iterates stay within ' +
    '$\\frac{\\eta G}{\\delta}(\\frac{B}{1 - \\rho} - 1)$ of their average, in root mean square',

  setting:
    'Let $n$ nodes start at one point, with weights $w_i = 1$. Each takes the step $x_i - \\eta g_i$, and splits the ' +
    'result and its weight into the same shares, which it keeps or sends over one-way links that may change. Each ' +
    'node adds up the shares that it then has, and its model is $z_i = x_i/w_i$. Let no weight fall ' +
    'below $\\delta$, and any $B$ rounds leave at most $\\rho^2 < 1$ of $\\sum_i w_i\\|z_i - \\bar x\\|^2$, for any ' +
    'values with the mean $\\bar x$.',
  computation: gradientPush,
  symbols: {
    ...NETWORK,
    n: 'number of nodes',
    g: 'gradients of the nodes',
    eta: 'step size [1]',
    G: 'largest root mean square of the gradients of a step [1]',
    apart:
      '$\\sqrt{\\frac{1}{n} \\sum_i \\|z_{i,k} - \\bar x_k\\|^2}$ root mean square distance of the models from the average iterate',
  },
  claim: 'apart <= eta*G/delta*(B/(1 - rho) - 1)',
  scale: 'eta*G',

  source: ['assran2019', 'kempe2003, for push-sum'],
  provenance: {
    derived:
      'In the norm sqrt(sum_i w_i |z_i - mean(x)|^2), every round is nonexpansive and B consecutive rounds contract by rho. A gradient step adds at most eta G sqrt(n/delta), of which the fraction rho^floor(j/B) remains after j >= 1 rounds. These fractions sum to B/(1 - rho) - 1, and removing the weights costs 1/sqrt(delta).',
  },

  proofIdea:
    'Sharing out makes each new model a mean of old ones, so it never raises ' +
    '$\\frac1n\\sum_i w_i\\|z_i - \\bar x\\|^2$. A step adds at most $\\eta G/\\sqrt{\\delta}$ to its square root, ' +
    'of which $j$ rounds leave $\\rho^{\\lfloor j/B\\rfloor}$. These fractions add up to $B/(1 - \\rho) - 1$. ' +
    'Dropping the weights costs another $\\sqrt{\\delta}$.',

  tightness: { ratio: 1, on: slowestRingMode() },
  mutants: {
    'eta*G*rho/delta': 'counts only the error of the last iteration',
    'eta*G*(B/(1 - rho) - 1)': 'assumes that the push-sum weights stay 1',
  },
  without: {
    'division by the weights': {
      variant: { divides: false },
      counterexample: unbalancedGraph(),
      reason: 'on an unbalanced graph, the uncorrected iterates are biased',
    },
  },

  notes:
    'The nodes update x+ = P (x - eta g) and the push-sum weights w+ = P w, from w = 1, and use z = x/w as ' +
    'their models. Each round has its own column-stochastic matrix P, so the average of x follows the average ' +
    'gradient. This is the consensus lemma behind decentralized/sgp-nonconvex, with our constants.',
  tier: 'core',
});

/** Four nodes with constant gradients. */
function constantGradients(slopes: readonly number[], network: ReturnType<typeof circulant>) {
  return gradientPush({ ...network, n: 4, g: tabulate(12, (i) => [slopes[i % 4], 0]), eta: 1 });
}

/** An undirected ring, with gradients along its slowest eigenvector. */
function slowestRingMode() {
  return constantGradients([1, 0, -1, 0], circulant(1, [0, 3, 0]));
}

/** A complete graph on which the first node receives the largest weights. */
function unbalancedGraph() {
  return constantGradients([1, 1, 1, 1], {
    ...circulant(1, [0, 0, 0]),
    strengths: tabulate(4, (i) => tabulate(4, () => (i === 0 ? 1 : 0.2))),
  });
}
