import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { brought } from '../oracleDefinition.js';

type KroneckerStep = (A: Field, x: readonly Scalar[], g: readonly Scalar[], damping: Scalar, out: Scalar[]) => void;

/**
 * out = the solution of (S tensor C + damping I) d = g for each layer of a network, nearly: S and C are the second moments of
 * the slopes at its outputs and of its inputs, and the damping is split between the two.
 */
export const kroneckerStep = brought<KroneckerStep>({
  title: 'layers with Kronecker factors of their curvature',
  kinds: ['point', 'gradient', 'F/X^2', 'displacement'],
});
