/**
 * Computes the statistics of an experiment: the mean or quantile of the runs at each point, the test of that statistic
 * against its bound, and the exponent of a power law with its interval.
 */

import { evaluate } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { fitLine } from '../../../numerics/fitLine.ts';
import { mean } from '../../../numerics/means.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { clopperPearsonUpper } from '../../testing/statistics/limits.ts';
import type { Cost } from './cost.ts';

/** One run at one point of a sweep. */
export interface Sample {
  readonly x: number;
  /**
   * The left side of the claim. With the option `stepsTo`, it is the number of iterations to reach a target, or NaN.
   */
  readonly value: number;
  readonly bound: number;
  /** The left side minus the right side, at the iteration at which the claim is tested. */
  readonly excess: number;
  /** Whether the excess is more than rounding error. For an equality it may be negative. */
  readonly exceeds: boolean;
  /** Whether a solver has stopped at its tolerance before this point, which then says nothing about its rate. */
  readonly hasStopped?: boolean;
  /** The iteration at which the claim is tested, if it is not the horizon. */
  readonly iteration?: number;
  /** On a given problem: the cost of the run up to this point. */
  readonly cost?: Cost;
  /** The constants, the parameters and the measured values, if the sample is one iteration of a run. */
  readonly scope?: Readonly<Record<string, Scalar>>;
}

/** The independent runs at one point. */
export type Samples = readonly Sample[];

/** How the runs at one point are combined, which follows from the claim's quantifier. */
export type Statistic =
  { readonly kind: 'every-run' | 'mean' } | { readonly kind: 'quantile'; readonly failureProbability: number };

export const MEAN: Statistic = { kind: 'mean' };

export interface Point {
  readonly x: number;
  readonly measured: number;
  readonly bound: number;
}

/** Exponents that differ by at most this much count as equal. */
export const SLOPE_TOLERANCE = 0.1;
/**
 * Runs are pooled into at most this many groups. A jackknife that deletes single runs is inconsistent for a quantile.
 */
const GROUPS = 10;
/** The upper quantiles of Student's t distribution with 1 to 9 degrees of freedom, by the level of a one-sided test. */
const STUDENT = {
  0.025: [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262],
  0.001: [318.31, 22.327, 10.215, 7.173, 5.893, 5.208, 4.785, 4.501, 4.297],
};

/** The probability of a false alarm at one point. */
const LEVEL = 0.001;

function variance(values: readonly number[]): number {
  const center = mean(values);
  return mean(values.map((value) => (value - center) ** 2));
}

export function summarize(samples: Samples, statistic = MEAN): Point {
  const values = samples.map(({ value }) => value);
  const measured =
    statistic.kind === 'quantile'
      ? values.sort((a, b) => a - b)[Math.max(0, Math.ceil((1 - statistic.failureProbability) * values.length) - 1)]
      : mean(values);
  return { x: mean(samples.map(({ x }) => x)), measured, bound: mean(samples.map(({ bound }) => bound)) };
}

/** Returns the points before the first whose measured value is not finite. */
export function finitePrefix(points: readonly Point[]): readonly Point[] {
  const end = points.findIndex(({ measured }) => !Number.isFinite(measured));
  return end < 0 ? points : points.slice(0, end);
}

export function statisticOf({ quantifier }: Claim, scope: Readonly<Record<string, number>>): Statistic {
  if (quantifier.kind !== 'with-probability') return { kind: quantifier.kind === 'every-run' ? 'every-run' : 'mean' };
  return { kind: 'quantile', failureProbability: evaluate(quantifier.delta, scope) };
}

/** Returns Student's 95% interval of the mean, for display. For more than ten runs it is up to 15% too wide. */
export function meanInterval(samples: Samples): { low: number; high: number } | undefined {
  const values = samples.map(({ value }) => value);
  const radius =
    STUDENT[0.025][Math.min(GROUPS, values.length) - 2] * Math.sqrt(variance(values) / (values.length - 1));
  return Number.isFinite(radius) ? { low: mean(values) - radius, high: mean(values) + radius } : undefined;
}

