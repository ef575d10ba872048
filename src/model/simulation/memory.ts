/** Rejects simulations that would run out of memory. docs/reference/limits.md lists the limits. */

import { InstanceError } from '../../common/errors.ts';
import { formatCount, formatNumber, plural } from '../../common/layout.ts';
import { ARENA_BYTES } from '../../numerics/arena.ts';

/** The heap of Node.js has at least 2 GB on a machine with 8 GB. */
const MAX_BYTES = 1.5e9;

/** The growth of the process, as measured for gradient descent and SGD with two measures. */
export const BYTES_PER_ROW = {
  /** The measures of one iteration. */
  measured: 375,
  /** A point of a curve in one run, with its cost. */
  sample: 1450,
  /** The step sizes of an iteration that is not recorded. */
  skipped: 30,
} as const;

function expectBytes(where: string, subject: () => string, bytes: number, limit: number, advice: string): void {
  if (!(bytes > limit)) return;
  const gigabytes = (count: number): string => `${formatNumber(count / 1e9, 2)} GB`;
  const problem = `${subject()} would take about ${gigabytes(bytes)} of memory, more than the limit of ${gigabytes(limit)}`;
  throw new InstanceError({ where, problem, advice });
}

/** @throws InstanceError with an estimate if the rows of the runs would not fit into memory. */
export function expectMemory(where: string, runs: number, rows: number, bytesPerRow: number, unit = 'step'): void {
  const subject = (): string => `${plural(runs, 'run')} of ${plural(rows, unit)}`;
  const advice = unit === 'step' ? 'Use fewer steps or runs.' : 'Use fewer runs.';
  expectBytes(where, subject, bytesPerRow * runs * rows, MAX_BYTES, advice);
}

/** @throws InstanceError if a method's tables, such as the gradients of SAGA, would not fit into the arena. */
export function expectTables(vectors: number, dim: number): void {
  const subject = (): string => `its tables of ${formatCount(vectors)} vectors of length ${formatCount(dim)}`;
  const advice = 'Use fewer rows, workers or features, or a method without a table, such as SVRG.';
  expectBytes('method', subject, 8 * vectors * dim, ARENA_BYTES, advice);
}
