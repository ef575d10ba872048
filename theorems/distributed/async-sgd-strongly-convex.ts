import { on, theorem } from 'boundlab/define';
import { varyingDelaySgd } from 'boundlab/methods';
import { noNoise, quadratic, rademacher } from 'boundlab/scenarios';
import { DELAY_CODE, delayIndex, LONGEST_DELAYS } from './shared/orders.ts';

export default theorem({
  title: 'Asynchronous SGD with a maximum delay, strongly convex',
  summary:
    'With periodic delays up to $\\tau$ and $\\eta \\le \\frac{1}{L(2\\tau + 1)}$, the expected squared distance to ' +
    'the minimizer is at most $e^{-\\eta\\mu k/2} D^2 + \\frac{2\\eta\\sigma^2}{\\mu}$',

  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: varyingDelaySgd({ m: delayIndex('k') }),
  where: ['tau ∈ ℕ_0', '0 <= o < 1', '0 < eta <= 1/(L*(2*tau + 1))'],
  symbols: { tau: '$\\tau$ longest delay in iterations', o: DELAY_CODE },
  claims: {
    rate: {
      claim: 'E[|x - x*|^2] <= exp(-eta*mu*k/2)*D^2 + 2*eta*sigma2/mu',
      provenance: { published: 'feyzmahdavian2023, Theorem 14', versionRead: 'JMLR 24' },
      mutants: {
        'exp(-eta*mu*k/2)*D^2 + 0.9*eta*sigma2/mu': {
          counterexample: parabola(0.01, 1, { tau: 0, T: 1 }),
          reason: 'has 0.9 in place of 2 in the noise floor',
        },
        'exp(-mu*k/(2*L))*D^2 + 2*eta*sigma2/mu': {
          counterexample: delayed(),
          reason: 'claims the rate of the step size 1/L, whatever the delay is',
        },
      },
    },
  },

  source: 'feyzmahdavian2023, Theorem 14',

  proofIdea:
    'Strong convexity contracts the squared distance to the minimizer, up to the noise and an error that depends on ' +
    'the last $\\tau$ steps. Sum with geometric weights, which vary only by a constant factor over $\\tau$ ' +
    'iterations. A step size of order $1/(L\\tau)$ then absorbs the errors.',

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
  return on(quadratic({ spectrum: [1], start: [start] }), noise, { o: LONGEST_DELAYS, eta: '1/(L*(2*tau + 1))' }, at);
}

/** A delay of 8 iterations and exact gradients. */
function delayed() {
  return parabola(1, 0, { tau: 8, T: 40 });
}
