/** The oracle for the optimal value, which methods such as Polyak's step size use. */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import { defineOracleValue } from '../oracleDefinition.ts';

/** The minimum f*. `everywhere` is one implementation for all back ends; see ../oracleDefinition.ts. */
export const minimum = defineOracleValue<Scalar>({
  title: 'known minimum',
  everywhere: ({ minimum }) => minimum,
});
