import { on, theorem } from 'boundlab';
import { inexactGradientDescent } from 'boundlab/methods';
import { quadratic, relativeError } from 'boundlab/scenarios';

/** Curvatures 1/10 and 1, started along one of them, with every gradient shortened or lengthened as far as it goes. */
const flat = (eps: number, eta = balanced(eps), T = 5) =>
  on(quadratic({ spectrum: [0.1, 1], start: [1, 0] }), relativeError({ eps, kind: 'short' }), { eta, T });
const steep = (eps: number, eta = balanced(eps), T = 5) =>
  on(quadratic({ spectrum: [0.1, 1], start: [0, 1] }), relativeError({ eps, kind: 'long' }), { eta, T });
/** The step that is as bad for both. */
const balanced = (eps: number) => 2 / (1 + eps + 0.1 * (1 - eps));

export default theorem({
  title: 'Gradient descent with relative gradient errors',
  summary:
    'With a relative error $\\varepsilon < 1$, the gap has the linear rate of exact gradient descent with the ' +
    'constants $(1 - \\varepsilon)\\mu$ and $(1 + \\varepsilon)L$',
  notes:
    'An error of relative size eps acts as if the curvatures lay between me and Le. At eta = 2/(Le + me) the factor is ' +
    '((Le - me)/(Le + me))^2, as with exact line search. The distance need not contract like that: errors turn the step.',
  source: ['deklerk2020, Theorem 5.3', 'gannot2021'],

  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'relative-error(eps)'],
  method: inexactGradientDescent,
  parameters: { Le: '(1 + eps)*L', me: '(1 - eps)*mu', eta: '(0, 2/Le]' },
  testRanges: { T: '1..20' },
  symbols: {
    r: 'contraction of a step, between the curvatures felt',
    Le: '$L_\\epsilon$ largest curvature felt',
    me: '$\\mu_\\epsilon$ smallest curvature felt',
  },
  when: 'eps < 1',
  where: { r: 'max(abs(1 - eta*me), abs(1 - eta*Le))' },
  claim: 'gap <= r^(2*k) * Delta',
  proofIdea:
    'The error can lengthen or shorten the gradient by the fraction $\\epsilon$, which acts like a curvature that ' +
    'much larger or smaller. The proof adds its bound to the interpolation inequalities of one step.',
  proof: {
    assuming: ['mu < L', 'eps > 0'],
    cases: [
      {
        when: 'eta <= 2/(Le + me)',
        invariant: 'gap <= (1 - eta*me)^(2*k)*Delta',
        step: {
          invariant: '(1 - eta*me)^2',
          'interpolation(x+, x)': '1 - eta*me',
          'interpolation(x, x*)': 'eta*me*(1 - eta*me)',
          'interpolation(x+, x*)': 'eta*me',
          'relative-error': 'eta*(1 - eta*me)/(2*eps)',
        },
      },
      {
        invariant: 'gap <= (eta*Le - 1)^(2*k)*Delta',
        step: {
          invariant: '(eta*Le - 1)^2',
          'interpolation(x+, x)': 'eta*Le - 1',
          'interpolation(x, x*)': '(eta*Le - 1)*(2 - eta*Le)',
          'interpolation(x+, x*)': '2 - eta*Le',
          'relative-error': 'eta*(eta*Le - 1)/(2*eps)',
        },
      },
    ],
  },

  attainedAt: [0.1, 0.6].flatMap((eps) => [flat(eps), steep(eps), flat(eps, 0.5)]),
  mutants: {
    'max(abs(1 - eta*mu), abs(1 - eta*L))^(2*k) * Delta': 'the error ignored',
    'r^(4*k) * Delta': 'the factor squared once more',
    '((Le - me)/(Le + me))^(2*k) * Delta': 'the factor of the best step claimed for all',
    'dist <= r^k * D': {
      counterexample: on(
        quadratic({ spectrum: [0.1, 1], start: [1, 1] }),
        relativeError({ eps: 0.5, kind: 'rotated' }),
        {
          eta: balanced(0.5),
          T: 1,
        },
      ),
      reason: 'the distance claimed to contract by the same factor',
    },
  },
  without: {
    'strongly-convex': {
      counterexample: on(flat(0.3, 0.5), { mu: 0.5 }),
      reason: 'the assumed mu is five times the true one',
    },
    smooth: { counterexample: on(steep(0.3, 1.6), { L: 0.5 }), reason: 'the curvature is twice the assumed L' },
    'relative-error': {
      counterexample: on(flat(0.9, 0.9, 20), { eps: 0.1 }),
      reason: 'nine times the error: hardly any progress',
    },
    eta: { counterexample: steep(0.3, 2 / 1.1), claim: 'Delta', reason: 'the best step of exact gradients diverges' },
  },
});
