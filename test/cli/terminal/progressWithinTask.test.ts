/** Tests that the progress of a single long check is shown as a percentage. */
import { afterEach, expect, it, vi } from 'vitest';
import { showProgress } from '../../../src/cli/terminal/progress.ts';
import { writingTo } from '../../../src/cli/terminal/streams.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

it.each([
  ['a log file', false, '[0/1] limits (42%)\n'],
  ['a terminal', true, '42%  20 s  limits'],
])('shows the finished part in %s, also after a note', (_, isTTY, text) => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const written: string[] = [];
  const log = { isTTY, write: (part: string) => written.push(part) };
  writingTo({ stdout: log, stderr: log }, () => {
    const progress = showProgress(1, false);
    clock.mockReturnValue(20_000);
    progress.during('limits', 0.425);
    progress.note('a result');
    progress.stop();
  });
  expect(written.findLast((part) => part.includes('limits'))).toContain(text);
});
