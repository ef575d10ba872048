/** What one run does, and what it returns. */

import type { Measure } from '../../definitions/measure.ts';
import type { Method } from '../../definitions/method.ts';
import type { Measurements } from '../../definitions/subject.ts';
import type { RoundingErrors } from '../compare/compare.ts';

/** What the rows hold, and when they end. */
export interface RowPlan {
  readonly measures: readonly Measure[];
  /** Also give each symbol's value in the row before under its `previousKey`. */
  readonly previous: boolean;
  /** Tests whether a row can do without its rounding errors, each of which may cost a gradient. */
  readonly isClear?: (measurements: Measurements, initial: Trajectory['initial']) => boolean;
  /** Receives the last row of each of those iterations and the initial values. It stops the run by returning true. */
  readonly until?: (measurements: Measurements, initial: Trajectory['initial']) => boolean | undefined;
}

/** The measured values of one run. A row holds those of one iteration. */
export interface Trajectory {
  /** The values measured at k = 0, each under its `initialKey`. */
  readonly initial: Measurements;
  readonly rows: readonly Measurements[];
  /** The absolute rounding errors of the symbols in each row. */
  readonly roundingErrors: readonly RoundingErrors[];
}

/** What to run and to measure. */
export interface MethodPlan {
  readonly method: Method;
  /** The method's parameters, made by `methodParameters`. */
  readonly parameters: Readonly<Record<string, unknown>>;
  readonly measures: readonly Measure[];
  /** Also give the absolute rounding error of each symbol, in float64. */
  readonly roundingErrors: boolean;
}

/** What to run, and what to measure at which iterations. */
export interface TrajectoryPlan extends MethodPlan, RowPlan {
  /** The iterations whose rows are returned, in ascending order. */
  readonly at: readonly number[];
  /** Whether no caller has chosen those iterations, so that a method may leave some of them out. */
  readonly isSample?: boolean;
  readonly horizon: number;
}
