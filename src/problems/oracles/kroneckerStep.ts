/**
 * The oracle for the step of K-FAC.
 *
 * `kinds` gives the units of the arguments, for rescaling (see ../problemPart.ts).
 */

import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { defineProvidedOracle } from '../oracleDefinition.js';

type KroneckerStep = (A: Field, x: readonly Scalar[], g: readonly Scalar[], damping: Scalar, out: Scalar[]) => void;

/**
 * out = the K-FAC approximation to the solution of (S tensor C + damping I) d = g for each layer. S and C are the
 * second moments of the gradients at the layer's outputs and of its inputs.
 */
export const kroneckerStep = defineProvidedOracle<KroneckerStep>({
  title: 'layers with Kronecker factors of their curvature',
  kinds: ['point', 'gradient', 'F/X^2', 'displacement'],
});
