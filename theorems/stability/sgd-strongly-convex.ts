import { on, theorem } from 'boundlab';
import { neighbouringDatasetRuns } from 'boundlab/math';
import { sgdWithWeightDecay } from 'boundlab/methods';
import { hilltops, linearLosses } from 'boundlab/scenarios';
import { GAP, SEPARATION, STABILITY } from './symbols.js';

const method = sgdWithWeightDecay({ lambda: 'mu' });
const sgd = neighbouringDatasetRuns(method);

export default theorem({
  title: 'Uniform stability of SGD, strongly convex',
  summary:
    'With $\\mu$-strongly convex smooth losses and $\\eta \\le 1/(L + \\mu)$, SGD on $n$ examples is uniformly ' +
    'stable with $\\epsilon \\le \\frac{2G^2}{\\mu n}$, for any number of iterations',
  setting:
    'Let SGD with weight decay $\\mu$ take $T$ steps of at most $1/(L + \\mu)$ on $L$-smooth convex losses with ' +
    'gradient norms at most $G$, on two samples that differ in one example.',
  notes:
    'The training losses are f_i(x) + mu/2 |x|^2 with convex G-Lipschitz f_i, and stability is measured in ' +
    'f_i. The source has the same bound for projected SGD, because a strongly convex loss is Lipschitz only ' +
    'on a bounded set.',
  source: 'hardt2016, Theorem 3.9',
  tier: 'core',

  assumes: ['finite-sum', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experiment: sgd,
  where: ['mu > 0', '0 < eta <= 1/(L + mu)'],
  symbols: {
    stability: STABILITY,
    gap: GAP,
    separation: SEPARATION,
  },
  claims: {
    uniform: {
      claim: 'E[stability] <= 2*G^2/(mu*n)',
      samplingBound: '0 <= stability <= ∞',
      standing: 'derived: The losses f_i are G-Lipschitz, so multiply the second claim by G.',
      tightness: { 0.99: signs(2, 10, 3) },
    },
    finite: {
      claim: 'E[separation] <= 2*G/(mu*n)*(1 - (1 - eta*mu)^T)',
      samplingBound: '0 <= separation <= ∞',
      summary: 'the expected distance of the two runs after T iterations',
      standing:
        'derived: A step on a common example contracts the distance by 1 - eta mu. With probability 1/n the examples differ, which adds at most 2 eta G. Unroll the recursion.',
      attainedAt: [signs(3, 0.1, 3), signs(2, 10, 3)],
      mutants: {
        'G/(mu*n)*(1 - (1 - eta*mu)^T)': 'half the bound',
        '2*G/(mu*n^2)*(1 - (1 - eta*mu)^T)': 'an extra factor 1/n',
      },
    },
    gap: {
      claim: 'E[gap] <= 2*G^2/(mu*n)',
      samplingBound: '-G^2/mu <= gap <= ∞',
      summary: 'the expected generalization gap',
      standing:
        'derived: Uniform stability bounds the expected generalization gap: see stability/replace-one-identity.',
      tightness: { 0.49: signs(2, 10, 3) },
      mutants: { 'G^2/(2*mu*n)': 'a quarter of the bound' },
    },
  },
  proofIdea:
    'A step on the same loss leaves at most $1 - \\eta\\mu$ of the distance of the runs. The replaced example adds ' +
    '$2\\eta G/n$ on average. That is a geometric series.',

  testRanges: { T: '1..3', mu: '[0.01*L, 10*L]' },
  without: {
    convex: {
      counterexample: on(
        hilltops({ linearTerms: [0, 0.5, -0.5], start: 0 }),
        sgd({ sample: [1, 0, 0], by: 2, test: 1 }),
        {
          eta: '1/(L + mu)',
          mu: '0.01*L',
          T: 6,
        },
      ),
      reason: 'near a local maximum, a common example also drives the runs apart',
    },
  },
});

/** Linear losses: all n examples have the loss w, and the replacement has the loss -w. */
function signs(n: number, q: number, T: number) {
  return on(
    linearLosses({ examples: [[1], [-1]], L: 1, start: [0] }),
    sgd({ sample: Array(n).fill(0), by: 1, test: 0 }),
    {
      eta: '1/(L + mu)',
      mu: `${q}*L`,
      T,
    },
  );
}
