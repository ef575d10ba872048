import { scenario } from 'boundlab/define';
import { positive, record, shifted } from 'boundlab/functions';
import { sumOfSquares, sumOfSquaresHessian } from '../shared/functions/sumOfSquares.ts';
import { matrixOrder } from '../shared/matrixOrder.ts';

/**
 * Nesterov's worst smooth convex function: `f(x) = L/8*(y_1^2 + sum_i (y_i - y_{i+1})^2 + y_d^2)`, where `y = x - c`
 * and `c_i = unit*(d + 1 - i)`. From the initial point 0, each gradient reveals one more coordinate. The minimum is 0
 * at c.
 *
 * @experimental
 * @see Nesterov (2018), "Lectures on convex optimization".
 */
export const nesterovWorst = scenario({
  title: "Nesterov's worst smooth function",
  formula: 'f(x) = L/8*(y_1^2 + sum_{i<d} (y_i - y_{i+1})^2 + y_d^2), y_i = x_i - unit*(d + 1 - i)',
  satisfies: ['convex', 'smooth(L)', 'minimizer', 'quadratic', 'nesterov-worst(L)'],
  instance: record({ d: matrixOrder(1, 24), L: positive(0.1, 10), unit: positive(0.01, 2) }),

  build({ d, L, unit }) {
    const differences = Array.from({ length: d + 1 }, (_, i) =>
      Array.from({ length: d }, (_, j) => (j === i ? 1 : j === i - 1 ? -1 : 0)),
    );
    const minimizer = Array.from({ length: d }, (_, i) => unit * (d - i));
    return {
      dim: d,
      start: minimizer.map(() => 0),
      minimizer,
      minimum: 0,
      objective: shifted(sumOfSquares(differences, L / 4), minimizer),
      hessian: sumOfSquaresHessian(differences, L / 4),
      constants: { L },
    };
  },
});
