/** Draws bounds on the squared gradient norm next to the measured values, with a row for each method. */

import type { Figure, Trace } from './figure.ts';
import { axis, frame, themeOf } from './theme.ts';

/** One method on one data set, from one initial point. */
export interface NetworkRow {
  readonly method: string;
  readonly data: string;
  readonly seed: number;
  /** The squared gradient norm at the initial point, and both sides of the theorem's claim at the end. */
  readonly initial: number;
  readonly measured: number;
  readonly bound: number;
}

export interface NetworkTable {
  readonly title: string;
  /** The lines below the title. */
  readonly notes: readonly string[];
  readonly rows: readonly NetworkRow[];
}

/** Smaller ratios are drawn here, since a line search can reach the rounding errors. */
const FLOOR = 1e-6;

export function networkFigure({ title, notes, rows }: NetworkTable, theme = themeOf()): Figure {
  const methods = [...new Set(rows.map(({ method }) => method))];
  const xOf = (row: NetworkRow, side: 'measured' | 'bound'): number => Math.max(FLOOR, row[side] / row.initial);
  // Each case has its own height. Otherwise a value could seem to exceed the bound of another case.
  const yOf = (row: NetworkRow): number => {
    const cases = rows.filter(({ method }) => method === row.method);
    return methods.indexOf(row.method) + 0.7 * ((cases.indexOf(row) + 0.5) / cases.length - 0.5);
  };
  const pairs: Trace = {
    name: 'one data set and initial point',
    type: 'scatter',
    mode: 'lines',
    x: rows.flatMap((row) => [xOf(row, 'measured'), xOf(row, 'bound'), null]),
    y: rows.flatMap((row) => [yOf(row), yOf(row), null]),
    line: { color: theme.muted, width: 0.4 },
  };
  const trace = (name: 'measured' | 'bound', color: string, symbol: string): Trace => ({
    name,
    type: 'scatter',
    mode: 'markers',
    x: rows.map((row) => xOf(row, name)),
    y: rows.map(yOf),
    marker: { color, symbol, size: 5 },
  });
  const heading = { title, subtitle: notes.join('<br>') };
  const layout = frame(theme, heading, {
    height: 800,
    margin: { l: 72, r: 24, t: 128, b: 60 },
    xaxis: axis(theme, 'mean or smallest squared gradient norm, divided by its initial value', {
      type: 'log',
      tickvals: [FLOOR, 1e-4, 0.01, 1, 100, 1e4, 1e6],
      ticktext: ['≤ 10⁻⁶', '10⁻⁴', '10⁻²', '1', '10²', '10⁴', '10⁶'],
    }),
    yaxis: axis(theme, '', { range: [methods.length - 0.3, -0.7], tickvals: [...methods.keys()], ticktext: methods }),
    shapes: [
      { type: 'line', x0: 1, x1: 1, y0: 0, y1: 1, yref: 'paper', line: { color: theme.muted, dash: 'dash', width: 1 } },
    ],
  });
  return { data: [pairs, trace('measured', theme.measured, 'circle'), trace('bound', theme.ink, 'diamond')], layout };
}
