/** Draws measured curves with their bounds. The figures of `run`, of `reproduce` and of the page all come from here. */

import { maxOf } from '../../common/arrays.ts';
import { escapeContent } from '../../common/escaped.ts';
import { unicodeSymbol } from '../../common/greek.ts';
import type { Annotation, Figure, LineStyle, Trace } from './figure.ts';
import { logTicks, paddedRange } from './scales.ts';
import { textWidth } from './svgText.ts';
import { axis, frame, type Theme, translucent } from './theme.ts';

const LINES = {
  measured: { width: 2 },
  bound: { width: 1.5, dash: 'dash' },
  control: { width: 2.5, dash: 'dot' },
  level: { width: 1 },
} as const satisfies Record<string, LineStyle>;

export interface Point {
  readonly x: number;
  readonly y: number | null;
  /** The ends of an interval, which is shaded. */
  readonly low?: number | null;
  readonly high?: number | null;
}

export interface Curve {
  readonly label: string;
  readonly kind: keyof typeof LINES;
  readonly color: string;
  /** A click on the legend hides the curves of one group together. */
  readonly group?: string;
  readonly points: readonly Point[];
}

export interface CurvesPlot {
  readonly title?: string;
  readonly xLabel: string;
  readonly yLabel: string;
  readonly logX: boolean;
  readonly logY: boolean;
  /** Whether the horizontal axis runs from large to small values. */
  readonly isReversed?: boolean;
  readonly curves: readonly Curve[];
  /** The values that the vertical axis must show. Curves may leave it. */
  readonly visible: readonly number[];
}

/** A curve with at most this many points gets markers. */
const FEW_POINTS = 15;
const LABEL_SIZE = 13;
/** The reader's font may be this much wider than `textWidth` assumes. */
const WIDE_FONT = 1.12;
const MARGIN = { l: 62, t: 12, b: 60 };

/** Writes kappa as κ, and x_0 or x_(k-1) with a subscript. */
const typeset = (text: string): string =>
  escapeContent(text)
    .replace(/\b[A-Za-z]+\d?\b/g, (name) => unicodeSymbol(name))
    .replace(
      /_(?:\(([^)]*)\)|\{([^}]*)\}|(\w)\b)/g,
      (_, round, curly, single) => `<sub>${round ?? curly ?? single}</sub>`,
    );

/**
 * @param height - In pixels. With it, each label stands at the end of its curve. Without it the figure has a legend,
 *   and fits any size.
 */
export function curvesFigure(plot: CurvesPlot, theme: Theme, height?: number): Figure {
  const { title, logX, logY } = plot;
  const curves = plot.curves.map((curve) => ({ ...curve, points: curve.points.filter(({ x }) => !logX || x > 0) }));
  const xs = curves.flatMap(({ points }) => points.map(({ x }) => x));
  const xRange = paddedRange(xs, logX, 0.03) ?? [0, 1];
  const yRange = paddedRange(plot.visible, logY, 0.06) ?? [0, 1];
  const floor = logY ? 10 ** yRange[0] : undefined;
  const layout = frame(
    theme,
    { title: title && typeset(title) },
    {
      xaxis: axis(theme, typeset(plot.xLabel), {
        range: plot.isReversed ? [xRange[1], xRange[0]] : xRange,
        ...(logX && { type: 'log', ...logTicks(xRange, 'count') }),
      }),
      yaxis: axis(theme, typeset(plot.yLabel), {
        range: yRange,
        ...(logY && { type: 'log', ...logTicks(yRange, 'power') }),
      }),
      showlegend: height === undefined,
      ...(height !== undefined && {
        annotations: labelsOf(curves, (y) => position(y, yRange, logY), height - MARGIN.t - MARGIN.b),
        margin: { ...MARGIN, r: 12 + WIDE_FONT * maxOf(curves.map(({ label }) => textWidth(label, LABEL_SIZE))) },
        height,
      }),
    },
  );
  return { data: curves.flatMap((curve) => [...bandOf(curve, floor), traceOf(curve, logY)]), layout };
}

const groupOf = ({ group }: Curve) => group !== undefined && { legendgroup: typeset(group) };

export function traceOf(curve: Curve, logY: boolean): Trace {
  const { label, kind, color, points } = curve;
  const ys = points.map(({ y }) => (y === null || (logY && y <= 0) ? null : y));
  const marker =
    (kind === 'measured' && points.length <= FEW_POINTS && { color, size: 7 }) ||
    // A claim about the last iteration has one point.
    (kind === 'bound' && ys.filter((y) => y !== null).length < 3 && { color, size: 9, symbol: 'diamond-open' });
  return {
    type: 'scatter',
    mode: marker ? 'lines+markers' : 'lines',
    name: typeset(label),
    x: points.map(({ x }) => x),
    y: ys,
    line: { color, ...LINES[kind] },
    hovertemplate: '%{x:.4~g}: %{y:.4~g}',
    ...(marker && { marker }),
    ...groupOf(curve),
  };
}

/** Shades the intervals of a curve. On a logarithmic axis, one that includes 0 ends at the `floor`. */
function bandOf(curve: Curve, floor: number | undefined): Trace[] {
  const { color, group = curve.label, points } = curve;
  const isDrawable = (y: number): boolean => floor === undefined || y > 0;
  const banded = points.filter(
    ({ low, high }) => typeof low === 'number' && typeof high === 'number' && isDrawable(high),
  );
  if (banded.length === 0) return [];
  const edge = (name: string, y: number[]): Trace => ({
    type: 'scatter',
    mode: 'lines',
    name: `${typeset(group)}: ${name}`,
    x: banded.map(({ x }) => x),
    y,
    line: { color, width: 0 },
    hoverinfo: 'skip',
    showlegend: false,
    ...groupOf(curve),
  });
  const lows = banded.map(({ low, high }) => (isDrawable(low!) ? low! : Math.min(floor!, high!)));
  const highs = banded.map(({ high }) => high!);
  return [edge('low', lows), { ...edge('high', highs), fill: 'tonexty', fillcolor: translucent(color, 0.2) }];
}

/** The height of a value as a fraction of the axis. A value that is off the axis gets the nearer end. */
function position(y: number, [low, high]: readonly number[], isLog: boolean): number {
  const fraction = ((isLog ? Math.log10(Math.max(0, y)) : y) - low) / (high - low);
  return Math.min(1, Math.max(0, fraction));
}

/** Puts each label next to the end of its curve, and moves labels apart that would overlap. */
function labelsOf(curves: readonly Curve[], heightOf: (y: number) => number, pixels: number): Annotation[] {
  const spacing = (LABEL_SIZE + 2) / pixels;
  const labels = curves
    .map((curve) => ({ curve, y: heightOf(curve.points.findLast(({ y }) => y !== null)?.y ?? Infinity) }))
    .sort((a, b) => a.y - b.y);
  for (let i = 1; i < labels.length; i++) labels[i].y = Math.max(labels[i].y, labels[i - 1].y + spacing);
  for (const [i, label] of [...labels.entries()].reverse())
    label.y = Math.min(label.y, i + 1 < labels.length ? labels[i + 1].y - spacing : 1);
  return labels.map(({ curve, y }) => ({
    text: typeset(curve.label),
    font: { size: LABEL_SIZE, color: curve.color },
    showarrow: false,
    ...({ x: 1.01, xref: 'paper', xanchor: 'left', y, yref: 'paper', yanchor: 'middle' } as const),
  }));
}
