/** The wider search skips the sizes at which a claim cannot be evaluated. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

it('tells a recurrence that is too deep at large sizes from one without a start', () => {
  const halving = (x_t: string) =>
    theorem({ parameters: { k: '1..inf' }, where: { x_t }, claim: 'x_k <= 3', testRanges: { k: '1..5' } });
  expect(check(halving('0 if t <= 0 else x_{t-1}/2 + 1')).verdict).toBe('holds');
  expect(() => check(halving('x_{t-1}/2 + 1'))).toThrow('never reaches an initial value');
});

describe('a subscript at large sizes', () => {
  const lemma = (subscript: string, bound = 'max_i a_i') =>
    theorem({
      parameters: { t: '1..inf', a: '[0, 1]^5' },
      claim: `a_{${subscript}} <= ${bound}`,
      testRanges: { t: '1..5' },
    });

  it('is skipped and counted where float64 has lost its digits', () => {
    const { verdict, search } = check(lemma('1 + mod(3^t, 5)'));
    expect(verdict).toBe('holds');
    expect(search!.skipped).toBeGreaterThan(0);
    expect(Object.keys(search!.maxIntegers!)).toEqual(['t']);
    expect(search!.maxIntegers!.t).toBeGreaterThanOrEqual(32);
  });

  it('does not hide a violation at a smaller size', () => {
    expect(check(lemma('1 + mod(3^t, 5)', '30/t')).verdict).toBe('violated');
  });

  it.each([
    ['t', 'is not between 1 and 5'],
    ['1 + mod(t, max(0, 6 - t))', 'must be an integer'],
  ])('is an error if %s fails without an overflow', (subscript, message) => {
    expect(() => check(lemma(subscript))).toThrow(message);
  });
});

describe('a side that is not finite in any precision', () => {
  const TOWER = 'x_t + 1 if t < 5 else exp(exp(x_t)) - x_t';
  const lemma = (next: string, claim: string) =>
    theorem({
      parameters: { k: '1..inf', a: '[2, 3]' },
      where: { x_0: 'a', 'x_{t+1}': next },
      claim,
      testRanges: { k: '1..5' },
    });

  it.each([
    ['both sides overflow', 'x_k/2 <= x_k'],
    ['the formula of the bound overflows', 'a <= 6*2^(2^(2^(k - 3)))/(1 + 2^(2^(2^(k - 3))))'],
  ])('is skipped and counted if %s', (_, claim) => {
    const { verdict, search } = check(lemma(TOWER, claim));
    expect(verdict).toBe('holds');
    expect(search!.skipped).toBeGreaterThan(0);
  });

  it('is inconclusive if the bound is finite', () => {
    expect(check(lemma(TOWER, '(0 if k < 8 else x_k) <= 9')).verdict).toBe('inconclusive');
  });

  it('does not pass if both sides are undefined without an overflow', () => {
    expect(check(lemma('sqrt(6 - t)*x_t', 'x_k/2 <= x_k')).verdict).toBe('inconclusive');
  });
});
