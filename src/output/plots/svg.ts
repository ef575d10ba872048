/** Draws a figure as SVG. Plotly itself needs a browser for that. */
import { maxOf } from '../../common/arrays.js';
import type { Coordinate, Figure, FigureAxis, Layout, Trace } from './figure.js';
import { formatSignificant, logTicks, paddedRange } from './scales.js';
import { marker, markerOf, type Plane, pathOf, scatter, stroke } from './svgMarks.js';
import { element, linesOf, text, textWidth } from './svgText.js';
import { themeOf } from './theme.js';

/** The size of an image in CSS pixels. */
export interface SvgSize {
  /** Default 860. */
  readonly width?: number;
  /** Default: the figure's own height, or 480. */
  readonly height?: number;
  /** The text for screen readers. Default: the title. */
  readonly label?: string;
}

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Scale {
  /** The position of a value along the axis, from 0 to 1. */
  position(value: Coordinate): number;
  readonly ticks: readonly { readonly value: Coordinate; readonly label: string }[];
}

const FONT = 13;
const LEGEND = { left: 18, row: 22, key: 38, gap: 28 };

/**
 * Returns a figure as the text of an SVG file. This needs neither a browser nor Plotly.
 *
 * @example
 * writeFileSync('rate.svg', toSvg(reproduce('gd/pl-linear').figure));
 */
export function toSvg({ data, layout }: Figure, options: SvgSize = {}): string {
  const { width = 860, height = layout.height ?? 480 } = options;
  const theme = themeOf();
  const traces = data.map((trace, i): Trace => {
    if (trace.line?.color || trace.marker?.color) return trace;
    return { ...trace, line: { ...trace.line, color: theme.series[i % theme.series.length] } };
  });
  const axisScale = (name: 'x' | 'y') =>
    scaleOf(
      layout[`${name}axis`] ?? {},
      traces.flatMap((trace) => trace[name]),
      0.05,
    );
  const x = axisScale('x');
  const y = axisScale('y');
  const left =
    26 +
    18 * linesOf(layout.yaxis?.title?.text ?? '').length +
    Math.max(20, maxOf(y.ticks.map(({ label }) => textWidth(label, FONT))));
  const keys = legendOf(layout.showlegend === false ? [] : traces, width);
  const box = {
    left,
    right: width - (layout.margin?.r ?? 24),
    top: layout.margin?.t ?? 24,
    bottom:
      height -
      60 -
      legendHeight(
        keys.map(({ trace }) => trace),
        width,
      ),
  };
  const plane: Plane = {
    x: (value) => box.left + x.position(value) * (box.right - box.left),
    y: (value) => box.bottom + y.position(value) * (box.top - box.bottom),
  };
  const marks = traces.map((trace, i) => scatter(trace, plane, traces[i - 1]));
  const area = { x: box.left, y: box.top, width: box.right - box.left, height: box.bottom - box.top };
  const ink = layout.font?.color ?? theme.ink;
  const content = [
    element('rect', { width, height, fill: layout.paper_bgcolor ?? theme.paper }),
    heading(layout),
    axes(layout, { x, y }, plane, box),
    // A nested viewport clips the marks, without an id that could collide with another figure on the page.
    element('svg', { ...area, viewBox: Object.values(area).join(' '), 'aria-hidden': 'true' }, marks.join('')),
    decorations(layout, plane, box),
    ...keys.map((key) => legendEntry(key.trace, key.x, box.bottom + 68 + LEGEND.row * key.row)),
  ];
  const style = { 'font-family': layout.font?.family ?? 'sans-serif', fill: ink, color: ink };
  const viewBox = `0 0 ${width} ${height}`;
  const label = { role: 'img', 'aria-label': options.label ?? linesOf(layout.title?.text ?? 'Figure').join(' ') };
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox, ...style, ...label },
    content.join('\n'),
  );
}

function scaleOf(axis: FigureAxis, values: readonly Coordinate[], margin: number): Scale {
  const categories = [...new Set(values.filter((value) => typeof value === 'string'))];
  const isLog = axis.type === 'log';
  const transform = (value: Coordinate): number =>
    typeof value === 'string'
      ? categories.indexOf(value)
      : value === null
        ? Number.NaN
        : isLog
          ? Math.log10(value)
          : value;
  const fitted = paddedRange(values.map(transform).filter(Number.isFinite), false, margin) ?? [0, 1];
  const [from, to] = axis.range ?? (axis.autorange === 'reversed' ? fitted.reverse() : fitted);
  const position = (value: Coordinate): number => (transform(value) - from) / (to - from);
  const range = [Math.min(from, to), Math.max(from, to)] as const;
  const automatic = categories.length > 0 ? { tickvals: categories } : isLog ? logTicks(range, 'power') : {};
  const { tickvals, ticktext }: FigureAxis = axis.tickvals ? axis : automatic;
  const ticks = (
    tickvals ??
    evenTicks(
      range.map((end) => (isLog ? 10 ** end : end)),
      axis.nticks,
    )
  ).map((value, i) => ({
    value,
    label: ticktext?.[i] ?? (typeof value === 'number' ? formatSignificant(value, 8).replace('-', '−') : String(value)),
  }));
  return { position, ticks: ticks.filter(({ value }) => Math.abs(position(value) - 0.5) <= 0.5 + 1e-9) };
}

