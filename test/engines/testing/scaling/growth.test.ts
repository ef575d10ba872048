/** The rules that judge the table of a family, on ratios with known behavior. */
import { expect, it } from 'vitest';
import { describeSlope, judgeGrowth } from '../../../../src/engines/testing/scaling/growth.ts';

/** The ratios at the scales 4^4 to 4^8, each known up to a relative error. */
const tableOf = (ratio: (scale: number) => number, error = 0) =>
  [4, 5, 6, 7, 8].map((level) => {
    const value = ratio(4 ** level);
    return { scale: 4 ** level, value, low: value * (1 - error), high: value * (1 + error) };
  });

it.each<[string, (scale: number) => number, string, string]>([
  ['a small power', (s) => s ** (1 / 8), 'grows', 'grows'],
  ['a logarithm', Math.log, 'grows', 'flat'],
  ['a squared logarithm', (s) => Math.log(s) ** 2, 'grows', 'flat'],
  ['a ratio that converges', (s) => 1 - 1 / Math.sqrt(s), 'flat', 'flat'],
  ['a plateau in the last step', (s) => Math.min(s, 4 ** 7), 'rising', 'flat'],
])('judges %s, with and without hidden logarithms', (_, ratio, plain, withLogarithms) => {
  expect([false, true].map((hides) => judgeGrowth(tableOf(ratio), hides))).toEqual([plain, withLogarithms]);
});

it('confirms no growth that the sampling error could explain, or that a short table shows', () => {
  const fourthRoot = (s: number): number => s ** (1 / 4);
  expect(judgeGrowth(tableOf(fourthRoot, 0.05), false)).toBe('grows');
  expect(judgeGrowth(tableOf(fourthRoot, 0.5), false)).toBe('rising');
  expect(judgeGrowth(tableOf(fourthRoot).slice(1), false)).toBe('rising');
});

it.each<[(scale: number) => number, string | undefined]>([
  [(s) => 3 * s, 'L/mu'],
  [Math.sqrt, 'sqrt(L/mu)'],
  [(s) => s ** 0.66, '(L/mu)^(2/3)'],
  [Math.log, 'log(L/mu)'],
  [(s) => s ** 6 / 1e9, undefined],
])('names one slope: %#', (ratio, slope) => {
  expect(describeSlope(tableOf(ratio), 'L/mu')).toBe(slope);
});
