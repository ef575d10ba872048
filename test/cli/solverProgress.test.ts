import { describe, expect, it } from 'vitest';
import { solverProgress } from '../../src/cli/solverProgress.js';
import { type OutputStream, writingTo } from '../../src/cli/streams.js';

const progress = (iteration: number) => ({ message: '', solver: { order: 51, constraints: 833, iteration } });

/** What is said on stderr during iterations that take so long, in seconds. */
function said(iterations: number, each: number, { quiet = false, isTTY = false } = {}): string[] {
  const lines: string[] = [];
  const stderr: OutputStream = { isTTY, write: (text) => lines.push(text) };
  let now = 0;
  writingTo({ stdout: stderr, stderr }, () => {
    const { onProgress, stop } = solverProgress(quiet, () => now);
    onProgress(progress(0));
    for (let i = 0; i < iterations; i++) {
      now += 1000 * each;
      onProgress(progress(i + 1));
    }
    stop();
  });
  return lines;
}

describe('a worst case that takes long', () => {
  it('says after a few iterations what it will cost, and then how far it is', () => {
    expect(said(60, 0.5)).toEqual([
      'Solving an SDP of order 51 with 833 constraints: about 10 to 100 s\n',
      'Solving an SDP of order 51 with 833 constraints: iteration 24 after 12 s\n',
      'Solving an SDP of order 51 with 833 constraints: iteration 45 after 23 s\n',
    ]);
  });

  it('keeps one line up to date on a terminal, and leaves none', () => {
    const lines = said(10, 2, { isTTY: true });
    expect(lines.length).toBe(10);
    expect(lines.every((line) => line.startsWith('\r\u001b[K') && !line.endsWith('\n'))).toBe(true);
    expect(lines.at(-1)).toBe('\r\u001b[K');
  });

  it('says nothing of short ones, nor where nobody wants to know', () => {
    expect(said(100, 0.02)).toEqual([]);
    expect(said(100, 1, { quiet: true })).toEqual([]);
  });
});
