import { scenario } from 'boundlab/define';
import { positive, quadraticForm, record } from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { matrixOrder } from '../shared/matrixOrder.ts';

/**
 * Nesterov's worst strongly convex function, truncated to d dimensions: `f(x) = <y, ((L - mu)/4*T + mu*I)*y>/2` with
 * `y_i = x_i - q^i`, `L = kappa*mu` and `q = (sqrt(kappa) - 1)/(sqrt(kappa) + 1)`. T is tridiagonal with (-1, 2, -1),
 * except for `T_dd = 2 - q`. The initial point is 0.
 *
 * @experimental
 * @see Nesterov (2018), "Lectures on convex optimization", Section 2.1.4.
 */
export const nesterovWorstStronglyConvex = scenario({
  title: "Nesterov's worst strongly convex function",
  formula:
    'f(x) = mu*(kappa - 1)/8*(y_1^2 + sum_{i<d} (y_i - y_{i+1})^2 + (1 - q)*y_d^2) + mu/2*|y|^2, ' +
    'y_i = x_i - q^i, q = (sqrt(kappa) - 1)/(sqrt(kappa) + 1)',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'quadratic', 'nesterov-worst-strongly-convex(L, mu)'],
  instance: record({ d: matrixOrder(2, 12), mu: positive(0.1, 10), kappa: positive(2, 100) }),

  build({ d, mu, kappa }) {
    const L = kappa * mu;
    const q = (Math.sqrt(kappa) - 1) / (Math.sqrt(kappa) + 1);
    const minimizer = Array.from({ length: d }, (_, i) => pow(q, i + 1));
    const tied = (i: number, j: number): number =>
      i === j ? (i === d - 1 ? 2 - q : 2) : Math.abs(i - j) === 1 ? -1 : 0;
    const matrix = minimizer.map((_, i) => minimizer.map((_, j) => ((L - mu) / 4) * tied(i, j) + (i === j ? mu : 0)));
    return {
      dim: d,
      start: minimizer.map(() => 0),
      minimizer,
      minimum: 0,
      objective: quadraticForm(matrix, minimizer),
      constants: { mu, L },
    };
  },
});
