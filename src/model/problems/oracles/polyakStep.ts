/**
 * The oracle for Polyak's step size.
 *
 * `worstCase` is its symbolic implementation for performance estimation, and `everywhere` serves the other back ends;
 * see ../oracleDefinition.ts.
 */

import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle } from '../oracleDefinition.ts';

/** Returns factor * (f(x) - f*) / ||g||^2 for a (sub)gradient g at x, or 0 if g is 0. */
export const polyakStep = defineOracle<(x: Vector, g: Vector, factor: Scalar) => Scalar>({
  title: 'known minimum',
  everywhere({ objective: f, minimum, space: { scalar, dot } }) {
    if (!f || minimum === undefined) return undefined;
    return (x, g, factor) => {
      const square = dot(g, g);
      if (scalar.compare(square, scalar.of(0)) === 0) return square;
      return scalar.div(scalar.mul(factor, scalar.sub(f.value(x), minimum)), square);
    };
  },
  worstCase: ({ polyakStep }) => polyakStep,
});
