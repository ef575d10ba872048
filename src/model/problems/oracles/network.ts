/** The oracle for the mixing matrix of a decentralized method. */

import type { Scalar } from '../../../numerics/spaces/space.js';
import { defineOracleValue } from '../oracleDefinition.js';

/** The mixing matrix W. `everywhere` is one implementation for all back ends; see ../oracleDefinition.ts. */
export const weights = defineOracleValue<readonly (readonly Scalar[])[]>({
  title: 'network',
  everywhere: ({ weights }) => weights,
});
