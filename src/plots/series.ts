/** Draws both sides of a claim along a run. */

import { type Scales, scalesOf } from '../api/axisScales.js';
import type { Series } from '../api/seriesData.js';
import type { Coordinate, ErrorBars, Figure, FigureAxis, Marker, ScatterTrace } from './figure.js';
import { displaySymbol, notation } from './notation.js';
import { chooseWindow, type PlotWindow, plottable, type WorstPoint } from './plotWindow.js';
import { logTicks, shortNumber } from './scales.js';
import { axis, frame, type Heading, type Theme, type ThemeName, themeOf, translucent } from './theme.js';

/** The options of {@link seriesFigure}. */
export interface SeriesFigureOptions extends Heading {
  readonly theme?: ThemeName;
  /** Default: chosen from the shape of the bound. */
  readonly scales?: Scales;
  /** Worst cases over the function class, to show as circles. */
  readonly worst?: readonly WorstPoint[];
  /** The legend entries of several series. Default: their titles. */
  readonly names?: readonly string[];
  readonly height?: number;
}

/**
 * Plots the measured quantity and the bound against the iteration. Single runs are faint, their mean or the worst run is bold,
 * and violations are marked.
 *
 * @example
 * seriesFigure(series('gd/convex-last-iterate-exact', { set: { h: 1 }, steps: 20 }));
 */
export function seriesFigure(series: Series | readonly Series[], options: SeriesFigureOptions = {}): Figure {
  const all = [series].flat() as readonly Series[];
  const theme = themeOf(options.theme);
  const scales = options.scales ?? scalesOf(all);
  const [first] = all;
  const view = chooseWindow(all, scales, options.worst);
  const several = all.length > 1;
  const data = [
    ...all.flatMap((one, i) => {
      const color = several ? theme.series[i % theme.series.length] : theme.measured;
      return tracesOf(one, { theme, view, color, name: several ? (options.names?.[i] ?? one.title) : undefined });
    }),
    ...worstTrace(options.worst ?? [], theme, view),
  ];
  const label = notation(first.latex.left);
  const expected = first.quantifier === 'in-expectation';
  return {
    data,
    layout: frame(theme, headingOf(all, options), {
      xaxis: axis(theme, first.index === 'row' ? '' : `<i>${first.index}</i>`, { ...xTicks(all, view), ...view.x }),
      yaxis: axis(theme, expected ? `E[${label}]` : label, {
        ...(view.logY ? logTicks(view.y.range, 'power') : {}),
        ...view.y,
      }),
      hovermode: 'x unified',
      ...(options.height && { height: options.height }),
    }),
  };
}

/**
 * Returns the ticks of the horizontal axis: iteration counts written out in full, a single tick for a single point, and
 * none if the points are not iterations.
 */
function xTicks(all: readonly Series[], { logX, x }: PlotWindow): FigureAxis {
  const at = [...new Set(all.flatMap(({ at }) => at))];
  if (all[0].index === 'row') return { tickvals: [], ticktext: [] };
  if (at.length === 1) return { tickvals: at, ticktext: at.map(String) };
  return logX ? logTicks(x.range, 'count') : {};
}

interface TraceStyle {
  readonly theme: Theme;
  readonly view: PlotWindow;
  readonly color: string;
  /** The legend entry, if the figure has several series. */
  readonly name?: string;
}

function tracesOf(series: Series, style: TraceStyle): ScatterTrace[] {
  return [
    ...individualRunsTrace(series, style),
    ...bandTraces(series, style),
    measuredTrace(series, style),
    boundTrace(series, style),
    ...violationTrace(series, style),
  ];
}

/** With fewer points, a series is drawn with markers instead of a line. */
const MIN_LINE_POINTS = 3;

function individualRunsTrace({ at, runs }: Series, { view, color, name }: TraceStyle): ScatterTrace[] {
  if (runs.length === 0) return [];
  const few = at.length < MIN_LINE_POINTS;
  const gap: Coordinate[] = [null];
  // If there is only one point, the runs are spread horizontally so that they do not overlap.
  const jitter = (run: number): number =>
    at.length === 1 ? JITTER_WIDTH * (run / Math.max(1, runs.length - 1) - 0.5) : 0;
  return [
    {
      ...group(name),
      type: 'scatter',
      mode: few ? 'markers' : 'lines',
      name: name ? `${name}: single runs` : 'single runs',
      x: runs.flatMap((_, run) => [...at.map((k) => plottable(k + jitter(run), view.logX)), ...gap]),
      y: runs.flatMap((values) => [...values.map((value) => plottable(value, view.logY)), ...gap]),
      line: { color: translucent(color, 0.35), width: 1 },
      ...(few && { marker: { color: translucent(color, 0.35), size: 6 } }),
      hoverinfo: 'skip',
      showlegend: name === undefined,
    },
  ];
}

/** The width of that spread, in units of the horizontal axis. */
const JITTER_WIDTH = 0.5;

