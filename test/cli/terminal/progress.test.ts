/** Tests the lines of progress in a log file, on a simulated clock. */
import { afterEach, expect, it, vi } from 'vitest';
import { showProgress } from '../../../src/cli/terminal/progress.ts';
import { writingTo } from '../../../src/cli/terminal/streams.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

it.each([
  ['each tenth of many short tasks', 1, [1, 10]],
  ['each minute of many long tasks', 20, [1, 4, 7, 10, 13]],
])('prints a line for %s', (_, secondsPerTask, counts) => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const lines: string[] = [];
  const log = { write: (line: string) => lines.push(line) };
  writingTo({ stdout: log, stderr: log }, () => {
    const progress = showProgress(100, false);
    for (let task = 1; task <= 15; task++) {
      clock.mockReturnValue(1000 * secondsPerTask * task);
      progress.done('checked');
    }
  });
  expect(lines).toEqual(counts.map((count) => `[${count}/100] checked\n`));
});
