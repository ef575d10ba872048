/** Tests O(...) claims about a computation, whose scales are its fields. */

import { expect, it } from 'vitest';
import { check, computation, explainVerdict, theorem } from '../../../../src/index.ts';

/** The squared error of the mean of n Gaussian vectors, drawn at once. Its expectation is d*sigma^2/n. */
const estimate = (instance: Record<string, string> = {}) =>
  computation({
    instance: { n: '2..inf', d: '1..inf', sigma: '(0, inf)', ...instance },
    run({ n, d, sigma }, { random }) {
      const squares = Array.from({ length: d }, () => (sigma * random.normal()) ** 2 / n);
      return { error: squares.reduce((sum, square) => sum + square) };
    },
  });

const verdictOf = (claim: string, instance?: Record<string, string>) =>
  check(theorem({ computation: estimate(instance), claim }), { quick: true });

it('finds the constant of a true bound, and says what the verdict is about', () => {
  const verdict = verdictOf('E[error] = O(d*sigma^2/n)');
  expect(verdict.order).toMatchObject({ status: 'bounded', isOfOwnProblems: true });
  expect(verdict.order!.constant).toBeCloseTo(1, 0);
  expect(explainVerdict(verdict)).toContain('the problems of your computation');
});

it.each([
  ['E[error] = O(d*sigma^2/n^2)', 'n'],
  ['E[error] = O(sigma^2/n)', 'd'],
  ['E[error] = O(d*sigma^3/n)', '1/sigma'],
])('finds that %s grows with %s', (claim, direction) => {
  expect(verdictOf(claim).order).toMatchObject({ status: 'grows', growth: { direction } });
});

it('lets the constant depend on a field with a closed range', () => {
  expect(verdictOf('E[error] = O(d/n)', { sigma: '[1, 2]' }).order?.status).toBe('bounded');
});

it('refuses a computation without a count that can grow', () => {
  expect(() => verdictOf('E[error] = O(1/n)', { n: '1..8', d: '1..3' })).toThrow("such as T: '1..inf'");
});
