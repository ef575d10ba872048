/** Draws measured values on log-log axes, with a fitted and a claimed power law. */

import { fitLine } from '../numerics/fitLine.js';
import type { Figure, ScatterTrace } from './figure.js';
import { logTicks, paddedRange, shortNumber } from './scales.js';
import { axis, frame, type Heading, type ThemeName, themeOf } from './theme.js';

/** Values that decay like a power of k, with the fitted and the claimed exponent. */
export interface RatePoints {
  readonly k: readonly number[];
  readonly values: readonly number[];
  /** The slope in ln(value) = intercept + slope ln(k). Default: a least-squares fit. */
  readonly slope?: number;
  /** Default: the line passes through the geometric mean of the points. */
  readonly intercept?: number;
  /** The claimed exponent. */
  readonly claimed: number;
  /** The label of the vertical axis in HTML, such as 'f(x<sub>k</sub>) − f*'. */
  readonly label?: string;
  /** The symbol on the horizontal axis. Default 'k'. */
  readonly index?: string;
}

/** The options of {@link rateFigure}. */
export interface RateFigureOptions extends Heading {
  readonly theme?: ThemeName;
  readonly height?: number;
}

/**
 * Plots values on log-log axes, with the fitted slope, and the claimed slope through the first point.
 *
 * @example
 * rateFigure({ k: [1, 10, 100], values: [1, 0.1, 0.01], claimed: -1 });
 */
export function rateFigure(rate: RatePoints, options: RateFigureOptions = {}): Figure {
  const theme = themeOf(options.theme);
  const { index = 'k' } = rate;
  const points = rate.k.flatMap((k, i) => {
    const value = rate.values[i];
    return k > 0 && value > 0 && Number.isFinite(value) ? [{ k, value }] : [];
  });
  const x = points.map(({ k }) => k);
  const y = points.map(({ value }) => value);
  const logs = (values: readonly number[]): number[] => values.map(Math.log);
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const slope = rate.slope ?? fitLine(logs(x), logs(y)).slope;
  const intercept = rate.intercept ?? mean(logs(y)) - slope * mean(logs(x));
  const powerLaw = (exponent: number, start: number): number[] =>
    x.map((k) => Math.exp(start + exponent * Math.log(k)));
  const claimedStart = points.length > 0 ? Math.log(y[0]) - rate.claimed * Math.log(x[0]) : 0;
  const lines: [string, string, number[], 'solid' | 'dash'][] = [
    [`fitted: ${power(index, slope)}`, theme.measured, powerLaw(slope, intercept), 'solid'],
    [`claimed: ${power(index, rate.claimed)}`, theme.ink, powerLaw(rate.claimed, claimedStart), 'dash'],
  ];
  const [xRange, yRange] = [paddedRange(x, true, 0.04), paddedRange(y, true, 0.08)];
  return {
    data: [
      {
        type: 'scatter',
        mode: 'markers',
        name: 'measured',
        x,
        y,
        marker: { color: theme.measured, size: 6, opacity: 0.6 },
        hovertemplate: '%{y:.4~g}<extra>measured</extra>',
      },
      ...lines.map(
        ([name, color, values, dash]): ScatterTrace => ({
          type: 'scatter',
          mode: 'lines',
          name,
          x,
          y: values,
          line: { color, width: 2, dash },
          hoverinfo: 'skip',
        }),
      ),
    ],
    layout: frame(theme, options, {
      xaxis: axis(theme, `<i>${index}</i>`, { type: 'log', range: xRange, ...logTicks(xRange, 'count') }),
      yaxis: axis(theme, rate.label ?? 'measured', { type: 'log', range: yRange, ...logTicks(yRange, 'power') }),
      hovermode: 'x unified',
      ...(options.height && { height: options.height }),
    }),
  };
}

/** Formats a power such as k^−0.5 as HTML. */
function power(index: string, exponent: number): string {
  return `<i>${index}</i><sup>${shortNumber(exponent).replace('-', '−')}</sup>`;
}
