/**
 * The oracle that follows the gradient flow for a given time.
 *
 * `kinds` gives the units of the arguments, for rescaling (see ../problemPart.ts).
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/** out = x(t) of dx/dt = -grad f(x) from x(0) = x, exactly; `out` may alias `x`. */
export const flow = defineProvidedOracle<(A: Field, x: readonly Scalar[], t: Scalar, out: Scalar[]) => void>({
  title: 'gradient flow in closed form',
  kinds: ['point', 'X^2/F', 'point'],
});
