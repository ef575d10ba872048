/**
 * Keeps `npm test` short, by failing a test that computes too much. The counted work is the same on every machine. It
 * includes neither parsing, nor the SDP solver, nor the built program.
 */
import { beforeEach } from 'vitest';
import { WORK_PER_SECOND, workDone } from '../../src/common/work.js';
import { byRun } from './nightly.js';

const MAX_WORK = byRun({ regular: WORK_PER_SECOND, nightly: Infinity });

beforeEach(() => {
  const before = workDone();
  return () => {
    const work = workDone() - before;
    if (work <= MAX_WORK) return;
    const ratio = (work / MAX_WORK).toFixed(1);
    throw new Error(
      `This test does ${ratio} times the work of a short test. Reduce it, or move it to a .slow.ts file.`,
    );
  };
});
