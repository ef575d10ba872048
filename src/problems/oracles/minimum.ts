import type { Scalar } from '../../numerics/spaces/space.js';
import { reading } from '../oracleDefinition.js';

/** f* */
export const minimum = reading<Scalar>({
  title: 'known minimum',
  everywhere: ({ minimum }) => minimum,
});
