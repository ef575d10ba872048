import { on, theorem } from 'boundlab/define';
import { pow, tabulate } from 'boundlab/math';
import { gradientDescent } from 'boundlab/methods';
import { gaussianDip, huber, isotropicQuadratic, quadratic } from 'boundlab/scenarios';
import { end, silver } from './shared/silverSteps.ts';

export default theorem({
  title: 'Silver step sizes, smooth convex: O(1/k^1.27) rate',
  summary:
    'After $k = 2^m - 1$ silver steps, gradient descent on a smooth convex function satisfies $f(x_k) - f^* = O(L ' +
    'D^2/k^{\\log_2(1 + \\sqrt{2})})$',

  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent({ eta: `${silver}/L` }),
  where: { end, S: '(1 + sqrt(2))^log2(k + 1)' },
  symbols: { S: 'one plus the sum of the step sizes, in units of 1/L', end: 'k + 1 is a power of 2' },
  claims: {
    published: {
      summary: 'the rate O(1/k^1.27), without momentum',
      claim: 'gap <= L*D^2 / (1 + sqrt(4*S^2 - 3)) when end',
      provenance: { published: 'altschuler2023, Theorem 1.1' },
      mutants: {
        'L*D^2 / (2*k^2)': 'claims the accelerated rate O(1/k^2)',
        'L*D^2 / (1 + sqrt(4*(1 + sqrt(2))^2*S^2 - 3))': 'claims the bound of iteration 2k + 1',
        'when k == 4': {
          counterexample: scalarQuadratic(4),
          reason: 'claims the bound in the middle of a pattern, right after a large step',
        },
      },
      without: {
        convex: {
          counterexample: on(gaussianDip({ start: 6 }), { T: 31 }),
          reason: 'far from the minimizer the gradient almost vanishes, so the method stalls',
        },
        smooth: {
          counterexample: on(scalarQuadratic(31), { L: 0.5 }),
          reason: 'the curvature is twice the assumed L, so the large steps overshoot',
        },
        'the silver step sizes': {
          method: gradientDescent({ eta: `1.3*${silver}/L` }),
          counterexample: scalarQuadratic(31),
          reason: 'step sizes that are 30% larger overshoot',
        },
      },
    },
    exact: {
      summary: 'the tight bound',
      claim: 'gap <= L*D^2 / (4*S - 2) when end',
      provenance: { published: 'grimmer2024composing' },
      // The Huber function whose linear part contains all iterates, and ends at 1/(2 S - 1).
      tightness: {
        ratio: 1,
        on: [1, 3, 7, 15].map((T) =>
          on(huber({ L: 1, kink: 1 / (2 * pow(1 + Math.SQRT2, Math.log2(T + 1)) - 1), start: 1 }), { T }),
        ),
      },
      mutants: { 'L*D^2 / (4*S)': 'omits the term -2 from the denominator' },
    },
    stoppedEarly: {
      summary: 'one step after the end of a pattern, the tight bound does not decrease with k',
      claim: 'gap <= (3 - 2*sqrt(2))/2*L*D^2 when k == 2 or k == 4 or k == 8',
      provenance: { conjectured: true },
      tightness: { ratio: 1, on: [2, 4, 8].map(scalarQuadratic) },
      mutants: {
        'L*D^2/(4*k + 2)': 'claims the tight bound of the constant step size 1/L',
        'L*D^2/(2*k) when k >= 1': 'claims the classical O(1/k) bound at every iteration',
      },
    },
    quadratic: {
      summary: 'on a quadratic, this happens after patterns of every length',
      assumes: ['isotropic(L)'],
      claim: 'dist = (sqrt(2) - 1)*D when k >= 2 and k == 2^nu2(k)',
      provenance: { conjectured: true },
      mutants: {
        'D/k': {
          reason: 'claims that the distance tends to 0',
          counterexample: isotropic(),
        },
      },
    },
  },

  source: [
    'altschuler2023, Theorem 1.1',
    'grimmer2024composing, for the tight bound',
    'kornowski2024, for early stopping',
  ],

  proofIdea:
    'Short steps are slow on flat functions and long ones overshoot on steep ones, but no function is bad for both. ' +
    'A pattern is two copies of the shorter one around one long step. Its proof glues their proofs together, and ' +
    'gains $1 + \\sqrt{2}$ where the steps double.',

  examples: [...tabulate(5, (m) => scalarQuadratic(pow(2, m + 1))), isotropic()],
  testRanges: { T: '1..32' },

  notes:
    'Step t = 1, 2, ... has the size (1 + (1 + sqrt(2))^(nu2(t) - 1))/L, where nu2(t) is the exponent of 2 in t: ' +
    'sqrt(2), 2, sqrt(2), 2 + sqrt(2), ... There is no anytime guarantee: on a quadratic, a complete pattern multiplies ' +
    'the distance by (sqrt(2) - 1)^m, and the next step by (1 + sqrt(2))^(m - 1).',
  tier: 'core',
});

function scalarQuadratic(T: number) {
  return on(quadratic({ spectrum: [1], start: [1] }), { T });
}

function isotropic() {
  return on(isotropicQuadratic({ curvature: 1, start: [1] }), { T: 8 });
}
