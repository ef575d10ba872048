/**
 * The oracle for the smallest eigenvalue of the Hessian.
 *
 * `kinds` gives the units of the argument and the result, for rescaling (see ../problemPart.ts).
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/** The smallest eigenvalue of the Hessian at x. */
export const leastCurvature = defineProvidedOracle<(A: Field, x: readonly Scalar[]) => Scalar>({
  title: 'known smallest curvature',
  kinds: ['point', 'F/X^2'],
});
