/** Draws the worst case and the claimed bound against the number of iterations. */

import type { Figure, Trace } from './figure.ts';
import { formatSignificant, logTicks, paddedRange } from './scales.ts';
import { axis, frame, type Heading, type ThemeName, themeOf } from './theme.ts';

/** The exact worst case of a claim and its bound, at one horizon. @experimental */
export interface HorizonPoint {
  readonly horizon: number;
  readonly value: number;
  readonly bound: number;
}

/** The options of {@link worstCaseFigure}. @experimental */
export interface WorstCaseFigureOptions extends Heading {
  readonly theme?: ThemeName;
  /** The label of the vertical axis, in HTML. */
  readonly label?: string;
  readonly height?: number;
}

/**
 * Plots the bound and the exact worst case against the horizon. The bound is loose where they differ.
 *
 * @experimental
 * @example
 * worstCaseFigure([{ horizon: 1, value: 1 / 6, bound: 1 / 2 }, { horizon: 2, value: 1 / 10, bound: 1 / 4 }]);
 */
export function worstCaseFigure(points: readonly HorizonPoint[], options: WorstCaseFigureOptions = {}): Figure {
  const theme = themeOf(options.theme);
  const visible = points
    .filter(({ horizon, value, bound }) => horizon > 0 && value > 0 && bound > 0 && Number.isFinite(value + bound))
    .sort((a, b) => a.horizon - b.horizon);
  const x = visible.map(({ horizon }) => horizon);
  const trace = (name: string, y: readonly number[], overrides: Partial<Trace>): Trace => ({
    type: 'scatter',
    mode: 'lines+markers',
    name,
    x,
    y,
    hovertemplate: `%{y:.6~g}<extra>${name}</extra>`,
    ...overrides,
  });
  const xRange = paddedRange(x, true, 0.04);
  const yRange = paddedRange(
    visible.flatMap(({ value, bound }) => [value, bound]),
    true,
    0.08,
  );
  return {
    data: [
      trace(
        'bound',
        visible.map(({ bound }) => bound),
        { mode: 'lines', line: { color: theme.ink, width: 2, dash: 'dash' } },
      ),
      trace(
        'exact worst case',
        visible.map(({ value }) => value),
        {
          line: { color: theme.exact, width: 1.5 },
          marker: { color: theme.paper, size: 9, symbol: 'circle', line: { color: theme.exact, width: 2.5 } },
          customdata: visible.map(({ value, bound }) => formatSignificant(bound / value)),
          hovertemplate: '%{y:.6~g}, bound/worst = %{customdata}<extra>exact worst case</extra>',
        },
      ),
    ],
    layout: frame(theme, options, {
      xaxis: axis(theme, 'horizon <i>T</i>', { type: 'log', range: xRange, ...logTicks(xRange, 'count') }),
      yaxis: axis(theme, options.label ?? 'worst case', { type: 'log', range: yRange, ...logTicks(yRange, 'power') }),
      hovermode: 'x unified',
      ...(options.height && { height: options.height }),
    }),
  };
}
