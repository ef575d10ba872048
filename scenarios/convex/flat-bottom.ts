import { scenario } from 'boundlab/define';
import {
  filter,
  generic,
  list,
  positive,
  real,
  record,
  type Scalar,
  safelyAbove,
  safelyBelow,
  separable,
} from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { powerFlow, separableFlow } from '../shared/functions/flows.ts';
import { absolutePower } from '../shared/functions/links.ts';

/**
 * `f(x) = weight*sum_i |x_i|^power` for power > 2, with the minimum 0 at 0. In d dimensions, the gradient norm is at
 * least `power*weight*d^(1/power - 1/2)*(f/weight)^(1 - 1/power)`. On the initial sublevel set, the curvature is at
 * most `power*(power - 1)*weight*(f(x0)/weight)^(1 - 2/power)`.
 * @experimental
 */
export const flatBottom = scenario({
  title: 'A valley with a flat bottom',
  formula: 'f(x) = weight*sum_i |x_i|^power',
  satisfies: ['convex', 'sublevel-smooth(L)', 'minimizer', 'kl(theta, g)', 'flowing'],
  instance: filter(
    record({ power: real(2.5, 6), weight: positive(0.1, 10), start: list('d', real(-3, 3)) }, { d: [1, 4] }),
    'a start that is not the minimizer',
    ({ start }) => Math.max(...start.map(Math.abs)) > 1e-2,
  ),

  build({ power, weight, start }) {
    const level = start.reduce((sum, xi) => sum + pow(Math.abs(xi), power), 0);
    const slope = power * weight * pow(start.length, 1 / power - 1 / 2) * pow(level, 1 - 1 / power);
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: separable(
        absolutePower(power),
        start.map(() => weight),
      ),
      flow: separableFlow(start.map(() => powerFlow(weight, power))),
      constants: {
        L: safelyAbove(power * (power - 1) * weight * pow(level, 1 - 2 / power)),
        theta: 1 - 1 / power,
        g: safelyBelow(slope),
      },
    };
  },
});

/**
 * The same valley in one variable, with straight walls beyond |x| = 1. So it is smooth, and gradient descent is as slow
 * on it as its Kurdyka-Lojasiewicz exponent allows.
 * @experimental
 */
export const walledValley = scenario({
  title: 'A valley with a flat bottom and straight walls',
  formula: 'f(x) = weight*(min(|x|, 1)^power + power*max(|x| - 1, 0))',
  satisfies: ['convex', 'smooth(L)', 'minimizer', 'kl(theta, g)'],
  onlyFor: [['kl']],
  instance: record({ power: real(2.1, 8), weight: positive(0.1, 10), start: positive(0.1, 1) }),

  build: ({ power, weight, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: generic(1, (A) => {
      const { value, slope } = absolutePower(power).inArithmetic(A);
      const inside = (x: Scalar): Scalar => (A.compare(A.abs(x), A.of(1)) > 0 ? A.of(A.compare(x, A.of(0))) : x);
      return {
        value: ([x]) => A.mul(A.of(weight), A.add(value(inside(x)), A.mul(slope(inside(x)), A.sub(x, inside(x))))),
        gradient([x], out) {
          out[0] = A.mul(A.of(weight), slope(inside(x)));
        },
      };
    }),
    constants: {
      L: safelyAbove(power * (power - 1) * weight),
      theta: 1 - 1 / power,
      g: safelyBelow(power * weight * pow(start, power - 1)),
    },
  }),
});
