/** The log-sum-exp objective, a smooth approximation of a maximum of linear functions. */

import { clear } from '../../../numerics/kernels.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { countColumns } from '../expectLength.ts';
import type { Objective } from '../problem.ts';

/**
 * Builds `f(x) = t*log(mean_i exp(<a_i, x>/t))`. If the rows sum to 0, it has the minimum 0 at 0. Its smoothness
 * constant is `max_ij |a_i - a_j|^2/(4*t)`, and its Lipschitz constant is `max_i |a_i|`.
 *
 * @param rows - The n vectors `a_i`, each of length d, in F/X.
 * @param temperature - The number t > 0, in F.
 * @throws {@link DefinitionError} if there is no row, or the rows differ in length.
 * @example
 * logSumExpObjective([[1], [-1]], 0.5).dim; // 1
 * @see Nesterov (2005), "Smooth minimization of non-smooth functions".
 */
export function logSumExpObjective(rows: readonly (readonly number[])[], temperature: number): Objective {
  const dim = countColumns('logSumExp, rows', rows);
  const n = rows.length;
  return {
    dim,
    float64(kernels) {
      const storedRows = rows.map((row) => kernels.copyIn(row));
      const exponents = new Float64Array(n);
      /** Computes all exponents, and returns the largest. */
      const fill = (x: Float64Array): number => {
        let largest = Number.NEGATIVE_INFINITY;
        for (let i = 0; i < n; i++) {
          exponents[i] = kernels.dot(storedRows[i], x) / temperature;
          if (exponents[i] > largest) largest = exponents[i];
        }
        return largest;
      };
      return {
        value(x) {
          const largest = fill(x);
          let total = 0;
          if (largest < 1) {
            // Near the minimizer the mean of exp - 1 keeps the digits that a mean of exp would lose.
            for (let i = 0; i < n; i++) total += Math.expm1(exponents[i]);
            return temperature * Math.log1p(total / n);
          }
          for (let i = 0; i < n; i++) total += Math.exp(exponents[i] - largest);
          return temperature * (largest + Math.log(total / n));
        },
        gradient(x, out) {
          const largest = fill(x);
          let total = 0;
          clear(out);
          for (let i = 0; i < n; i++) {
            const weight = Math.exp(exponents[i] - largest);
            total += weight;
            kernels.addScaled(out, weight, storedRows[i]);
          }
          kernels.scale(out, 1 / total);
        },
      };
    },
    inArithmetic(A) {
      const exact = rows.map((row) => row.map(A.of));
      const t = A.of(temperature);
      const sum = (values: readonly Scalar[]): Scalar => values.reduce((total, value) => A.add(total, value), A.of(0));
      const exponentials = (x: readonly Scalar[]): Scalar[] =>
        exact.map((row) => A.exp(A.div(sum(row.map((a, j) => A.mul(a, x[j]))), t)));
      return {
        value: (x) => A.mul(t, A.log(A.div(sum(exponentials(x)), A.of(n)))),
        gradient(x, out) {
          const weights = exponentials(x);
          const total = sum(weights);
          for (let j = 0; j < dim; j++)
            out[j] = A.div(sum(weights.map((weight, i) => A.mul(weight, exact[i][j]))), total);
        },
      };
    },
  };
}
