/** Draws a figure as SVG. Plotly itself needs a browser for that. */
import { maxOf } from '../../common/arrays.ts';
import { BoundlabError } from '../../common/errors.ts';
import type { Coordinate, Figure, FigureAxis, Layout, Trace } from './figure.ts';
import { formatSignificant, linearTicks, logTicks, paddedRange } from './scales.ts';
import { marker, markerOf, type Plane, pathOf, scatter, stroke } from './svgMarks.ts';
import { element, linesOf, round, text, textWidth, wrapText } from './svgText.ts';
import { themeOf } from './theme.ts';

/** The size of an image in CSS pixels, and its text. */
export interface SvgSize {
  /** Default 860. One column of a paper has about 330. */
  readonly width?: number;
  /** Default: the figure's own height, or one that suits the width. */
  readonly height?: number;
  /** Whether the title is drawn. Default true. */
  readonly title?: boolean;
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
const TITLE = { left: 18, size: 16 };
const LEGEND = { left: 18, row: 22, line: 17, key: 38, gap: 28 };
/** The room for the ticks and the title of the horizontal axis. */
const X_AXIS = 60;
/** Below this width the text is smaller: 8 points, as in the captions of a paper. */
const NARROW = { width: 480, zoom: 0.82 };
/** The smallest width and height of the area between the axes. */
const MIN_PLOT = 40;

/** Annotations are positioned for the size of their text, so a figure that has some is not zoomed. */
const zoomOf = ({ layout }: Figure, width: number): number =>
  width < NARROW.width && !layout.annotations?.length ? NARROW.zoom : 1;

/** Wraps the title and the legend for a width, and returns the room that they need above and below the plot. */
function arrange({ data, layout }: Figure, width: number, hasTitle: boolean) {
  const given = hasTitle ? layout.title : undefined;
  const title = given && { ...given, text: wrapText(given.text, width - 2 * TITLE.left, TITLE.size) };
  const lines = (html: string | undefined): number => (html ? linesOf(html).length : 0);
  const needed = title ? 22 + 21 * lines(title.text) + 16.5 * lines(title.subtitle?.text) : 0;
  const top = layout.title && !hasTitle ? 12 : Math.max(layout.margin?.t ?? 24, needed);
  const legend = legendOf(layout.showlegend === false ? [] : data, width);
  return { title, top, keys: legend.keys, below: X_AXIS + legend.height };
}

/** Returns the height of a figure in pixels. Unless the figure sets it, the plot keeps its shape at any width. */
export function naturalHeight(figure: Figure, width: number, hasTitle = true): number {
  const zoom = zoomOf(figure, width);
  const { top, below } = arrange(figure, width / zoom, hasTitle);
  return figure.layout.height ?? Math.ceil(zoom * (top + below) + Math.min(340, 0.55 * width));
}

/**
 * Returns a figure as the text of an SVG file, laid out for the given width. This needs neither a browser nor Plotly.
 *
 * @throws {@link BoundlabError} if a trace is not of the type 'scatter', or if the size leaves no room for the plot.
 * @example
 * writeFileSync('rate.svg', toSvg(reproduce('gd/pl-linear').figure, { width: 330, title: false }));
 */
export function toSvg(figure: Figure, options: SvgSize = {}): string {
  const { data, layout } = figure;
  expectScatter(data);
  const { width: outerWidth = 860, title: hasTitle = true } = options;
  const size = { width: outerWidth, height: options.height ?? naturalHeight(figure, outerWidth, hasTitle) };
  const zoom = zoomOf(figure, size.width);
  const width = size.width / zoom;
  const height = size.height / zoom;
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
  const { title, top, keys, below } = arrange({ data: traces, layout }, width, hasTitle);
  const bottom = height - below;
  if (!(bottom - top >= MIN_PLOT)) rejectSize(size);
  const y = thinned(axisScale('y'), layout.yaxis, () => (FONT + 5) / (bottom - top));
  const yTitle = wrapText(layout.yaxis?.title?.text ?? '', bottom - top + Math.min(top, 48), FONT + 1);
  const left =
    26 + 18 * linesOf(yTitle).length + Math.max(20, maxOf(y.ticks.map(({ label }) => textWidth(label, FONT))));
  const box = { left, right: width - (layout.margin?.r ?? 24), top, bottom };
  const x = thinned(axisScale('x'), layout.xaxis, (label) => (textWidth(label, FONT) + 12) / (box.right - left));
  const plane: Plane = {
    x: (value) => box.left + x.position(value) * (box.right - box.left),
    y: (value) => box.bottom + y.position(value) * (box.top - box.bottom),
  };
  const marks = traces.map((trace, i) => scatter(trace, plane, traces[i - 1]));
  const area = { x: box.left, y: box.top, width: box.right - box.left, height: box.bottom - box.top };
  const ink = layout.font?.color ?? theme.ink;
  const content = [
    element('rect', { width, height, fill: layout.paper_bgcolor ?? theme.paper }),
    heading({ title }),
    axes({ ...layout, yaxis: { ...layout.yaxis, title: { text: yTitle } } }, { x, y }, plane, box),
    // A nested viewport clips the marks, without an id that could collide with another figure on the page.
    element('svg', { ...area, viewBox: Object.values(area).join(' '), 'aria-hidden': 'true' }, marks.join('')),
    decorations(layout, plane, box),
    ...keys.map((key) => legendEntry(key.trace, key.x, bottom + X_AXIS + 8 + key.y)),
  ];
  const style = { 'font-family': layout.font?.family ?? 'sans-serif', fill: ink, color: ink };
  const viewBox = `0 0 ${round(width)} ${round(height)}`;
  const label = { role: 'img', 'aria-label': options.label ?? linesOf(layout.title?.text ?? 'Figure').join(' ') };
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', ...size, viewBox, ...style, ...label },
    content.join('\n'),
  );
}

