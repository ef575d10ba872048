import { on, theorem } from 'boundlab/define';
import { nesterovWithMomentum } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

const parabola = (beta: number, T: number) => on(quadratic({ spectrum: [1], start: [1] }), { eta: 0.1, beta, T });

export default theorem({
  title: 'Nesterov’s method under the PL inequality: linear rate without acceleration',
  summary:
    'With $\\eta \\le 1/L$ and a constant momentum $\\beta$, the gap shrinks in each iteration by the larger of ' +
    '$1/(1 + \\eta\\mu(1 - \\eta L))$ and $\\beta^2(1 + \\eta L)$',

  assumes: ['pl(mu)', 'smooth(L)', 'minimizer'],
  method: nesterovWithMomentum,
  where: ['0 < eta <= 1/L', '0 <= beta <= 1/sqrt(1 + eta*L)'],
  claim: 'gap <= max(1/(1 + eta*mu*(1 - eta*L)), beta^2*(1 + eta*L))^k*Delta',

  provenance: {
    derived:
      'Let v = x - x- and g = ∇f(y). Add f(y) <= f(x) + beta <g, v> + L beta^2 |v|^2/2, the descent lemma at y, and the expansion of |v+|^2/(2 eta) with v+ = beta v - eta g. The inner products cancel, and -eta (1 - eta L) |g|^2/2 remains. Since |g|^2 >= 2 mu (f(y) - f*) >= 2 mu gap+, this gives (1 + eta mu (1 - eta L)) gap+ + |v+|^2/(2 eta) <= gap + beta^2 (1 + eta L) |v|^2/(2 eta). So the left side contracts by the larger of the two factors.',
  },

  proofIdea:
    'The Lyapunov function is a multiple of the gap plus the kinetic energy $\\|x_k - x_{k-1}\\|^2/(2\\eta)$. The ' +
    'extrapolation can raise the loss, but by no more than the energy that the gradient takes from the momentum. ' +
    'The gradient step then removes a share of the gap, by the PL inequality.',

  mutants: {
    '(1 - sqrt(eta*mu))^k*Delta': {
      counterexample: parabola(0, 10),
      reason: 'claims the accelerated rate for any momentum',
    },
    'Delta/(1 + 3*eta*mu)^k': { counterexample: parabola(0, 10), reason: 'claims three times the decrease' },
  },
  examples: parabola(0.5, 40),

  notes:
    'The bound is ours. Its best factor is about 1 - 1/(4 kappa), so it shows no gain over gradient descent, unlike ' +
    'the factor 1 - 1/sqrt(kappa) under strong convexity.',
  tier: 'core',
});
