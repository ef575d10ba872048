/** Rejects simulations that would run out of memory. */

import { InstanceError } from '../../common/errors.js';

/** The memory that the rows of a simulation may take. */
const MAX_BYTES = 1e9;
/** As measured for gradient descent with two measures. */
const BYTES_PER_ROW = 250;

/** @throws InstanceError with an estimate if the rows of the runs would not fit into memory. */
export function expectMemory(where: string, runs: number, steps: number): void {
  const bytes = BYTES_PER_ROW * runs * (steps + 1);
  if (!(bytes > MAX_BYTES)) return;
  throw new InstanceError({
    where,
    problem: `${runs} ${runs === 1 ? 'run' : 'runs'} of ${steps} steps would take about ${Number((bytes / 1e9).toPrecision(2))} GB of memory, more than the limit of ${MAX_BYTES / 1e9} GB`,
    advice: 'Use fewer steps or runs.',
  });
}
