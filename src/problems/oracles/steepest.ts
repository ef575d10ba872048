import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { brought } from '../oracleDefinition.js';

/**
 * out = the s in the unit ball of a norm with the least <g, s>, where -<g, s> is the dual norm of g. The norm is the one in
 * which the problem measures steps: minus the polar factor in the spectral norm of matrices, minus signs in the largest entry.
 */
export const steepest = brought<(A: Field, g: readonly Scalar[], out: Scalar[]) => void>({
  title: 'norm in which steps are measured',
  kinds: ['gradient', 'direction'],
});
