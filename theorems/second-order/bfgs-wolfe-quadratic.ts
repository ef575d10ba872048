import { on, theorem } from 'boundlab';
import { gradientDescent, wolfeBfgs } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

export default theorem({
  title: 'BFGS with Wolfe steps on quadratics: superlinear rate',
  summary:
    'On a strongly convex quadratic in $d$ dimensions, BFGS with a lenient Wolfe search satisfies ' +
    '$f(x_k) - f^* \\le (2(\\kappa^{d/k} - 1))^k \\kappa\\Delta$, so it needs $O(d\\log\\kappa)$ iterations',
  source: 'rodomanov2021new',

  assumes: ['quadratic', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: wolfeBfgs({ c1: '1/4', c2: '1 - 1/(2*kappa)', M: 'L' }),
  when: 'kappa > 1',
  claim: 'gap <= (2*(kappa^(d/k) - 1))^k*kappa*Delta when k >= 1',
  standing: 'derived: docs/explanation/line-searches.md#bfgs-on-quadratics',

  proofIdea:
    'The line search always accepts the unit step. A step that contracts little lowers the determinant of the ' +
    'Hessian estimate by a large factor, and all these factors multiply to at most $\\kappa^d$.',
  mutants: {
    '(kappa^(1/k) - 1)^k*kappa*Delta': {
      counterexample: on(quadratic({ spectrum: [0.05, 0.136, 0.368, 1], start: [3, 1, 1, 1] }), { T: 10 }),
      reason: 'omits the dimension d and the factor 2',
    },
  },
  without: {
    updates: {
      method: gradientDescent({ eta: '1/L' }),
      counterexample: valley(),
      reason: 'without the updates of H, the rate is only linear',
    },
  },
  examples: valley(),
  testRanges: { T: '1..12' },
  notes:
    'The rate for unit steps is attributed to Rodomanov and Nesterov, whose paper we have not seen. The first ' +
    'author’s slides have the exponent 13 d/(6 k) in place of d/k. The derivation therefore uses neither statement.',
  tier: 'core',
});

function valley() {
  return on(quadratic({ spectrum: [1, 0.1], start: [1, 1] }), { T: 20 });
}
