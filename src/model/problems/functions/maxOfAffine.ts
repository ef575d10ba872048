/** Convex piecewise linear objectives. */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import { countColumns, expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';

/**
 * Builds `f(x) = max_i (<a_i, x> - b_i)`. The subgradient is the first active row, and the Lipschitz constant is
 * `max_i |a_i|`. It has the minimum 0 at 0 if no offset is negative and the rows with the offset 0 have 0 in their
 * convex hull.
 *
 * @param rows - The n vectors `a_i`, each of length d, in F/X.
 * @param offsets - The n numbers `b_i`, in F. Default: zeros.
 * @throws {@link DefinitionError} if there is no row, or the lengths do not agree.
 * @example
 * maxOfAffineObjective([[1], [-2]]).dim; // 1
 */
export function maxOfAffineObjective(
  rows: readonly (readonly number[])[],
  offsets: readonly number[] = rows.map(() => 0),
): Objective {
  const dim = countColumns('maxOfAffine, rows', rows);
  expectLength('maxOfAffine, offsets', offsets, rows.length);
  return {
    dim,
    float64(kernels) {
      const storedRows = rows.map((row) => kernels.copyIn(row));
      let largest = 0;
      /** Returns the first row that attains the maximum, and stores the maximum in `largest`. */
      const findActiveRow = (x: Float64Array): number => {
        let activeRow = 0;
        largest = Number.NEGATIVE_INFINITY;
        for (let i = 0; i < storedRows.length; i++) {
          const value = kernels.dot(storedRows[i], x) - offsets[i];
          if (value > largest) {
            largest = value;
            activeRow = i;
          }
        }
        return activeRow;
      };
      return {
        value(x) {
          findActiveRow(x);
          return largest;
        },
        gradient: (x, out) => out.set(storedRows[findActiveRow(x)]),
      };
    },
    // The same function in any arithmetic A, such as high precision. `A.of` converts a number to it.
    inArithmetic(A) {
      const scalarRows = rows.map((row) => row.map(A.of));
      const affineValue = (i: number, x: readonly Scalar[]): Scalar =>
        scalarRows[i].reduce((sum, a, j) => A.add(sum, A.mul(a, x[j])), A.of(-offsets[i]));
      const values = (x: readonly Scalar[]): Scalar[] => scalarRows.map((_, i) => affineValue(i, x));
      const findActiveRow = (rowValues: readonly Scalar[]): number =>
        rowValues.reduce((best, value, i) => (A.compare(value, rowValues[best]) > 0 ? i : best), 0);
      return {
        value(x) {
          const rowValues = values(x);
          return rowValues[findActiveRow(rowValues)];
        },
        gradient(x, out) {
          const activeRow = findActiveRow(values(x));
          scalarRows[activeRow].forEach((a, j) => {
            out[j] = a;
          });
        },
      };
    },
  };
}
