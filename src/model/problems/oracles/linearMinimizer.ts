/** The linear minimization oracle of the Frank-Wolfe method. A problem with a bounded feasible set may provide it. */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/** Writes a minimizer of <g, s> over the feasible points s into `out`, computed in the arithmetic `A`. */
export const linearMinimizer = defineProvidedOracle<(A: Field, g: readonly Scalar[], out: Scalar[]) => void>({
  title: 'linear minimization over its set',
  // The units of g and of the result, for tests that rescale the problem.
  kinds: ['gradient', 'point'],
  // In performance estimation, the result is a new feasible point at which -g is normal to the set.
  worstCase: ({ constrained, opposing: pointWithNormal }) => (constrained ? pointWithNormal : undefined),
});
