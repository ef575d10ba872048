/**
 * The oracle for the steepest descent direction in the problem's norm.
 *
 * `kinds` gives the units of the arguments, for rescaling (see ../problemPart.ts).
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/**
 * out = argmin <g, s> over the unit ball of the problem's norm, so that -<g, s> is the dual norm of g. This is the
 * negative polar factor for the spectral norm, and the negative signs for the maximum norm.
 */
export const steepest = defineProvidedOracle<(A: Field, g: readonly Scalar[], out: Scalar[]) => void>({
  title: 'norm in which steps are measured',
  kinds: ['gradient', 'direction'],
});
