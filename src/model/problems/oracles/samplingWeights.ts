/**
 * The oracle for the weights of importance sampling.
 *
 * The `kinds` 'fixed' say that the argument and the result do not change when the problem is rescaled.
 */

import type { Field } from '../../../numerics/spaces/space.ts';
import { defineProvidedOracle } from '../oracleDefinition.ts';

/** The integer weight of component i for importance sampling, proportional to its smoothness constant. */
export const samplingWeight = defineProvidedOracle<(A: Field, i: number) => number>({
  title: 'known curvatures of its components',
  kinds: ['fixed', 'fixed'],
});
