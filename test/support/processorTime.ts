/**
 * Records the processor time of each test, for the summary of `.ci/run`. The first test of a file also gets the time of
 * the file's imports. All threads of the worker count, but not the programs that a test starts.
 */
import { afterEach } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    processorSeconds?: number;
  }
}

let before = process.cpuUsage();

afterEach(({ task }) => {
  const { user, system } = process.cpuUsage(before);
  task.meta.processorSeconds = (user + system) / 1e6;
  before = process.cpuUsage();
});
