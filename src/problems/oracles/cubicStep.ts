import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { brought } from '../oracleDefinition.js';

type CubicStep = (A: Field, x: readonly Scalar[], g: readonly Scalar[], M: Scalar, out: Scalar[]) => void;

/** out = the step d with the least <g, d> + <d, H(x) d> / 2 + M ||d||^3 / 6: Newton's, shorter where H may change. */
export const cubicStep = brought<CubicStep>({
  title: 'cubic-regularized step',
  kinds: ['point', 'gradient', 'F/X^3', 'displacement'],
});
