import { on, theorem } from 'boundlab';
import { stochasticGradientDescent } from 'boundlab/methods';
import { gaussian, isotropicQuadratic } from 'boundlab/scenarios';

export default theorem({
  title: 'River valley model: loss across the valley',
  summary:
    'Across a quadratic valley, the expected gap of SGD with slowly decaying small step sizes is about ' +
    '$\\eta_k\\sigma^2/4$ after a transient',
  notes:
    'f describes the directions across the valley. The step size is c/h for K steps, and then its inverse grows ' +
    'linearly, as in the source. The noise term depends on neither the curvature nor the earlier step sizes.',
  source: 'wen2024',

  assumes: ['isotropic(h)', 'minimizer', 'additive-noise(sigma2)'],
  method: stochasticGradientDescent({ eta: 'c/(h*(1 + e*c*max(0, k - K)))' }),
  parameters: { c: '(0, 1]', e: '[0, 1)', K: '0..inf' },
  testRanges: { e: '[0, 0.9]', K: '0..20' },
  where: { eta: 'eta0 = c/h, eta+ = eta/(1 + e*h*eta*(k >= K))', r: 'r0 = 1, r+ = (1 - eta*h)^2*r' },
  symbols: {
    c: 'first step size times curvature',
    K: 'number of iterations before the cooldown',
    e: 'increase of 1/(eta h) per iteration of the cooldown',
    eta: 'step size [X^2/F]',
    r: 'decay factor of the initial gap: the product of (1 - eta_j h)^2 over j < k',
  },
  claims: {
    above: {
      claim: 'E[gap] <= r*Delta + eta*sigma2/(2*(2 - c - e))',
      standing: 'conjectured',
      attainedAt: walls(0.5, 0, 0, 40),
      tightness: { 0.95: walls(0.05, 0.3, 60, 600) },
      mutants: {
        'r*Delta + eta*sigma2/(2*(2 - c))': {
          counterexample: walls(0.1, 0.9, 20, 100),
          reason: 'ignores that the noise term lags behind a decreasing step size',
        },
      },
    },
    below: {
      claim: 'E[gap] >= r*Delta + (1 - r)*eta*sigma2/4',
      standing: 'conjectured',
      tightness: { 0.97: walls(0.05, 0, 0, 40) },
      mutants: {
        'r*Delta + (1 - r)*c*sigma2/(4*h)': {
          counterexample: walls(0.5, 0.5, 5, 40),
          reason: 'claims that the noise floor of the initial step size persists during the cooldown',
        },
      },
    },
  },
  proofIdea:
    'With $a = \\eta h$, a step turns the mean squared distance $U$ that noise has made, in units of ' +
    '$\\sigma^2/h^2$, into $(1 - a)^2U + a^2$. That takes the bound $a/(2 - c - e)$ to at most $1 - ea$ times ' +
    'itself. The rate decreases no faster, so the bound is kept.',
});

function walls(c: number, e: number, K: number, T: number) {
  return on(isotropicQuadratic({ curvature: 1, start: [0] }), gaussian({ sigma2: 1 }), { c, e, K, T });
}
