import type { Scalar } from '../../numerics/spaces/space.js';
import { reading } from '../oracleDefinition.js';

/** Mixing matrix of the network. */
export const weights = reading<readonly (readonly Scalar[])[]>({
  title: 'network',
  everywhere: ({ weights }) => weights,
});
