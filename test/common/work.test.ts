/** Tests the counter of work and its limits. */

import { describe, expect, it } from 'vitest';
import {
  abortingAfter,
  countWork,
  isOutOfWork,
  mapWithinBudget,
  withBudget,
  withExtraBudget,
  withoutCounting,
  workDone,
  workLeft,
} from '../../src/common/work.ts';

function workOf(compute: () => unknown): number {
  const before = workDone();
  compute();
  return workDone() - before;
}

function forever(): never {
  for (;;) countWork(7);
}

describe('the counter', () => {
  it('adds exactly, also beyond 32 bits', () => {
    const work = withoutCounting(() => workOf(() => [2 ** 28, 2 ** 28, 3, 2 ** 40, 5].forEach(countWork)));
    expect(work).toBe(2 ** 29 + 2 ** 40 + 8);
  });

  it('neither counts nor aborts a computation inside withoutCounting', () => {
    const compute = () => abortingAfter(10, () => withoutCounting(() => countWork(1e12)));
    expect(workOf(compute)).toBe(0);
    expect(compute()).toBeDefined();
  });
});

describe('abortingAfter', () => {
  it('returns the value at the limit, and interrupts just beyond it', () => {
    expect(abortingAfter(10, () => countWork(10))).toEqual({ value: undefined });
    expect(workOf(() => expect(abortingAfter(100, forever)).toBeUndefined())).toBe(105);
    expect(() => countWork(1e6)).not.toThrow();
  });

  it('passes the interruption on to an outer limit that is smaller', () => {
    let hasContinued = false;
    const outer = abortingAfter(10, () => {
      abortingAfter(1000, forever);
      hasContinued = true;
    });
    expect([outer, hasContinued]).toEqual([undefined, false]);
    expect(abortingAfter(1000, () => abortingAfter(10, forever) ?? 'continued')).toEqual({ value: 'continued' });
  });

  it('discards the value of a computation that has caught its interruption, and passes on other errors', () => {
    expect(abortingAfter(10, () => expect(forever).toThrow())).toBeUndefined();
    expect(() => abortingAfter(10, () => JSON.parse('{'))).toThrow(SyntaxError);
  });
});

describe('withBudget', () => {
  function spendAll(): number {
    let steps = 0;
    for (; !isOutOfWork(); steps++) countWork(1);
    return steps;
  }

  it('reports a cut only if something was left out, also inside an inner budget', () => {
    expect(withBudget(5, () => countWork(9)).isCutShort).toBe(false);
    expect(withBudget(5, () => withBudget(50, spendAll).value)).toEqual({ value: 5, isCutShort: true });
    expect(workLeft()).toBe(Number.POSITIVE_INFINITY);
  });

  it('leaves work for every item of a list', () => {
    expect(withBudget(100, () => mapWithinBudget([1, 2, 3, 4], spendAll)).value).toEqual([50, 28, 15, 7]);
  });
});

it('takes an extra budget from none of the enclosing ones', () => {
  withBudget(10, () => {
    withBudget(5, () => {
      withExtraBudget(100, () => {
        countWork(70);
        expect(workLeft()).toBe(30);
      });
      expect(workLeft()).toBe(5);
    });
    expect(workLeft()).toBe(10);
  });
});