/** Fits a line on a logarithmic vertical axis, on which a linear rate is straight. */
export const fitLogarithms = (points: readonly Point[], floor = 0) =>
  fitLine(
    points.map(({ x }) => x),
    points.map(({ measured }) => Math.log(measured - floor)),
  );

/** Fits a line on log-log axes, on which a power law is straight. */
const fitLogLog = (points: readonly Point[], side: keyof Point) =>
  fitLogarithms(points.map((point) => ({ ...point, x: Math.log(point.x), measured: point[side] })));

/** Fits the exponent of a power law. It is NaN unless all values are positive and finite. */
export const exponentOf = (points: readonly Point[], side: 'measured' | 'bound' = 'measured'): number =>
  fitLogLog(points, side).slope;

/** Splits points into an earlier and a later half, which overlap. A curve follows a law only if both have its slope. */
export function halvesOf(points: readonly Point[]): (readonly Point[])[] {
  const half = (points.length >> 1) + 1;
  return [points.slice(0, half), points.slice(-half)];
}

/**
 * Points follow a power law if a line on log-log axes explains this fraction of their variance. The threshold is ours.
 */
const POWER_LAW_DETERMINATION = 0.95;

export function isPowerLaw(points: readonly Point[]): boolean {
  // On a short range, a geometric curve is nearly straight on log-log axes too.
  const least = Math.max(POWER_LAW_DETERMINATION, fitLogarithms(points).determination);
  return points.length > 2 && fitLogLog(points, 'measured').determination >= least;
}

/** Estimates the half-width of a slope's 95% interval, by a grouped jackknife over independent runs. */
export function jackknife(
  points: readonly Samples[],
  statistic: Statistic,
  slopeOf: (points: readonly Point[]) => number = exponentOf,
): number {
  const groups = Math.min(GROUPS, points[0].length);
  const without = (group: number): Point[] =>
    points.map((samples) =>
      summarize(
        samples.filter((_, run) => run % groups !== group),
        statistic,
      ),
    );
  const exponents = Array.from({ length: groups }, (_, group) => slopeOf(without(group)));
  return STUDENT[0.025][groups - 2] * Math.sqrt((groups - 1) * variance(exponents));
}

/** Returns the standard error of the mean excess. It is 0 for a single run. */
export function standardError(samples: Samples): number {
  const excesses = samples.map(({ excess }) => excess);
  return samples.length > 1 ? Math.sqrt(variance(excesses) / (samples.length - 1)) : 0;
}

/**
 * Tests whether the left side exceeds the bound at one point, by more than rounding and sampling error. A mean gets
 * Student's one-sided test, and a quantile the binomial test.
 */
export function exceedsBound(samples: Samples, statistic: Statistic): boolean {
  const failures = samples.filter(({ exceeds }) => exceeds).length;
  if (failures === 0 || statistic.kind === 'every-run' || samples.length === 1) return failures > 0;
  if (statistic.kind === 'quantile')
    return clopperPearsonUpper(samples.length - failures, samples.length, LEVEL) < 1 - statistic.failureProbability;
  const groups = Math.min(GROUPS, samples.length);
  const means = Array.from({ length: groups }, (_, group) =>
    mean(samples.filter((_, run) => run % groups === group).map(({ excess }) => excess)),
  );
  return mean(means) > STUDENT[LEVEL][groups - 2] * Math.sqrt(variance(means) / (groups - 1));
}

/** Returns the runs, and for an equality also their mirror image, since it fails below its right side too. */
export function failingSides({ is }: Pick<Claim, 'is'>, runs: Samples): Samples[] {
  if (is !== '=') return [runs];
  return [
    runs,
    runs.map((sample) => ({ ...sample, value: -sample.value, bound: -sample.bound, excess: -sample.excess })),
  ];
}

/** A run has diverged if its measure has grown by this factor. */
export const DIVERGENCE = 1e6;

export const hasDiverged = (points: readonly Point[]): boolean =>
  points[0].measured > 0 && points.at(-1)!.measured > DIVERGENCE * points[0].measured;
