/** Tests that a bound which underflows or overflows at drawn parameters is not an input error. */
import { expect, it } from 'vitest';
import { check, theorem } from '../../../../src/index.ts';

const COINS = ['n ∈ ℕ', 'eps > 0', 'z_1, ..., z_n ~ bernoulli(1/2)'];
const GAUSSIAN = ['t > 0', 'z ~ N(0, 1)'];

const verdictOf = (where: readonly string[], claim: string): string =>
  check(theorem({ where, claim }), { quick: true }).verdict;

it.each([
  ['P[1/n*sum_{i=1}^n z_i - 1/2 >= eps] <= exp(-2*n*eps^2)', 'holds', COINS],
  ['P[z >= t] <= exp(-t^2/2)', 'holds', GAUSSIAN],
  ['P[z >= 0] <= exp(-1000 - t)', 'violated', GAUSSIAN],
  ['P[z >= 0] <= exp(1000 + t)*exp(-1002 - t)', 'violated', GAUSSIAN],
  ['E[z^2] <= 2*exp(t^4)', 'holds', GAUSSIAN],
])('%s: %s', (claim, verdict, where) => {
  expect(verdictOf(where, claim)).toBe(verdict);
});

it('refutes a tail bound that falls too fast', () => {
  const claim = 'P[1/n*sum_{i=1}^n z_i - 1/2 >= eps] <= exp(-20*n*eps^2)';
  expect(verdictOf(COINS, claim)).toBe('violated');
});

it('does not pass a claim whose bounds are all too small to confirm', () => {
  expect(verdictOf(GAUSSIAN, 'P[z >= 10] <= exp(-1000 - t)')).toBe('inconclusive');
});

it('rejects a probability that is written as 0', () => {
  expect(() => verdictOf(GAUSSIAN, 'P[z >= t] <= 0')).toThrow('not strictly between 0 and 1');
});

it('rejects a probability that is undefined on a part of the hypotheses', () => {
  expect(() => verdictOf(GAUSSIAN, 'P[z >= t] <= sqrt(1 - t) + 0.5')).toThrow('undefined for admissible');
});
