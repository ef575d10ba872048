/** Tests MATCHA's choice of a probability for each matching. */
import * as fc from 'fast-check';
import { Matrix } from 'ml-matrix';
import { expect, it } from 'vitest';
import { withRandomMatchings } from '../../scenarios/networks/shared/randomMatchings.ts';
import { eigenvalues, sum, tabulate } from '../../src/math.ts';
import { metropolis } from '../../src/model/problems/functions/mixingMatrix.ts';
import {
  drawMixingMatrix,
  expectedSquare,
  MEAN_RATE,
  matchingOf,
  optimizeRates,
} from '../../src/numerics/matchings.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';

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

it('keeps the budget, and connects the graph at least as well as equal probabilities', async () => {
  const links = fc.array(fc.boolean(), { minLength: 36, maxLength: 36 });
  const property = fc.property(fc.integer({ min: 2, max: 6 }), links, fc.integer({ min: 1, max: 8 }), (n, has, m) => {
    const weights = graph(n, (i, j) => has[6 * i + j]);
    const equal = optimizeRates(weights, 1);
    const rates = optimizeRates(weights, m);
    expect(sum(rates)).toBeLessThanOrEqual(sum(equal));
    expect(rates.every((rate) => rate >= 0 && rate <= m * MEAN_RATE)).toBe(true);
    expect(connectivity(weights, rates)).toBeGreaterThanOrEqual(connectivity(weights, equal) - 1e-10);
  });
  await fc.assert(property, { numRuns: 40 });
});

it('computes the expected square of the matrices that it draws', () => {
  const weights = graph(4, (i, j) => j - i !== 2 || i === 0);
  const matchings = { rates: [1, 2, 0, 1], total: 3, factor: 0.7 };
  const mean = Matrix.zeros(4, 4);
  // Three matchings draw one of three numbers each.
  for (let outcome = 0; outcome < 27; outcome++) {
    const draws = [...outcome.toString(3).padStart(3, '0')].map(Number);
    const stream = { index: () => draws.pop() };
    const W = new Matrix(
      drawMixingMatrix(floatField as never, weights as never, matchings as never, stream as never) as never,
    );
    mean.add(W.mmul(W).div(27));
  }
  expect(mean.sub(expectedSquare(weights, matchings)).norm()).toBeLessThan(1e-14);
});

it('removes at least the declared fraction of the consensus error, on any connected graph', async () => {
  const node = fc.nat(7);
  const alpha = fc.integer({ min: 1, max: 99 }).map((percent) => percent / 100);
  const holds = fc.property(
    fc.array(fc.tuple(node, node)),
    fc.integer({ min: 1, max: 9 }),
    alpha,
    (chords, m, factor) => {
      const path = tabulate(7, (i) => [i, i + 1] as const);
      const { weights, matchings, constants } = withRandomMatchings(
        metropolis(8, [...path, ...chords.filter(([i, j]) => i !== j)]),
        m,
        factor,
      );
      const { p } = constants!;
      const square = expectedSquare(weights, matchings!).sub(1 / 8);
      expect(Math.max(...eigenvalues(square.to2DArray()))).toBeLessThanOrEqual(1 - p);
    },
  );
  return await fc.assert(holds, { seed: 1 });
});
