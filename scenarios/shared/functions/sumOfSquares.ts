/** Sums of squares of linear forms, and their Hessians. */

import { perField } from '../../../src/model/problems/functions/buildingBlock.ts';
import { dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import { square } from '../../../src/model/problems/functions/links.ts';
import { ridges } from '../../../src/model/problems/functions/ridges.ts';
import type { Objective, Problem } from '../../../src/model/problems/problem.ts';

type Rows = readonly (readonly number[])[];

/** Builds `f(x) = weight/2*sum_i <a_i, x>^2` for the `rows` `a_i`. */
export function sumOfSquares(rows: Rows, weight: number): Objective {
  return ridges(
    square,
    rows,
    rows.map(() => 0),
    rows.map(() => weight),
  );
}

/** Builds the Hessian-vector product of {@link sumOfSquares}. */
export function sumOfSquaresHessian(rows: Rows, weight: number): NonNullable<Problem['hessian']> {
  const exactly = perField((A) => rows.map((row) => row.map(A.of)));
  return (A, v, out) => {
    const exact = exactly(A);
    const along = exact.map((row) => dot(A, row, v));
    for (let j = 0; j < rows[0].length; j++)
      out[j] = A.mul(
        A.of(weight),
        exact.reduce((sum, row, i) => A.add(sum, A.mul(along[i], row[j])), A.of(0)),
      );
  };
}
