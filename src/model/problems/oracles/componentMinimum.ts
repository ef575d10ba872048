/**
 * The oracle for the minima of the components of a finite sum.
 *
 * `kinds` gives the units of the argument and the result, for rescaling (see ../problemPart.ts).
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/** The minimum of component i, which need not be attained at x*. */
export const componentMinimum = defineProvidedOracle<(A: Field, i: number) => Scalar>({
  title: 'known minima of its components',
  kinds: ['fixed', 'F'],
});
