/** Chooses the number of worker threads from the cores and the memory of the machine. */

import { availableParallelism, freemem, totalmem } from 'node:os';
import { UsageError } from '../terminal/usage.ts';

/** A worker of the survey was measured at up to 0.58 GB. */
const BYTES_PER_WORKER = 0.7e9;

function availableBytes(): number {
  // macOS counts its file cache as used memory, although it gives it up on demand.
  const ofMachine = process.platform === 'darwin' ? totalmem() / 2 : freemem();
  const ofContainer = process.constrainedMemory() || Infinity;
  return Math.min(ofMachine, ofContainer);
}

/**
 * @throws {@link UsageError} if so many threads would not fit into the memory of the machine, even if all were free.
 */
export function expectWorkers(
  workers: number,
  bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity),
): void {
  const most = Math.max(4, Math.floor(bytes / BYTES_PER_WORKER));
  if (workers <= most) return;
  const gigabytes = (count: number): string => `${Math.round(count / 1e9)} GB`;
  throw new UsageError({
    where: '--workers',
    problem: `${workers} threads can take ${gigabytes(workers * BYTES_PER_WORKER)} of memory, and this machine has ${gigabytes(bytes)}`,
    advice: `Use at most ${most}.`,
  });
}

/** Returns one worker for each core, as far as the memory suffices. */
export function defaultWorkers(cores = availableParallelism(), bytes = availableBytes()): number {
  return Math.max(1, Math.min(cores, Math.floor(bytes / BYTES_PER_WORKER)));
}
