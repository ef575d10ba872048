/** Draws the result of `scan` as a heat map. */

import type { Scan, ScanLine } from '../api/scan.js';
import { unicodeSymbol } from '../common/greek.js';
import type { ContourTrace, Figure, FigureAxis, LineStyle } from './figure.js';
import { logTicks, shortNumber } from './scales.js';
import { axis, frame, type Heading, type Theme, type ThemeName, themeOf } from './theme.js';

/** The options of {@link scanFigure}. */
export interface ScanFigureOptions extends Heading {
  readonly theme?: ThemeName;
  /** The labels of the axes, such as 'ηL'. Default: the symbols. */
  readonly x?: string;
  readonly y?: string;
  readonly height?: number;
}

/** The color scale covers ratios from 10^LOW to 10^HIGH. */
const [LOW, HIGH] = [-2, 1];

/**
 * Plots the ratio measured/bound over two symbols as a heat map: blue up to 1, and orange above. Two lines mark where the bound
 * fails, and where the theorem's hypotheses end.
 *
 * @example
 * const x = { symbol: 'h', from: 0.1, to: 2, points: 8 };
 * scanFigure(scan('gd/convex-last-iterate-exact', { x, y: { symbol: 'T', from: 1, to: 4, points: 4 } }));
 */
export function scanFigure(scan: Scan, options: ScanFigureOptions = {}): Figure {
  const theme = themeOf(options.theme);
  const z = scan.ratio.map((row) => row.map(colorLevel));
  const x = options.x ?? unicodeSymbol(scan.x.symbol);
  const y = options.y ?? unicodeSymbol(scan.y.symbol);
  const text = scan.ratio.map((row) =>
    row.map((ratio) => (ratio === Number.POSITIVE_INFINITY ? '∞' : shortNumber(ratio))),
  );
  return {
    data: [
      {
        type: 'heatmap',
        name: 'measured/bound',
        x: scan.x.values,
        y: scan.y.values,
        z,
        zmin: LOW,
        zmax: HIGH,
        colorscale: colorScale(theme),
        colorbar: {
          title: { text: 'measured/bound', side: 'right' },
          tickvals: [-2, -1, 0, 1],
          ticktext: ['≤ 0.01', '0.1', '1', '≥ 10'],
          outlinewidth: 0,
          thickness: 14,
        },
        text,
        hovertemplate: `${x} = %{x:.3~g}, ${y} = %{y:.3~g}<br>measured/bound = %{text}<extra></extra>`,
      },
      border('the bound breaks', scan, violationMask(scan), { color: theme.ink, width: 2.5 }),
      ...(new Set(scan.inside.flat()).size > 1
        ? [
            border('end of the theorem’s region', scan, outsideMask(scan), {
              color: theme.ink,
              width: 1.5,
              dash: 'dot',
            }),
          ]
        : []),
    ],
    layout: frame(theme, options, {
      xaxis: axis(theme, x, axisOf(scan.x)),
      yaxis: axis(theme, y, axisOf(scan.y)),
      hovermode: 'closest',
      ...(options.height && { height: options.height }),
    }),
  };
}

/** A ratio that exceeds 1 by less than this is a rounding error. */
const ROUNDING = 1e-9;

/**
 * Maps a ratio to the color scale by log10. The result is negative if the bound holds, and null if there is no ratio.
 */
function colorLevel(ratio: number): number | null {
  if (Number.isNaN(ratio)) return null;
  const log = Math.log10(Math.max(0, ratio));
  return Math.min(ratio > 1 + ROUNDING ? HIGH : -ROUNDING, Math.max(LOW, log));
}

/**
 * Draws the boundary of a mask of zeros and ones. A contour of the ratio itself would fail where it is exactly 1 on a
 * whole region.
 */
function border(name: string, scan: Scan, mask: (number | null)[][], line: LineStyle): ContourTrace {
  return {
    type: 'contour',
    name,
    x: scan.x.values,
    y: scan.y.values,
    z: mask,
    contours: { start: 0.5, end: 0.5, size: 1, coloring: 'none' },
    line,
    showscale: false,
    hoverinfo: 'skip',
    showlegend: true,
  };
}

function violationMask({ ratio }: Scan): (number | null)[][] {
  return ratio.map((row) => row.map((value) => (Number.isNaN(value) ? null : Number(value > 1 + ROUNDING))));
}

function outsideMask({ inside }: Scan): number[][] {
  return inside.map((row) => row.map((is) => Number(!is)));
}

function colorScale({ below, above }: Theme): [number, string][] {
  const one = (0 - LOW) / (HIGH - LOW);
  return [
    [0, below[0]],
    [one, below[1]],
    [one, above[0]],
    [1, above[1]],
  ];
}

function axisOf({ scale, values }: ScanLine): FigureAxis {
  if (scale === 'linear') return { type: 'linear' };
  return { type: 'log', ...logTicks([Math.log10(values[0]), Math.log10(values[values.length - 1])], 'count') };
}
