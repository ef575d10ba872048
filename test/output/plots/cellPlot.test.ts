/** Tests the small plots of the survey's grid. */

import { expect, it } from 'vitest';
import { cellPlot } from '../../../src/output/plots/cellPlot.js';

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

it('prints the factor only for a curve that is far below its bound', () => {
  expect(plot([1, 0.5], 300)).toContain('×300');
  expect(plot([1, 0.5], 3)).not.toContain('×');
});
