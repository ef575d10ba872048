import { on, theorem } from 'boundlab';
import { neighbouringDatasetRuns } from 'boundlab/math';
import { smoothOut } from 'boundlab/methods';
import { linearLosses } from 'boundlab/scenarios';
import { gapDemo } from './gapDemo.js';
import { GAP, SEPARATION } from './symbols.js';

const method = smoothOut({ eta: 'eta', a: 'a' });
const runs = neighbouringDatasetRuns(method);

export default theorem({
  title: 'Generalization of SmoothOut, smooth convex',
  summary:
    'On $L$-smooth convex $G$-Lipschitz losses with $\\eta \\le 2/L$, the expected generalization gap is at ' +
    'most $\\frac{2G^2\\eta T}{n}$',
  setting: 'Let SmoothOut run with $\\eta \\le 2/L$ on $n$ examples with $L$-smooth, $G$-Lipschitz convex losses.',
  notes:
    'The bound is that of SGD, and its extension is ours. It holds for each fixed sequence of perturbations, ' +
    'which is how it is tested.',
  source: ['hardt2016, for the argument', 'wen2018, for the method'],
  tier: 'core',
  survey: {
    method: 'smoothout',
    setting: 'generalization',
    order: 'ηT/n',
    baseline: 'SGD’s bound',
    claim: 'gap',
    note: 'convex losses',
  },

  assumes: ['finite-sum', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experiment: runs,
  where: ['0 < eta <= 2/L', 'a >= 0'],
  symbols: { gap: GAP, separation: SEPARATION, a: 'largest perturbation of a coordinate [X]' },
  claims: {
    gap: {
      claim: 'E[gap] <= 2*G^2*eta*T/n',
      samplingBound: '-G^2*eta*T <= gap <= ∞',
      standing:
        'derived: The argument of stability/lpf-sgd-convex does not depend on the distribution of the perturbations.',
      tightness: { 0.49: signs() },
      mutants: { '2*G^2*eta*T/n^2': 'an extra factor 1/n', '2*G^2*eta/n': 'omits the factor T' },
    },
    distance: {
      claim: 'E[separation] <= 2*G*eta*T/n',
      samplingBound: '0 <= separation <= ∞',
      summary: 'the expected distance of two runs with the same perturbations',
      standing: 'derived: The argument for the first claim bounds this distance, and then multiplies it by G.',
      attainedAt: signs(),
      mutants: { 'G*eta*T/n': 'half the bound' },
    },
  },
  proofIdea:
    'Both runs use the same perturbations, so a common example does not increase their distance. The replaced ' +
    'example has probability $1/n$, and adds at most $2\\eta G$.',

  testRanges: { T: '1..3', a: '[0, 2]' },
  demo: gapDemo(method, { eta: 0.2, a: 0.2, T: 200 }),
});

/** The losses w and -w. */
function signs() {
  return on(linearLosses({ examples: [[1], [-1]], L: 1, start: [0] }), runs({ sample: [0, 0, 0], by: 1, test: 0 }), {
    eta: 1,
    a: 1,
    T: 3,
  });
}
