import type { Scalar } from '../../../numerics/spaces/space.js';
import type { Objective } from '../problem.js';

/**
 * Builds `f(x) = max_i (<a_i, x> - b_i)` for the `rows` `a_i` and the `offsets` `b_i`. The subgradient is the first active row,
 * and the Lipschitz constant is `max_i |a_i|`. It has the minimum 0 at 0 if no offset is negative and the rows with the offset 0
 * have 0 in their convex hull.
 */
export function maxOfAffine(
  rows: readonly (readonly number[])[],
  offsets: readonly number[] = rows.map(() => 0),
): Objective {
  const dim = rows[0].length;
  return {
    dim,
    float64(kernels) {
      const storedRows = rows.map((row) => kernels.copyIn(row));
      let largest = 0;
      const active = (x: Float64Array): number => {
        let at = 0;
        largest = Number.NEGATIVE_INFINITY;
        for (let i = 0; i < storedRows.length; i++) {
          const value = kernels.dot(storedRows[i], x) - offsets[i];
          if (value > largest) {
            largest = value;
            at = i;
          }
        }
        return at;
      };
      return {
        value(x) {
          active(x);
          return largest;
        },
        gradient: (x, out) => out.set(storedRows[active(x)]),
      };
    },
    over(A) {
      const exact = rows.map((row) => row.map(A.of));
      const values = (x: readonly Scalar[]): Scalar[] =>
        exact.map((row, i) => row.reduce((sum, a, j) => A.add(sum, A.mul(a, x[j])), A.of(-offsets[i])));
      const active = (all: readonly Scalar[]): number =>
        all.reduce((best, value, i) => (A.compare(value, all[best]) > 0 ? i : best), 0);
      return {
        value(x) {
          const all = values(x);
          return all[active(all)];
        },
        gradient(x, out) {
          exact[active(values(x))].forEach((a, j) => {
            out[j] = a;
          });
        },
      };
    },
  };
}
