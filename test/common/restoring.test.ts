/** Tests that an interrupt, which runs no `finally` block, leaves no state behind. */
import { setTimeout } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { withoutStackTrace } from '../../src/common/errors.ts';
import { abortingAfter, countWork, withBudget, withExtraBudget, workLeft } from '../../src/common/work.ts';
import { Arena } from '../../src/numerics/arena.ts';

function hang(): never {
  for (;;);
}

/** A time limit of `vm` ends a script in the same way as the stop button of a notebook. */
async function interrupt(cell: () => unknown): Promise<void> {
  expect(() => runInNewContext('cell()', { cell }, { timeout: 100 })).toThrow('timed out');
  await setTimeout(5);
}

it('ends the limits on work', async () => {
  await interrupt(() => withBudget(10, () => withExtraBudget(10, () => abortingAfter(10, hang))));
  expect(workLeft()).toBe(Infinity);
  expect(() => countWork(1000)).not.toThrow();
});

it('frees the vectors of a run, and restores the stack traces', async () => {
  const arena = new Arena(1 << 20, 1 << 19);
  const first = arena.during(() => arena.allocate(1));
  const { stackTraceLimit } = Error;
  await interrupt(() => arena.during(() => arena.allocate(100) && withoutStackTrace(hang)));
  expect(arena.allocate(1)).toBe(first);
  expect(Error.stackTraceLimit).toBe(stackTraceLimit);
});
