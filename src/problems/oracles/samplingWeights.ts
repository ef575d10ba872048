import type { Field } from '../../numerics/spaces/space.js';
import { brought } from '../oracleDefinition.js';

/** A whole number of lots for the i-th component, in proportion to its curvature: so often it is in the urn. */
export const lots = brought<(A: Field, i: number) => number>({
  title: 'known curvatures of its components',
  kinds: ['fixed', 'fixed'],
});
