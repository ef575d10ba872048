/**
 * The linear minimization oracle of the Frank-Wolfe method.
 *
 * `kinds` gives the units of the arguments, for rescaling. `worstCase` is the symbolic implementation for performance
 * estimation. See ../oracleDefinition.ts.
 */

import type { Field, Scalar } from '../../../numerics/spaces/space.js';
import { defineProvidedOracle } from '../oracleDefinition.js';

/** out = a point s of the feasible set with the least <g, s>. */
export const linearMinimizer = defineProvidedOracle<(A: Field, g: readonly Scalar[], out: Scalar[]) => void>({
  title: 'linear minimization over its set',
  kinds: ['gradient', 'point'],
  worstCase: ({ constrained, opposing }) => (constrained ? opposing : undefined),
});
