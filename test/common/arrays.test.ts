import { expect, it } from 'vitest';
import { append, hypotOf, maxOf, minOf } from '../../src/common/arrays.ts';

it('handles arrays that are too long to be arguments', () => {
  const twos = new Array<number>(1_000_000).fill(2);
  expect(hypotOf(twos)).toBeCloseTo(2000, 9);
  const list = [-1, 3];
  append(list, twos);
  expect([list.length, minOf(list), maxOf(list)]).toEqual([1_000_002, -1, 3]);
});

it('agrees with Math on NaN and on empty lists', () => {
  expect([maxOf([1, Number.NaN]), minOf([Number.NaN, 1])]).toEqual([Number.NaN, Number.NaN]);
  expect([maxOf([]), minOf([]), hypotOf([])]).toEqual([Math.max(), Math.min(), 0]);
});
