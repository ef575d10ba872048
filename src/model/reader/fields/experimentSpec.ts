/**
 * The description of an experiment, in a row of the survey or in the `experiment` field of a user's theorem.
 * `src/engines/reproduce` validates and runs it.
 */

import type { Kernels } from '../../../numerics/kernels.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { CaseInput } from '../../definitions/caseSpec.ts';

/** A value for each parameter of an ablation that is tuned. @experimental */
export type Tuning = Readonly<Record<string, number>>;

/** The inputs of one run of an observation. @experimental */
export interface ObservationContext {
  /** Fashion-MNIST: 10,000 rows of 196 centered pixels and an intercept, whose mean squared norm is 1. */
  readonly data: {
    readonly rows: readonly Float64Array[];
    readonly labels: ArrayLike<number>;
    readonly classes: number;
  };
  readonly random: Stream;
  /** Fast inner products and updates for `Float64Array`. */
  readonly kernels: Kernels;
  /**
   * Evaluates the right side of the claim. The keys are its symbols and quantities as printed, such as `n` or `tr(D)`.
   */
  readonly bound: (values: Readonly<Record<string, number>>) => number;
  /** Ends the observation as inconclusive unless a hypothesis holds, which the text describes. */
  readonly assume: (holds: boolean, hypothesis: string) => void;
  /**
   * Computes a value, such as a trained network, once for all observations with the same seed and number of the run.
   * The name must determine it, and it must not be in the memory of `kernels`.
   */
  readonly shared: <Value>(name: string, compute: (random: Stream) => Value) => Value;
  /**
   * For a finding of the survey: measures the ablation at each point of its grid. Return these curves with the others.
   */
  readonly retuned: (measure: (tuning: Tuning) => readonly number[]) => Record<string, readonly number[]>;
}

/** The scale of an axis of a figure. */
export type AxisScale = 'log' | 'linear';

/**
 * An experiment: a problem and a sweep that replace those which `reproduce` would choose.
 *
 * @example
 * const problem = spectralQuadratic({ d: 100, spread: 1e4, start: 1 });
 * reproduce('gd/convex-last-iterate-exact', { on: on(problem, { h: 1 }), sweep: { k: [10, 1000] } });
 */
export interface ExperimentSpec {
  /** The test case, or a function of the swept variable that returns it. Required without `observe`. */
  readonly on?: CaseInput | ((swept: Readonly<Record<string, number>>) => CaseInput);
  /**
   * Measures named curves with code instead of a test case, with one number for each swept value. The curve `bound` is
   * optional. Of the others, `method` or else the first is tested against it, and `ablation` or else the second must
   * exceed it.
   */
  readonly observe?: (
    values: readonly number[],
    context: ObservationContext,
  ) => Readonly<Record<string, readonly number[]>>;
  /**
   * One variable with its first and last value. `k` is one long run. `T` is one run for each horizon, with the
   * parameters recomputed. Any other name is a parameter, or only the argument of `on`. If both ends are integers, so
   * are all values. Three or more increasing numbers are the values themselves.
   */
  readonly sweep: Readonly<Record<string, readonly [first: number, last: number, ...more: number[]]>>;
  /** The name of the claim whose left side is measured. Default: the first claim. */
  readonly claim?: string;
  /**
   * The name of an ablation in the theorem's field `without`. It must exceed the bound of the method, and slopes are
   * not compared.
   */
  readonly without?: string;
  /** Counts the iterations until the left side has fallen by this factor. For linear rates. */
  readonly stepsTo?: number;
  /** Averages the left side and the bound over the second half of each run. For noise floors. */
  readonly settles?: boolean;
  /** A constant or measure to put on the horizontal axis instead of the swept variable, such as 'kappa'. */
  readonly against?: string;
  /** The number of independent runs of a random method. Default 4. */
  readonly runs?: number;
  /** The number of points, evenly spaced on the horizontal axis. Default 13 for `k`, and otherwise 7. */
  readonly points?: number;
  /**
   * Runs on Fashion-MNIST with this model, as `--data` does. For a claim on generalization, the images are the
   * population.
   */
  readonly model?: 'logistic' | 'mlp';
  /** What a reader must know, such as the window in which the rate holds. */
  readonly note?: string;
  readonly xLabel?: string;
  readonly yLabel?: string;
  /** Default 'log'. A linear axis for k shows a linear rate. Any other linear axis needs `observe` or `without`. */
  readonly xScale?: AxisScale;
  readonly yScale?: AxisScale;
}
