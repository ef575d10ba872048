/** Tests the small plots of the survey's grid. */

import { expect, it } from 'vitest';
import { cellPlot } from '../../../src/output/plots/cellPlot.ts';

function plot(values: readonly number[], bound: number | null): string {
  const points = values.map((measured, i) => ({ x: i + 1, measured, bound }));
  return cellPlot({ xLabel: 'examples', yLabel: 'gap', points }, 'blue');
}

it.each([
  [[1, -0.1, 0.2], 2, 1],
  [[0, -1, 0], 2, 3],
  [[1, 1, 1], null, 0],
])('draws %j under the bound %s, with %i arrowheads', (values, bound, arrowheads) => {
  const svg = plot(values, bound);
  expect(svg).not.toMatch(/NaN|Infinity/);
  expect(svg.match(/fill="blue"/g) ?? []).toHaveLength(arrowheads);
});

/** Returns the height of the first point of the path with the given stroke. */
const startOf = (svg: string, stroke: string): number =>
  Number(new RegExp(`d="M0 ([\\d.]+)h0[^"]*"[^>]*stroke="${stroke}"`).exec(svg)![1]);

it('draws a curve at its true distance from the bound', () => {
  const distanceAt = (bound: number): number => {
    const points = [1, 1e8].map((x) => ({ x, measured: 1, bound }));
    const svg = cellPlot({ xLabel: 'k', yLabel: 'gap', points }, 'blue');
    return startOf(svg, 'blue') - startOf(svg, 'var\\(--ink\\)');
  };
  expect(distanceAt(1e12) / distanceAt(1e6)).toBeCloseTo(2, 1);
});

it('shades an interval, down to the axis where it includes 0', () => {
  const points = [-1, 0.5].map((low, i) => ({ x: i + 1, measured: 1, bound: 3, low, high: 2 }));
  expect(cellPlot({ xLabel: 'k', yLabel: 'gap', points, runs: 8 }, 'blue')).toMatch(/L0 76Z" fill="blue" opacity/);
  expect(cellPlot({ xLabel: 'k', yLabel: 'gap', points, runs: 4 }, 'blue')).not.toContain('opacity');
});
