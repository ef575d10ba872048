/** The `demo` field of a theorem. `src/reproduce` validates and runs it. */
import type { CaseInput } from '../simulation/caseSpec.js';

/**
 * A demonstration: a problem of realistic size on which the theorem's method shows the theorem's rate.
 *
 * @example
 * demo: {
 *   on: on(spectralDented({ d: 100, spread: 4, start: 1 }), coordinateSigns({ size: 1 }), { h: 1, c: 1 }),
 *   sweep: { T: [100, 1e5] },
 *   exponent: -1 / 2,
 * }
 */
export interface DemoSpec {
  /** The test case, or a function of the swept variable that returns it. If there are several, each point uses the best. */
  readonly on: DemoCases | ((swept: Readonly<Record<string, number>>) => DemoCases);
  /**
   * One variable with its first and last value. `k` is one long run. `T` is one run for each horizon, with the parameters
   * recomputed. Any other name is a parameter, or only the argument of `on`. If both ends are integers, so are all values.
   */
  readonly sweep: Readonly<Record<string, readonly [first: number, last: number]>>;
  /** The predicted slope on log-log axes. */
  readonly exponent: number;
  /** The name of the claim whose left side is measured. Default: the first claim. */
  readonly claim?: string;
  /** Counts the iterations until the left side has fallen by this factor. For linear rates. */
  readonly stepsTo?: number;
  /** A constant or measure to put on the horizontal axis instead of the swept variable, such as 'kappa'. */
  readonly against?: string;
  /** The number of independent runs of a random method. Default 4. */
  readonly runs?: number;
  /** The number of log-spaced points. Default 13 for `k`, and otherwise 7. */
  readonly points?: number;
  /** The range must cover 3 decades. Write 2 for a sample size, a number of workers or a spectral gap. */
  readonly minDecades?: 2 | 3;
  /** Why the method with its step reversed may show the same rate. Without it, the reversed method must fail. */
  readonly skipReversal?: string;
  /** Replaces an experiment that enumerates all outcomes by one that returns unbiased estimates of the same symbols. */
  readonly experiment?: { readonly observe: unknown; readonly shape?: object };
  /** What a reader must know, such as the window in which the rate holds. */
  readonly note?: string;
  readonly xLabel?: string;
  readonly yLabel?: string;
}

type DemoCases = CaseInput | readonly CaseInput[];
