import { on, theorem } from 'boundlab/define';
import { heterogeneousLocalSgd } from 'boundlab/methods';
import { gaussian, noNoise, tiltedCopies } from 'boundlab/scenarios';

const exact = noNoise({ sigma2: 0 });
const noiseless = on(bowls(3), exact, { eta: '0.05/L', H: 2, T: 40 });

export default theorem({
  title: 'Local SGD (FedAvg), heterogeneous non-convex, with short steps',
  summary:
    'With $H$ local steps and $\\eta \\le 1/(6LH)$, the expected mean squared gradient is at most ' +
    '$\\frac{2\\Delta}{\\eta k} + \\frac{\\eta L\\sigma^2}{n} + \\eta^2L^2(4H\\sigma^2 + 9H^2\\zeta^2)$',

  assumes: [
    'finite-sum(n)',
    'smooth(L)@each',
    'dissimilarity(zeta2)',
    'bounded-below',
    'unbiased',
    'bounded-variance(sigma2)',
  ],
  method: heterogeneousLocalSgd,
  where: ['H ∈ ℕ', '0 < eta <= 1/(6*L*H)', 'drift = (eta*L)^2*(4*H*sigma2 + 9*H^2*zeta2)'],
  symbols: {
    zeta2: '$\\zeta^2$ heterogeneity: variance of the local gradients [F^2/X^2]',
    H: 'number of local steps per round',
    drift: 'client drift term [F^2/X^2]',
  },
  claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2/n + drift when k >= 1',

  source: 'yu2019momentum, Theorem 1',
  provenance: { published: 'yu2019momentum, Theorem 1', versionRead: 'ICML 2019; this is its case without momentum' },

  proofIdea:
    'The average iterate takes SGD steps whose bias is at most $L$ times the distance of the workers from it. Within ' +
    'a round, that distance grows by $H$ steps of noise and heterogeneity. Sum the descent lemma over the iterations.',

  mutants: {
    'Delta/(2*eta*k) + eta*L*sigma2/n + drift': { counterexample: noiseless, reason: 'a quarter of the first term' },
    '2*Delta/(eta*k)': {
      counterexample: on(bowls(0), gaussian({ sigma2: 1 }), { eta: '0.05/L', H: 2, T: 40 }),
      reason: 'omits the noise and the drift',
    },
  },
  examples: noiseless,
  testRanges: { T: '1..20', H: '1..8' },

  notes: 'For a proved bound that allows longer steps, see distributed/local-sgd-heterogeneous-nonconvex.',
  tier: 'core',
});

/** Two workers whose parabolas have different minimizers. */
function bowls(start: number) {
  return tiltedCopies({ shape: 'quadratic', curvature: 1, start: [start], linearTerms: [[0.1], [-0.1]] });
}