/** Multiples of 1, 2 or 5 times a power of ten, with at most `intervals` steps between them. */
function evenTicks([low, high]: readonly number[], intervals = 8): number[] {
  const unit = 10 ** Math.floor(Math.log10((high - low) / intervals));
  const step = unit * ([1, 2, 5].find((factor) => (high - low) / (factor * unit) <= intervals) ?? 10);
  return Array.from({ length: intervals + 1 }, (_, i) => (Math.ceil(low / step) + i) * step);
}

function heading({ title }: Layout): string {
  if (!title) return '';
  const { subtitle } = title;
  const below = 26 + 21 * linesOf(title.text).length;
  return (
    text(title.text, 18, 28, 16) +
    (subtitle ? text(subtitle.text, 18, below, 12.5, { fill: subtitle.font?.color }) : '')
  );
}

function axes({ xaxis = {}, yaxis = {} }: Layout, scales: Record<'x' | 'y', Scale>, { x, y }: Plane, box: Box): string {
  const { grid, muted } = themeOf();
  const { left, right, top, bottom } = box;
  const line = (d: string, color: string): string => element('path', { d, ...stroke({ color, width: 1 }) });
  const centered = { 'text-anchor': 'middle' };
  const middle = (top + bottom) / 2;
  return [
    ...scales.x.ticks.flatMap(({ value, label }) => [
      xaxis.showgrid === false
        ? ''
        : line(
            pathOf([
              [x(value), top],
              [x(value), bottom + 5],
            ]),
            xaxis.gridcolor ?? grid,
          ),
      text(label, x(value), bottom + 20, FONT, centered),
    ]),
    ...scales.y.ticks.flatMap(({ value, label }) => [
      yaxis.showgrid === false
        ? ''
        : line(
            pathOf([
              [left - 5, y(value)],
              [right, y(value)],
            ]),
            yaxis.gridcolor ?? grid,
          ),
      text(label, left - 9, y(value) + 4, FONT, { 'text-anchor': 'end' }),
    ]),
    line(
      pathOf([
        [left, top],
        [left, bottom],
        [right, bottom],
      ]),
      xaxis.linecolor ?? muted,
    ),
    text(xaxis.title?.text ?? '', (left + right) / 2, bottom + 44, FONT + 1, centered),
    text(yaxis.title?.text ?? '', 24, middle, FONT + 1, { ...centered, transform: `rotate(-90 24 ${middle})` }),
  ].join('');
}

const ANCHORS = { left: 'start', center: 'middle', right: 'end' };

function decorations({ shapes = [], annotations = [], xaxis, yaxis }: Layout, plane: Plane, box: Box): string {
  // On a log axis, Plotly positions an annotation by the logarithm, but a shape by the value.
  const unlog = (value: number, axis?: FigureAxis, reference?: string): number =>
    axis?.type === 'log' && reference !== 'paper' ? 10 ** value : value;
  const x = (value: number, reference?: string): number =>
    reference === 'paper' ? box.left + value * (box.right - box.left) : plane.x(value);
  const y = (value: number, reference?: string): number =>
    reference === 'paper' ? box.bottom + value * (box.top - box.bottom) : plane.y(value);
  const lines = shapes.map(({ x0, x1, y0, y1, xref, yref, line }) =>
    element('path', {
      d: pathOf([
        [x(x0, xref), y(y0, yref)],
        [x(x1, xref), y(y1, yref)],
      ]),
      ...stroke(line),
    }),
  );
  const labels = annotations.map((label) => {
    const style = { fill: label.font?.color, 'text-anchor': ANCHORS[label.xanchor ?? 'center'] };
    const baseline = { top: FONT, middle: 4, bottom: -4 }[label.yanchor ?? 'middle'];
    return text(
      label.text,
      x(unlog(label.x, xaxis, label.xref), label.xref),
      y(unlog(label.y, yaxis, label.yref), label.yref) + baseline,
      label.font?.size ?? FONT,
      style,
    );
  });
  return [...lines, ...labels].join('');
}

export const legendHeight = (traces: readonly Trace[], width: number): number =>
  LEGEND.row * ((legendOf(traces, width).at(-1)?.row ?? -1) + 1);

/** Arranges the entries of the legend in rows. */
function legendOf(traces: readonly Trace[], width: number): { trace: Trace; x: number; row: number }[] {
  const { left } = LEGEND;
  let x = left;
  let row = 0;
  return traces
    .filter(({ showlegend }) => showlegend ?? true)
    .map((trace) => {
      const size = LEGEND.key + textWidth(trace.name, FONT) + LEGEND.gap;
      if (x > left && x + size > width) [x, row] = [left, row + 1];
      x += size;
      return { trace, x: x - size, row };
    });
}

function legendEntry(trace: Trace, x: number, y: number): string {
  const label = text(trace.name, x + LEGEND.key, y + 4, FONT);
  const line = element('path', {
    d: pathOf([
      [x, y],
      [x + 30, y],
    ]),
    ...stroke(trace.line),
  });
  return [
    trace.fill ? element('rect', { x, y: y - 5, width: 30, height: 10, fill: trace.fillcolor }) : '',
    trace.mode.includes('lines') ? line : '',
    trace.mode.includes('markers') ? marker(markerOf(trace), 0, [x + 15, y], 16) : '',
    label,
  ].join('');
}
