/**
 * The public `run` and `reproduce`, which add the figure to the table of their use case, and show progress in a
 * notebook.
 */

import type { Curves } from '../api/experiments/curves.ts';
import { measureRates, type ReproduceOptions } from '../api/experiments/reproduce.ts';
import { type RunOptions, runMethods } from '../api/experiments/run.ts';
import type { Control } from '../common/control.ts';
import type { TableWithIterates } from '../engines/reproduce/result/resultTable.ts';
import { resultsText } from '../output/format/results.ts';
import type { Figure } from '../output/plots/figure.ts';
import { resultsFigure } from '../output/plots/results.ts';
import { INSPECT, withProgressBar } from './jupyter.ts';

/** The result of {@link run} and {@link reproduce}: one table and one figure. */
export interface Results extends TableWithIterates {
  /** Pass it to `Plotly.newPlot`, to `toSvg`, or to `saveSvg`. */
  readonly figure: Figure;
}

/** A console and a notebook print a summary, in place of thousands of lines. */
function withFigure(table: TableWithIterates): Results {
  const results = { ...table, figure: resultsFigure(table) };
  return Object.defineProperty(results, INSPECT, { value: () => resultsText(table) });
}

/**
 * Runs methods with the same problem, noise and measure. A theorem gives its method together with its bound.
 *
 * The parameters of a theorem that `at` does not set minimize the bound at the last iteration, with a penalty on
 * untypical values. Outside the hypotheses a curve has no bound, and its `note` says why.
 *
 * @param curves - Theorems or their ids, built-in methods or their names, update rules, and results of `at`. The keys
 *   of an object name the curves.
 * @returns One row for each curve and iteration. A run of more than 200 steps is recorded at up to 200 iterations.
 * @throws {@link InstanceError} if the problem lacks what a method needs, or a parameter has no value and none can be
 *   chosen.
 * @example
 * const on = Problem.fromScenario('large/spectral-dented', { noise: { variance: 0.1 } });
 * const SGD = loadTheorem('sgd/nonconvex-fixed-step').at({ eta: [0.01, '1/L'] });
 * run({ SGD, Adam: 'adam' }, { on, steps: 100 }).curves;
 */
export function run<Name extends string, Measured extends string>(
  curves: Curves<Name>,
  options: RunOptions<Measured>,
  control?: Control,
): Results {
  return withFigure(withProgressBar((bar) => runMethods(curves, options, control ?? bar)));
}

/**
 * Measures the rate of a theorem, and compares it with the rate of the bound.
 *
 * A theorem of the survey repeats the experiment of its cell. For any other, the assumptions select the problem, and
 * the bound selects the swept variable. Each option changes one part: `on` the problem, `set` a parameter or a quantity
 * of the problem, and `sweep` the horizontal axis. With `on`, it takes the curves of {@link run}.
 *
 * @returns The status `inconclusive` with a note if no problem or sweep fits.
 * @throws {@link DefinitionError} if the theorem states no rate.
 * @example
 * const [{ status, fitted }] = reproduce('momentum/nesterov-convex').curves; // 'same rate', about -2
 * reproduce('momentum/nesterov-strongly-convex', { set: { kappa: 1e4 } }).curves[0].boundRate; // '0.990^k'
 */
export function reproduce<Name extends string, Measured extends string>(
  curves: Curves<Name>,
  options: ReproduceOptions<Measured> = {},
  control?: Control,
): Results {
  return withFigure(withProgressBar((bar) => measureRates(curves, options, control ?? bar)));
}
