/** Arranges the figures of measured rates as the panels of one SVG image. */

import { rateTable } from '../../api/experiments/rateTable.ts';
import { maxOf } from '../../common/arrays.ts';
import type { Reproduction } from '../../engines/reproduce/result/reproduction.ts';
import { type ResultsFigureOptions, resultsFigure } from './results.ts';
import { naturalHeight, toSvg } from './svg.ts';
import { element } from './svgText.ts';

const WIDTH = 520;
const MAX_COLUMNS = 3;

export function reproductionSvg(rates: readonly Reproduction[], { theme }: ResultsFigureOptions = {}): string {
  const figures = rates.map((rate) => resultsFigure(rateTable(rate), { theme }));
  const columns = Math.min(MAX_COLUMNS, rates.length);
  const rowHeight = maxOf(figures.map((figure) => naturalHeight(figure, WIDTH)));
  const size = { width: WIDTH * columns, height: rowHeight * Math.ceil(rates.length / columns) };
  const panels = figures.map((figure, i) => {
    const transform = `translate(${WIDTH * (i % columns)} ${rowHeight * Math.floor(i / columns)})`;
    return element('g', { transform }, toSvg(figure, { width: WIDTH, height: rowHeight }));
  });
  const labels = rates.map(({ title, xLabel, yLabel, status }) => `${title}: ${yLabel} against ${xLabel}, ${status}`);
  const root = { xmlns: 'http://www.w3.org/2000/svg', ...size, viewBox: `0 0 ${size.width} ${size.height}` };
  return `${element('svg', { ...root, role: 'img', 'aria-label': labels.join('. ') }, panels.join('\n'))}\n`;
}
