/**
 * The oracle for proximal steps on one component of a finite sum.
 *
 * `kinds` gives the units of the arguments, for rescaling. `worstCase` is the symbolic implementation for performance
 * estimation. See ../oracleDefinition.ts.
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/** out = argmin_y f_i(y) + ||y - x||^2 / (2 step) for the i-th component; `out` may alias `x`. */
export const componentProx = defineProvidedOracle<
  (A: Field, i: number, x: readonly Scalar[], step: Scalar, out: Scalar[]) => void
>({
  title: 'exact proximal step of its components',
  kinds: ['fixed', 'point', 'X^2/F', 'point'],
  worstCase: ({ components, argmin, space }) =>
    components &&
    ((index, x, by, out) => argmin({ terms: [{ name: 'f', index, by }], center: x, pull: space.scalar.of(1) }, out)),
});
