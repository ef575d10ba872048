/** Tests MATCHA's choice of a probability for each matching. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { eigenvalues, sum, tabulate } from '../../src/math.js';
import { MEAN_RATE, matchingOf, optimizeRates } from '../../src/numerics/matchings.js';

const graph = (n: number, isLink: (i: number, j: number) => boolean): number[][] =>
  tabulate(n, (i) => tabulate(n, (j) => (i !== j && isLink(Math.min(i, j), Math.max(i, j)) ? 1 / n : 0)));

function connectivity(weights: number[][], rates: readonly number[]): number {
  const links = weights.map((row, i) => row.map((weight, j) => weight * rates[matchingOf(i, j, row.length)]));
  return eigenvalues(links.map((row, i) => row.map((weight, j) => (i === j ? sum(row) : -weight))))[1];
}

it('favors the bridge between two cliques', () => {
  const weights = graph(12, (i, j) => j < 6 || i >= 6 || (i === 5 && j === 6));
  const rates = optimizeRates(weights, 8);
  expect(rates[matchingOf(5, 6, 12)]).toBeGreaterThan(2 * MEAN_RATE);
  expect(connectivity(weights, rates)).toBeGreaterThan(1.5 * connectivity(weights, optimizeRates(weights, 1)));
});

it('keeps the budget, and connects the graph at least as well as equal probabilities', () => {
  const links = fc.array(fc.boolean(), { minLength: 36, maxLength: 36 });
  const property = fc.property(fc.integer({ min: 2, max: 6 }), links, fc.integer({ min: 1, max: 8 }), (n, has, m) => {
    const weights = graph(n, (i, j) => has[6 * i + j]);
    const equal = optimizeRates(weights, 1);
    const rates = optimizeRates(weights, m);
    expect(sum(rates)).toBeLessThanOrEqual(sum(equal));
    expect(rates.every((rate) => rate >= 0 && rate <= m * MEAN_RATE)).toBe(true);
    expect(connectivity(weights, rates)).toBeGreaterThanOrEqual(connectivity(weights, equal) - 1e-10);
  });
  fc.assert(property, { numRuns: 40 });
});
