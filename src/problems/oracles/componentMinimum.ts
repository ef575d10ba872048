import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { brought } from '../oracleDefinition.js';

/** The least value of the i-th component, which need not be taken at x*. */
export const componentMinimum = brought<(A: Field, i: number) => Scalar>({
  title: 'known minima of its components',
  kinds: ['fixed', 'F'],
});
