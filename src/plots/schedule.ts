/** Draws a learning-rate schedule next to linear decay. */

import type { Figure, ScatterTrace } from './figure.js';
import { axis, frame, type Heading, type ThemeName, themeOf } from './theme.js';

/** The options of {@link scheduleFigure}. */
export interface ScheduleFigureOptions extends Heading {
  readonly theme?: ThemeName;
  readonly height?: number;
}

/** Longer schedules are subsampled, since a screen cannot show more points. */
const MAX_POINTS = 2000;

/**
 * Plots a schedule at its best scale next to linear decay.
 *
 * @param rates - The learning rates, in any unit.
 * @param bestPeak - The schedule's best peak, relative to the best peak of linear decay.
 * @example
 * const rates = learningRates('cosine', 1000);
 * scheduleFigure('cosine', rates, scheduleCost(rates).bestPeak);
 */
export function scheduleFigure(
  name: string,
  rates: ArrayLike<number>,
  bestPeak: number,
  options: ScheduleFigureOptions = {},
): Figure {
  const theme = themeOf(options.theme);
  const count = Math.min(MAX_POINTS, rates.length);
  const x = Array.from({ length: count }, (_, i) => Math.round((i * (rates.length - 1)) / Math.max(1, count - 1)));
  const peak = Array.from(rates).reduce((largest, rate) => Math.max(largest, rate), 0);
  const linear = (k: number): number => 1 - (k + 1) / (rates.length + 1);
  const line = (title: string, y: readonly number[], color: string, dash?: 'dash'): ScatterTrace => ({
    type: 'scatter',
    mode: 'lines',
    name: title,
    x,
    y,
    line: { color, width: 2, ...(dash && { dash }) },
    hovertemplate: `%{y:.3~g}<extra>${title}</extra>`,
  });
  return {
    data: [
      line('linear decay, the best', x.map(linear), theme.ink, 'dash'),
      line(
        name,
        x.map((k) => (bestPeak * linear(0) * rates[k]) / peak),
        theme.measured,
      ),
    ],
    layout: frame(theme, options, {
      xaxis: axis(theme, 'step'),
      yaxis: axis(theme, 'learning rate, in peaks of linear decay'),
      hovermode: 'x unified',
      ...(options.height && { height: options.height }),
    }),
  };
}
