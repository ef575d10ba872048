/** The oracle for Newton directions. */

import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle } from '../oracleDefinition.ts';
import { part } from '../problemPart.ts';

/** out = H(x)^-1 g, in any arithmetic. */
export const newton = part<(A: Field, x: readonly Scalar[], g: readonly Scalar[], out: Scalar[]) => void>([
  'point',
  'gradient',
  'displacement',
]);

/** out = H(x)^-1 g, the Newton direction. */
export const newtonDirection = defineOracle<(x: Vector, g: Vector, out: Vector) => void>({
  title: 'Hessian solve',
  coordinates({ A, items, part }) {
    const solve = part(newton);
    return solve && ((x, g, out) => solve(A, items(x), items(g), items(out)));
  },
});
