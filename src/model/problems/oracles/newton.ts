/** The oracle for Newton directions. */

import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle, implementationOf } from '../oracleDefinition.ts';
import { part } from '../problemPart.ts';
import { shiftedNewtonDirection } from './hessianMatrix.ts';

/** out = H(x)^-1 g, in any arithmetic. */
export const newton = part<(A: Field, x: readonly Scalar[], g: readonly Scalar[], out: Scalar[]) => void>([
  'point',
  'gradient',
  'displacement',
]);

/** out = H(x)^-1 g, the Newton direction. */
export const newtonDirection = defineOracle<(x: Vector, g: Vector, out: Vector) => void>({
  title: 'Hessian solve',
  coordinates(view) {
    const { A, items, part, problem } = view;
    const solve = part(newton);
    if (solve) return (x, g, out) => solve(A, items(x), items(g), items(out));
    if (problem?.hessians !== 'objective') return undefined;
    const solveShifted = implementationOf(shiftedNewtonDirection, 'coordinates', view);
    return solveShifted && ((x, g, out) => solveShifted(x, g, A.of(0), out));
  },
});
