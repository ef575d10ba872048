/** The size of a dense matrix in an instance. */

import { count, type InstanceGenerator } from 'boundlab/functions';

/** Generates the number of rows of a dense square matrix, such as the mixing matrix of a network. */
export function matrixOrder(min: number, max: number): InstanceGenerator<number> {
  return count(min, max, 1024);
}
