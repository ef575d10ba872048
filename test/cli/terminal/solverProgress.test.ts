/** Tests the progress messages for a slow SDP, with a fake clock. */

import { describe, expect, it } from 'vitest';
import { solverProgress } from '../../../src/cli/terminal/solverProgress.ts';
import { type OutputStream, writingTo } from '../../../src/cli/terminal/streams.ts';

const progress = (iteration: number) => ({ message: '', solver: { order: 51, constraints: 833, iteration } });

/** Simulates solver iterations of the given duration, and returns the output on stderr. */
function messages(iterations: number, seconds: number, { quiet = false, isTTY = false } = {}): string[] {
  const lines: string[] = [];
  const stderr: OutputStream = { isTTY, write: (text) => lines.push(text) };
  let now = 0;
  writingTo({ stdout: stderr, stderr }, () => {
    const { onProgress, stop } = solverProgress(quiet, () => now);
    onProgress(progress(0));
    for (let i = 0; i < iterations; i++) {
      now += 1000 * seconds;
      onProgress(progress(i + 1));
    }
    stop();
  });
  return lines;
}

describe('the progress of a slow SDP', () => {
  it('estimates the time after a few iterations, and then reports the iteration', () => {
    expect(messages(60, 0.5)).toEqual([
      'Solving an SDP of order 51 with 833 constraints: about 10 to 100 s\n',
      'Solving an SDP of order 51 with 833 constraints: iteration 24 after 12 s\n',
      'Solving an SDP of order 51 with 833 constraints: iteration 45 after 23 s\n',
    ]);
  });

  it('updates one line on a terminal, and clears it at the end', () => {
    const lines = messages(10, 2, { isTTY: true });
    expect(lines.length).toBe(10);
    expect(lines.every((line) => line.startsWith('\r\u001b[K') && !line.endsWith('\n'))).toBe(true);
    expect(lines.at(-1)).toBe('\r\u001b[K');
  });

  it('prints nothing for a fast SDP, or with --quiet', () => {
    expect(messages(100, 0.02)).toEqual([]);
    expect(messages(100, 1, { quiet: true })).toEqual([]);
  });
});
