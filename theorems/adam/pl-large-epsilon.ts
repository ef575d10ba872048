import { on, theorem } from 'boundlab/define';
import { adam } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

export default theorem({
  title: 'Adam with exact gradients and a large ε, under the PL inequality: linear rate',
  summary:
    'With exact gradients and a step size below a multiple of $\\varepsilon/L$, Adam without bias correction converges at a linear rate',

  assumes: ['pl(mu)', 'smooth(L)', 'minimizer'],
  method: adam({ c1: '1', c2: '1' }),
  where: [
    '0 < beta2 < 1',
    '0 <= beta1 < beta2^(1/4)',
    'eps > 0',
    'r = beta1^2/sqrt(beta2)',
    '0 < alpha < eps*(1 - r)/((1 - beta1)*L)',
    'B = sqrt(2*L*Delta) + eps',
    'q = r/(1 - (1 - beta1)*alpha*L/eps)',
  ],
  symbols: {
    alpha: 'step size [X]',
    eps: '$\\varepsilon$ constant added to the denominator [F/X]',
    r: 'decay of the energy of the momentum',
    B: 'bound on all denominators [F/X]',
    q: 'contraction factor of that energy',
  },
  claim: 'gap <= max(1 - (1 - beta1)*alpha*mu/B, q)^k*Delta',

  provenance: {
    derived:
      'Let a = alpha/(eps + sqrt(v)), b = 1 - beta1 and W = <a, m^2>/(2 b). Squaring beta1 m = m+ - b ∇f(x) gives <∇f(x), a+ m+> = W+ + b <a+, ∇f(x)^2>/2 - beta1^2 <a+, m^2>/(2 b). Insert this into the descent lemma, and use alpha/B <= a+ <= min(alpha/eps, a/sqrt(beta2)) and the PL inequality. With c = 1 - b alpha L/eps, this gives gap+ + c W+ <= (1 - b alpha mu/B) gap + r W. So gap + c W contracts. It starts at Delta, and by induction v <= 2 L Delta, which is the bound B.',
  },

  proofIdea:
    'The Lyapunov function is the gap plus the squared momentum, weighted by the step size of each coordinate. ' +
    'These step sizes are at most $\\alpha/\\varepsilon$, and grow by at most $1/\\sqrt{\\beta_2}$ in an iteration, so ' +
    'the momentum loses energy faster than they add it. The gradients stay below $\\sqrt{2L\\Delta}$, which bounds ' +
    'the step sizes from below.',

  mutants: {
    'max(1 - alpha*mu/B, q)^k*Delta': { counterexample: parabola(0.5, 0.2, 1), reason: 'omits the factor 1 - beta1' },
  },
  without: {
    'a large eps': {
      method: adam({ c1: '1', c2: '1', eps: 'eps/1e8' }),
      counterexample: parabola(0.5, 0.5, 200),
      reason: 'the denominators shrink with the gradients, until the iterates oscillate',
    },
  },
  examples: parabola(0.5, 0.5, 60),
  testRanges: { eps: '[0.01, 10]', beta2: '[0.01, 0.999]' },

  notes:
    'The bound is ours. For beta1 = 0.9 and beta2 = 0.999 it needs alpha < 1.89 eps/L, so it says nothing for the ' +
    'default eps of 1e-8. With a larger step size, Adam can cycle: see adam/quadratic-two-cycle.',
  tier: 'core',
});

function parabola(beta1: number, alpha: number, T: number) {
  return on(quadratic({ spectrum: [1], start: [0.1] }), { alpha, beta1, beta2: 0.5, eps: 1, T });
}
