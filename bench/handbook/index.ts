/** Measures the processor time of checking the handbook. */

import { inProcess } from '../shared/inProcess.ts';
import { table } from '../shared/table.ts';
import type { Job, Measured } from './timed.ts';

/** The handbook is timed at its real size and at six times that size. */
const COPIES = [1, 6];
/** The number of slowest theorems that are listed. */
const SLOWEST_SHOWN = 10;

/** Returns a table of the times of the default check. */
export const handbookBench = (): Promise<string> =>
  inProcess<Measured>('handbook/timed.ts', (run) => {
    const measured = COPIES.map((copies): Measured => {
      const job: Job = { copies };
      return run(JSON.stringify(job));
    });
    const rows = measured.map(({ seconds, total, unexpected, megabytes }, i) => {
      const theorems = COPIES[i] * Object.keys(seconds).length;
      const numbers = [total.toFixed(1), (total / theorems).toFixed(3), megabytes.toFixed(0), unexpected.length];
      return [theorems, ...numbers].map(String);
    });
    const slowest = Object.entries(measured.at(-1)!.seconds)
      .sort(([, a], [, b]) => b - a)
      .slice(0, SLOWEST_SHOWN)
      .map(([id, seconds]) => [id, seconds.toFixed(2)]);
    return [
      'Processor time of one thread; theorems are copied to try a handbook of six times the size',
      table(['theorems', 'CPU s', 'CPU s a theorem', 'peak MB', 'not as expected'], rows),
      table(['slowest theorems', 'CPU s'], slowest),
    ].join('\n\n');
  });
