import { on, theorem } from 'boundlab/define';
import { minibatchDelaySgd } from 'boundlab/methods';
import { noNoise, quadratic, rademacher } from 'boundlab/scenarios';
import { DELAY_CODE, LONGEST_DELAYS } from './shared/orders.ts';

export default theorem({
  title: 'Asynchronous SGD with a delay for each gradient, non-convex',
  summary:
    'If a step sums $M$ gradients with periodic delays up to $\\tau$, and $LM\\eta + 2(LM\\tau\\eta)^2 \\le 1$, the ' +
    'expected mean squared gradient is at most $\\frac{2\\Delta}{M\\eta k} + \\eta L\\sigma^2(1 + ' +
    '2LM\\tau\\eta)$',

  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: minibatchDelaySgd,
  where: ['M ∈ ℕ', 'tau ∈ ℕ_0', '0 <= o < 1', '0 < eta <= 2/(L*M*(1 + sqrt(1 + 8*tau^2)))'],
  symbols: {
    M: 'number of gradients in a step',
    tau: '$\\tau$ longest delay in iterations',
    o: DELAY_CODE,
  },
  claims: {
    rate: {
      claim: 'E[meanGradSquared] <= 2*Delta/(M*eta*k) + eta*L*sigma2*(1 + 2*L*M*tau*eta) when k >= 1',
      provenance: { published: 'lian2015, Theorem 1', versionRead: 'NeurIPS 2015' },
      tightness: { ratio: 1, on: parabola(1, 0, { tau: 0, M: 2, T: 1 }) },
      mutants: {
        '2*Delta/(M*eta*k) + eta*L*sigma2*(1 + 2*L*M*tau*eta)/M': {
          counterexample: parabola(0.01, 1, { tau: 0, M: 2, T: 4 }),
          reason: 'divides the noise term by M, although a step sums the gradients',
        },
      },
    },
  },

  source: 'lian2015, Theorem 1',

  proofIdea:
    'By smoothness, a delayed gradient differs from the current gradient by at most $L\\|x_k - x_{k-j}\\|$ for some ' +
    '$j \\le \\tau$. The noise in these $j$ steps contributes the term in $\\eta^2\\tau$. In the sum over the ' +
    'iterations, and under the step size condition, the negative terms of the descent lemma absorb the contribution ' +
    'of the exact gradients.',

  without: {
    eta: {
      counterexample: on(parabola(1, 0, { tau: 3, M: 1, T: 60 }), { eta: '1/L' }),
      reason: 'the step size 1/L diverges with the delay 3',
    },
  },
  examples: parabola(1, 0, { tau: 3, M: 2, T: 40 }),
  testRanges: { T: '1..6', tau: '0..3', M: '1..2' },

  notes:
    'Each gradient has its own delay. The variables z hold the last tau + 1 iterates. The source allows any ' +
    'delays up to tau; here they are chosen before the run, and repeat after 11 gradients. The source also ' +
    'allows varying step sizes. The limit on eta solves the condition of the summary, and the best step size ' +
    'gives O(1/sqrt(M T) + tau/T).',
  tier: 'core',
});

/** x^2/2 with the noise ±B, the longest delays and the largest admissible step size. */
function parabola(start: number, B: number, at: { tau: number; M: number; T: number }) {
  const noise = B > 0 ? rademacher({ B }) : noNoise({ sigma2: 0 });
  return on(
    quadratic({ spectrum: [1], start: [start] }),
    noise,
    { o: LONGEST_DELAYS, eta: '2/(L*M*(1 + sqrt(1 + 8*tau^2)))' },
    at,
  );
}