/** Draws the confidence band of the mean. A series with few points gets error bars instead. */
function bandTraces({ at, measured: { lower, upper } }: Series, { view, color, name }: TraceStyle): ScatterTrace[] {
  if (!lower || !upper || at.length < MIN_LINE_POINTS) return [];
  const x = at.map((k) => plottable(k, view.logX));
  const edge = {
    ...group(name),
    type: 'scatter',
    mode: 'lines',
    x,
    line: { width: 0, color },
    hoverinfo: 'skip',
  } as const;
  const title = name ? `${name}: 95 % band of the mean` : '95 % band of the mean';
  return [
    {
      ...edge,
      name: `${title}, lower end`,
      y: lower.map((value) => plottable(Math.max(value, view.bottom), view.logY)),
      showlegend: false,
    },
    {
      ...edge,
      name: title,
      y: upper.map((value) => plottable(Math.max(value, view.bottom), view.logY)),
      fill: 'tonexty',
      fillcolor: translucent(color, 0.2),
      showlegend: name === undefined,
    },
  ];
}

function errorBars({ values, lower, upper }: Series['measured'], color: string): ErrorBars | undefined {
  if (!lower || !upper) return undefined;
  return {
    type: 'data',
    symmetric: false,
    array: values.map((value, i) => plottable(upper[i] - value, false)),
    arrayminus: values.map((value, i) => plottable(value - lower[i], false)),
    color,
    thickness: 1.5,
  };
}

function measuredTrace({ at, measured, bound }: Series, { view, color, name }: TraceStyle): ScatterTrace {
  const { values, estimator } = measured;
  const few = at.length < MIN_LINE_POINTS;
  const bars = few ? errorBars(measured, color) : undefined;
  return {
    ...group(name),
    type: 'scatter',
    mode: few ? 'markers' : 'lines',
    name: name ?? `measured: ${estimator}`,
    x: at.map((k) => plottable(k, view.logX)),
    y: values.map((value) => plottable(value, view.logY)),
    line: { color, width: 2.5 },
    ...(few && { marker: { color, size: 9 }, ...(bars && { error_y: bars }) }),
    customdata: values.map((value, i) => shortNumber(value / bound[i])),
    hovertemplate: `%{y:.4~g}, %{customdata} of the bound<extra>${name ?? 'measured'}</extra>`,
  };
}

const BOUND: Readonly<Record<string, string>> = { '<=': 'bound', '>=': 'lower bound' };

function boundTrace({ at, bound, is, latex }: Series, { theme, view, color, name }: TraceStyle): ScatterTrace {
  const single = at.length < MIN_LINE_POINTS;
  const title = BOUND[is] ?? 'claimed value';
  const ink = name ? color : theme.ink;
  return {
    ...group(name),
    type: 'scatter',
    mode: single ? 'markers' : 'lines',
    name: name ? `${name}: ${title}` : `${title}: ${notation(latex.right)}`,
    x: at.map((k) => plottable(k, view.logX)),
    y: bound.map((value) => plottable(value, view.logY)),
    line: { color: ink, width: name ? 1.5 : 2, dash: 'dash' },
    ...(single && { marker: { color: ink, size: 40, symbol: 'line-ew-open', line: { width: 2.5, color: ink } } }),
    hovertemplate: `%{y:.4~g}<extra>${name ? `${name}, ` : ''}${title}</extra>`,
  };
}

/** Highlights the points that violate the bound, with a cross at the first. */
function violationTrace(
  { index, at, violated, measured: { values } }: Series,
  { theme, view, name }: TraceStyle,
): ScatterTrace[] {
  const first = violated.findIndex(
    (is, i) => is && plottable(at[i], view.logX) !== null && plottable(values[i], view.logY) !== null,
  );
  if (first < 0) return [];
  const where = index === 'row' ? 'breaks the bound' : `breaks the bound at <i>${index}</i> = ${at[first]}`;
  return [
    {
      ...group(name),
      type: 'scatter',
      mode: 'lines+markers',
      name: name ? `${name}: ${where}` : where,
      x: at.map((k) => plottable(k, view.logX)),
      y: values.map((value, i) => (violated[i] ? plottable(value, view.logY) : null)),
      line: { color: theme.violated, width: 3 },
      marker: { color: theme.violated, size: at.map((_, i) => (i === first ? 11 : 0)), symbol: 'x' },
      hoverinfo: 'skip',
    },
  ];
}

function worstTrace(worst: readonly WorstPoint[], theme: Theme, view: PlotWindow): ScatterTrace[] {
  const points = worst.filter(
    ({ k, value }) => plottable(k, view.logX) !== null && plottable(value, view.logY) !== null,
  );
  if (points.length === 0) return [];
  return [
    {
      type: 'scatter',
      mode: 'markers',
      name: 'exact worst case',
      x: points.map(({ k }) => k),
      y: points.map(({ value }) => value),
      marker: worstMarker(theme),
      hovertemplate: '%{y:.6~g}<extra>exact worst case</extra>',
    },
  ];
}

/** The marker of a worst case: an open circle, which stays visible on top of the bound. */
export function worstMarker(theme: Theme): Marker {
  return { color: theme.paper, size: 9, symbol: 'circle', line: { color: theme.exact, width: 2.5 } };
}

function group(name: string | undefined): { legendgroup?: string } {
  return name === undefined ? {} : { legendgroup: name };
}

function headingOf(all: readonly Series[], { title, subtitle }: SeriesFigureOptions): Heading {
  const [{ outside, scenario, params }] = all;
  const testCase = [
    scenario,
    ...Object.entries(params).map(([symbol, value]) => `${displaySymbol(symbol)} = ${shortNumber(value)}`),
  ].join(', ');
  const description = outside ? `${testCase}; nothing is claimed here` : testCase;
  return { title, subtitle: subtitle ?? (all.length === 1 ? description : undefined) };
}
