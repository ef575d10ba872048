/**
 * The oracle for the cubic-regularized Newton step.
 *
 * `kinds` gives the units of the arguments, for rescaling (see ../problemPart.ts).
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

type CubicStep = (A: Field, x: readonly Scalar[], g: readonly Scalar[], M: Scalar, out: Scalar[]) => void;

/** out = argmin_d <g, d> + <d, H(x) d> / 2 + M ||d||^3 / 6, the step of the cubic-regularized Newton method. */
export const cubicStep = defineProvidedOracle<CubicStep>({
  title: 'cubic-regularized step',
  kinds: ['point', 'gradient', 'F/X^3', 'displacement'],
});