function expectScatter(data: readonly { readonly type?: string; readonly mode?: string }[]): void {
  const other = data.find(({ type, mode }) => type !== 'scatter' || !mode);
  if (other)
    throw new BoundlabError({
      where: 'figure',
      problem: `an image needs traces with the type 'scatter' and a mode, but one has the type '${other.type}'`,
      advice: "Draw level sets as points, with { type: 'scatter', mode: 'markers', marker: { size: 1.5 } }.",
    });
}

function rejectSize({ width, height }: SvgSize): never {
  throw new BoundlabError({
    where: 'figure',
    problem: `${width} by ${height} pixels leave no room for the plot next to its text`,
    advice: 'Omit the height, or omit the title with { title: false }.',
  });
}

/**
 * Drops ticks until their labels do not overlap. On a log axis, powers of ten stay longest.
 *
 * @param room - The fraction of the axis that a label needs.
 */
function thinned(scale: Scale, axis: FigureAxis | undefined, room: (label: string) => number): Scale {
  const { position, ticks } = scale;
  // A label that is not a number cannot be inferred from its neighbors.
  if (ticks.some(({ label }) => !/^[−\d]/.test(label))) return scale;
  const fits = (some: Scale['ticks']): boolean =>
    some
      .slice(1)
      .every(
        ({ value, label }, i) =>
          Math.abs(position(value) - position(some[i].value)) >= (room(label) + room(some[i].label)) / 2,
      );
  const powers = ticks.filter(({ value }) => Number.isInteger(Math.log10(Number(value))));
  const candidates = axis?.type === 'log' && powers.length > 1 && !fits(ticks) ? powers : ticks;
  const choices = candidates.map((_, skipped) => candidates.filter((_, i) => i % (skipped + 1) === 0));
  return { position, ticks: choices.find(fits) ?? ticks.slice(0, 1) };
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
  const [low, high] = range.map((end) => (isLog ? 10 ** end : end));
  const ticks = (tickvals ?? linearTicks(low, high, axis.nticks ?? 8)).map((value, i) => ({
    value,
    label: ticktext?.[i] ?? (typeof value === 'number' ? formatSignificant(value, 8).replace('-', '−') : String(value)),
  }));
  return { position, ticks: ticks.filter(({ value }) => Math.abs(position(value) - 0.5) <= 0.5 + 1e-9) };
}

function heading({ title }: Layout): string {
  if (!title) return '';
  const { subtitle } = title;
  const below = 26 + 21 * linesOf(title.text).length;
  return (
    text(title.text, TITLE.left, 28, TITLE.size) +
    (subtitle ? text(subtitle.text, TITLE.left, below, 12.5, { fill: subtitle.font?.color }) : '')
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

/** Arranges the entries of the legend in rows. A name that is too long for a row is wrapped. */
function legendOf(traces: readonly Trace[], width: number) {
  const { left, key, gap, row, line } = LEGEND;
  let x = left;
  let y = 0;
  let height = 0;
  const keys = traces
    .filter(({ name, showlegend }) => showlegend ?? Boolean(name))
    .map((trace) => {
      const name = wrapText(trace.name, width - left - key - 8, FONT);
      const size = key + textWidth(name, FONT) + gap;
      if (x > left && x + size > width) [x, y] = [left, height];
      height = Math.max(height, y + row + line * (linesOf(name).length - 1));
      x += size;
      return { trace: { ...trace, name }, x: x - size, y };
    });
  return { keys, height };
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
