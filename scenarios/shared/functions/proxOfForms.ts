/** The proximal operators of the quadratic components of a finite sum. */

import type { Objective, Problem } from '../../../src/model/problems/problem.ts';
import { matrices } from '../../../src/numerics/spaces/matrices.ts';

/**
 * Builds the proximal steps of quadratic components with a matrix H and a center b, by solving
 * `(H + 1/step)*y = H*b + x/step`.
 */
export function proxOfForms(components: readonly Objective[]): NonNullable<Problem['componentProx']> {
  return (A, i, x, step, out) => {
    const { add, apply, identity, of, scale, solve } = matrices(A);
    const { matrix, center } = components[i].form!;
    const H = of(matrix);
    const weight = A.div(A.of(1), step);
    const right = apply(H, center.map(A.of)).map((pull, j) => A.add(pull, A.mul(weight, x[j])));
    solve(add(H, scale(weight, identity(right.length))), right).forEach((y, j) => (out[j] = y));
  };
}
