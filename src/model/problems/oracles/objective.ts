/** The oracles for the value and the gradient of the objective. */

import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle } from '../oracleDefinition.ts';

/** f(x) */
export const value = defineOracle<(x: Vector) => Scalar>({
  title: 'objective',
  everywhere: ({ objective: f }) => f && ((x) => f.value(x)),
});

/** out = a gradient, or a subgradient where f has none. */
export const gradient = defineOracle<(x: Vector, out: Vector) => void>({
  title: 'objective',
  everywhere: ({ objective: f }) => f && ((x, out) => f.gradient(x, out)),
});
