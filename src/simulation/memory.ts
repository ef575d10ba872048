import { InstanceError } from '../common/errors.js';

/** Memory that the rows of a simulation may take. */
const BYTES = 1e9;
/** Of a row with its measures: what a run of gradient descent with two of them takes for each step. */
const PER_ROW = 250;

/** @throws InstanceError with an estimate, where the rows of so many runs of so many steps would not fit into memory */
export function expectRoom(where: string, runs: number, steps: number): void {
  const bytes = PER_ROW * runs * (steps + 1);
  if (!(bytes > BYTES)) return;
  throw new InstanceError({
    where,
    problem: `${runs} ${runs === 1 ? 'run' : 'runs'} of ${steps} steps would take about ${Number((bytes / 1e9).toPrecision(2))} GB of memory, more than the limit of ${BYTES / 1e9} GB`,
    advice: 'Use fewer steps or runs.',
  });
}
