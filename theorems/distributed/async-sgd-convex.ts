import { on, theorem } from 'boundlab/define';
import { varyingDelaySgd } from 'boundlab/methods';
import { noNoise, quadratic, rademacher } from 'boundlab/scenarios';
import { DELAY_CODE, delayIndex, LONGEST_DELAYS } from './shared/orders.ts';

export default theorem({
  title: 'Asynchronous SGD with a maximum delay, smooth convex',
  summary:
    'With periodic delays up to $\\tau$ and $\\eta \\le \\frac{1}{L(\\sqrt{2}\\tau + 1)}$, the expected gap of the ' +
    'averaged iterate is at most $\\frac{D^2}{\\eta(k + 1)} + (1 + \\sqrt{2})\\eta\\sigma^2$',

  assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: varyingDelaySgd({ m: delayIndex('k') }),
  where: ['tau ∈ ℕ_0', '0 <= o < 1', '0 < eta <= 1/(L*(sqrt(2)*tau + 1))'],
  symbols: { tau: '$\\tau$ longest delay in iterations', o: DELAY_CODE },
  claims: {
    rate: {
      claim: 'E[f(mean_{j<=k} x_j) - f*] <= D^2/(eta*(k + 1)) + (1 + sqrt(2))*eta*sigma2',
      provenance: { published: 'feyzmahdavian2023, Theorem 14', versionRead: 'JMLR 24' },
      mutants: {
        'D^2/(eta*(k + 1))': { counterexample: parabola(0.01, 1, { tau: 0, T: 1 }), reason: 'omits the noise term' },
        'L*D^2/(k + 1) + (1 + sqrt(2))*eta*sigma2': {
          counterexample: delayed(),
          reason: 'claims the rate of the step size 1/L, whatever the delay is',
        },
      },
    },
  },

  source: 'feyzmahdavian2023, Theorem 14',

  proofIdea:
    'Expand the squared distance to the minimizer. Convexity at the delayed iterate gives the decrease of SGD, up ' +
    'to an error that depends on the last $\\tau$ steps. In the sum over the iterations each step occurs at most ' +
    '$\\tau$ times, so a step size of order $1/(L\\tau)$ absorbs these errors.',

  without: {
    eta: {
      counterexample: on(parabola(1, 0, { tau: 3, T: 60 }), { eta: '1/L' }),
      reason: 'the step size 1/L diverges with the delay 3',
    },
  },
  examples: delayed(),
  testRanges: { T: '1..8', tau: '0..3' },

  notes:
    'The variables z hold the last tau + 1 iterates. The source allows any delays up to tau; here they are ' +
    'chosen before the run, and repeat after 11 gradients. Its method drops gradients whose delay exceeds a ' +
    'threshold, which is tau here.',
  tier: 'core',
});

/** x^2/2 with the noise ±B, the longest delays and the largest admissible step size. */
function parabola(start: number, B: number, at: { tau: number; T: number }) {
  const noise = B > 0 ? rademacher({ B }) : noNoise({ sigma2: 0 });
  return on(
    quadratic({ spectrum: [1], start: [start] }),
    noise,
    { o: LONGEST_DELAYS, eta: '1/(L*(sqrt(2)*tau + 1))' },
    at,
  );
}

/** A delay of 8 iterations and exact gradients. */
function delayed() {
  return parabola(1, 0, { tau: 8, T: 40 });
}
