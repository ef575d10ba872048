/**
 * The figure of a claim with an unspecified constant C, such as `gap = O(L*D^2/k)`.
 *
 * Each line is a "profile": the smallest C that the runs allow, while one quantity such as k or the dimension grows.
 * The "box" is the range of problem sizes within which the search varied all quantities together.
 */
import { maxOf, minOf } from '../../common/arrays.ts';
import type { OrderProfile, OrderResult } from '../../engines/testing/verdict/verdict.ts';
import type { Figure, Trace } from './figure.ts';
import { axis, frame, type Heading, type ThemeName, themeOf } from './theme.ts';

/** The options of {@link orderFigure}. */
export interface OrderFigureOptions extends Heading {
  readonly theme?: ThemeName;
}

/** Larger constants are left out, since they would flatten all others. */
const LARGEST = 1e30;

/**
 * Plots the measured constant of an O(·) claim against each quantity that grows, on logarithmic axes. A true claim is
 * flat along every line. Open markers are beyond the box that was searched globally, and error bars are two standard
 * errors.
 *
 * @example
 * const rate = theorem({
 *   assumes: ['convex', 'smooth(L)', 'minimizer'],
 *   method: 'x+ = x - ∇f(x)/L',
 *   claim: 'gap = O(L*D^2/k)',
 * });
 * orderFigure(check(rate, { quick: true }).order!);
 */
export function orderFigure({ profiles }: OrderResult, options: OrderFigureOptions = {}): Figure {
  const theme = themeOf(options.theme);
  const variables = [...new Set(profiles.map(({ variable }) => variable))];
  const trace = ({ variable, term, trend, points: all }: OrderProfile): Trace => {
    const points = all.filter(({ constant }) => constant > 0 && constant < LARGEST);
    const color = theme.series[variables.indexOf(variable) % theme.series.length];
    return {
      type: 'scatter',
      mode: 'lines+markers',
      name: `${variable}${term === undefined ? '' : `, term ${term + 1}`}${trend === 'flat' ? '' : ` (${trend})`}`,
      x: points.map(({ size }) => size),
      y: points.map(({ constant }) => constant),
      line: { color, width: trend === 'flat' ? 1.5 : 3, dash: (['solid', 'dash', 'dot'] as const)[(term ?? 0) % 3] },
      marker: { color, size: 7, symbol: points.map(({ isBeyondBox }) => (isBeyondBox ? 'circle-open' : 'circle')) },
      ...(points.some(({ low, high }) => low < high) && {
        error_y: {
          type: 'data',
          symmetric: false,
          color,
          thickness: 1,
          array: points.map(({ constant, high }) => high - constant),
          arrayminus: points.map(({ constant, low }) => Math.min(constant - low, 0.9 * constant)),
        },
      }),
    };
  };
  const data = profiles.map(trace);
  const logs = data.flatMap(({ y }) => y.map((constant) => Math.log10(constant as number)));
  // At least a decade is shown, so that a constant that levels off looks flat.
  const margin = Math.max(0.15, (1 - maxOf(logs) + minOf(logs)) / 2);
  return {
    data,
    layout: frame(theme, options, {
      xaxis: axis(theme, 'value of the growing quantity', { type: 'log' }),
      yaxis: axis(theme, 'smallest constant C', {
        type: 'log',
        ...(logs.length > 0 && { range: [minOf(logs) - margin, maxOf(logs) + margin] }),
      }),
      hovermode: 'closest',
    }),
  };
}
