import { method, on, theorem } from 'boundlab';
import { neighbouringDatasetRuns } from 'boundlab/math';
import { linearLosses } from 'boundlab/scenarios';
import { STABILITY } from './symbols.js';

// The experiment uses one example for both gradients of an iteration.
const sam = method({
  title: 'Unnormalized SAM with weight decay',
  steps: ['y = x + rho*(g(x) + mu*x)', 'x+ = x - eta*(g(y) + mu*y)'],
})({ eta: 'eta' });
const runs = neighbouringDatasetRuns(sam).but({ weightDecay: 'mu' });

export default theorem({
  title: 'Uniform stability of unnormalized SAM, strongly convex',
  summary:
    'On strongly convex, smooth, $G$-Lipschitz losses with a small step size, unnormalized SAM is uniformly stable with ' +
    '$\\epsilon \\le \\frac{2G^2}{nq}(1 - (1 - \\eta q)^T)$, where $q = \\frac{(1 + \\mu\\rho)\\mu L}{\\mu + L}$',
  source: 'tan2025, Theorem 5',

  setting:
    'Let unnormalized SAM run on $\\mu$-strongly convex, $L$-smooth losses, on two samples that differ in one ' +
    'example. Let the losses be $G$-Lipschitz on a ball that contains the iterates and the ascent points.',
  assumes: ['finite-sum', 'convex@each', 'smooth(K)@each', 'lipschitz(B)@each'],
  experiment: runs,
  where: [
    'mu > 0',
    'L = K + mu',
    '0 < rho < 4*mu^2/(L*K^2)',
    '0 < eta <= 2/(mu + L) - (mu + L)/(2*mu*L*(1 + mu/(rho*L^2)))',
    'R = B/mu + 2*rho*B',
    'G = B + mu*R',
    'q = (1 + mu*rho)*mu*L/(mu + L)',
  ],
  symbols: {
    rho: '$\\rho$ step size of the ascent step [X^2/F]',
    R: 'radius of a ball that contains the iterates and the ascent points [X]',
    L: 'smoothness constant of the losses with weight decay [F/X^2]',
    G: 'Lipschitz constant of these losses on the ball [F/X]',
    q: 'contraction of a step, divided by the step size [F/X^2]',
    stability: STABILITY,
  },
  claims: {
    uniform: {
      claim: 'E[stability] <= 2*G^2*(1 - (1 - eta*q)^T)/(n*q)',
      samplingBound: '0 <= stability <= ∞',
      standing: 'tan2025, Theorem 5',
      tightness: { 0.26: opposedLosses() },
      mutants: {
        'G^2*(1 - (1 - eta*q)^T)/(2*n*q)': 'divides the stability constant by 4',
        '2*eta*G^2/n': 'counts only the last draw of the replaced example',
      },
    },
  },

  proofIdea:
    'A step on a common example contracts the distance of the runs by $1 - \\eta q$. The replaced example has ' +
    'probability $1/n$, and adds at most $2\\eta G$. Sum the geometric series, and multiply by $G$.',
  testRanges: { T: '1..3', mu: '[0.01*K, 10*K]' },

  notes:
    'No strongly convex loss is Lipschitz on the whole space, so we read G as the constant on a ball that contains all ' +
    'iterates and ascent points. The losses are f_i(x) + mu/2 |x|^2 with convex, K-smooth, B-Lipschitz f_i. The step ' +
    'size satisfies eta mu (1 + mu rho) <= 1, so a run from 0 stays within the radius B/mu without a projection, and ' +
    'its ascent points within R. The limit on rho only says that the limit on eta is positive. G grows with rho, so ' +
    'in this reading the bound is smallest as rho tends to 0, which is SGD.',
  tier: 'core',
});

/** All examples have f_i(x) = x. The replacement, which is also the test example, has f_i(x) = -x. */
function opposedLosses() {
  const losses = linearLosses({ examples: [[1], [-1]], L: 8, start: [0] });
  return on(losses, runs({ sample: [0, 0, 0], by: 1, test: 1 }), { mu: 1, rho: 0.001, eta: 0.15, T: 6 });
}
