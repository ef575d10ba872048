import { scenario } from 'boundlab/define';
import { choice, generic, positive, record, type Scalar } from 'boundlab/functions';

/**
 * `f(x) = |x|^gamma` outside [-1, 1], where `x*f'(x) = gamma*f(x)`. It is the extremal function of quasar convexity.
 * Inside, the quartic with the same values and slopes at ±1 exceeds that bound by
 * `(2 - gamma)*(4 - gamma)/2*(x^2 - x^4)`. Its curvature is largest in size at ±1. The exponents have few bits, so that
 * all coefficients are exact.
 * @experimental
 */
export const rootWell = scenario({
  title: 'Well whose walls grow like a root',
  formula: 'f(x) = (2 - gamma/2)*x^2 - (1 - gamma/2)*x^4 for |x| <= 1, and |x|^gamma otherwise',
  satisfies: ['smooth(L)', 'minimizer', 'quasar-convex(gamma)'],
  supplements: 'quasar-convex',
  onlyFor: [['quasar-convex']],
  instance: record({ gamma: choice(0.5, 0.75, 0.25, 0.125, 0.03125), start: positive(0.1, 100) }),

  build: ({ gamma, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: generic(1, (A) => {
      const isOutside = (x: Scalar): boolean => A.compare(A.abs(x), A.of(1)) > 0;
      const root = (x: Scalar): Scalar => A.pow(A.abs(x), A.of(gamma));
      const inside = (x: Scalar, a: number, b: number): Scalar =>
        A.mul(x, A.sub(A.of(a * (2 - gamma / 2)), A.mul(A.of(b * (1 - gamma / 2)), A.mul(x, x))));
      return {
        value: ([x]) => (isOutside(x) ? root(x) : A.mul(x, inside(x, 1, 1))),
        gradient([x], out) {
          out[0] = isOutside(x) ? A.div(A.mul(A.of(gamma), root(x)), x) : inside(x, 2, 4);
        },
      };
    }),
    constants: { L: 8 - 5 * gamma, gamma },
  }),
});
