/**
 * Fits a linear rate to a curve that may end at a floor, and says how long such a curve must be followed.
 *
 * Take the error 0.9^k + 0.001, measured up to k = 1,000. A line through the logarithms of all points has the factor
 * 0.998, and one through the later half has 1.000. Neither is the rate. The fit has three steps:
 *
 *     the level          the mean over the second half of the run                              0.001
 *     the linear phase   the points before the curve comes within a margin of that level       k <= 51
 *     the factor         from log(error - level), on the later half of the linear phase        0.900
 *
 * The earlier half is left out, because the steep directions of a problem vanish first. The level counts as a floor,
 * and is subtracted, only if the curve has stopped falling there.
 *
 * Any curve gets a slope in this way. A line even explains 99% of the variance of log(1/k) on [T/2, T], but its slope
 * depends on T. So `isStraight` also compares the slopes on both halves of that range, which differ by a third.
 */

import { minOf } from '../../../common/arrays.ts';
import { mean } from '../../../numerics/means.ts';
import { fitLogarithms, halvesOf, type Point, SLOPE_TOLERANCE } from '../experiment/statistics.ts';

/** The linear phase ends at most this factor above the final level. */
const LARGEST_MARGIN = 30;
/** A curve that falls by less than this factor is too close to its floor for a rate. */
const LEAST_DECREASE = 4;
/** A level part may fall by this many standard deviations of its scatter, plus a relative rounding error. */
const LEVEL = { deviations: 3, rounding: 1e-6 };
/** A run is long enough to measure its floor if it is this many times as long as its linear phase. */
const SETTLED_LENGTH = 8;
/** A shorter phase may be one lucky step. */
const SHORTEST_PHASE = 8;
/** A curve without a floor gets the whole tolerance for its slopes only if its logarithm falls by this much. */
const FULL_LOG_DECREASE = 2;
/**
 * A phase that ends at a floor at k = T is too noisy for a fine test, so [T/4, T/2] is compared with [T/2, T].
 * Their slopes differ by 100% for a power law, and this is half of that.
 */
const TOLERANCE_ABOVE_FLOOR = 0.5;

export interface LinearPhase {
  /** The points to which the slope is fitted. */
  readonly fitted: readonly Point[];
  /** The points that must lie on a line. They extend the fitted ones to the end of the run, or back from a floor. */
  readonly tested: readonly Point[];
  /** The logarithm of the factor per iteration. */
  readonly slope: number;
  /** The level at which the curve has stopped falling. */
  readonly floor?: number;
  /** False if the curve starts near its floor, or reaches it at once. */
  readonly hasDecreased: boolean;
}

/** Selects the second half of the iterations, and at least two points. */
function laterHalf(points: readonly Point[]): readonly Point[] {
  const middle = (points[0]?.x + (points.at(-1)?.x ?? 0)) / 2;
  return points.filter(({ x }, i) => x >= middle || i >= points.length - 2);
}

function isLevel(tail: readonly Point[]): boolean {
  const { slope, intercept } = fitLogarithms(tail);
  const residuals = tail.map(({ x, measured }) => Math.log(measured) - intercept - slope * x);
  const scatter = Math.sqrt(mean(residuals.map((residual) => residual ** 2)));
  const change = Math.abs(slope) * (tail.at(-1)!.x - tail[0].x);
  return change <= LEVEL.deviations * scatter + LEVEL.rounding;
}

/**
 * Finds the linear phase of a curve, and fits its factor.
 *
 * @param points - Those above the rounding error, at increasing iterations with any spacing.
 * @param mayHaveFloor - Whether the theory allows a floor. If it does not, a curve that stalls gets the slope 0.
 */
export function fitLinearPhase(points: readonly Point[], mayHaveFloor: boolean): LinearPhase {
  const tail = laterHalf(points);
  const withoutFloor = { fitted: tail, tested: tail, slope: fitLogarithms(tail).slope, hasDecreased: true };
  if (!mayHaveFloor || tail.length < 3) return withoutFloor;

  const level = mean(tail.map(({ measured }) => measured));
  const fall = points[0].measured / level;
  // The margin is a quarter of the fall, on a logarithmic scale.
  const margin = Math.min(LARGEST_MARGIN, Math.sqrt(Math.sqrt(fall)));
  const end = points.findIndex(({ measured }) => measured < margin * level);
  const floor = isLevel(tail) ? level : undefined;
  if (!(fall >= LEAST_DECREASE && end >= 2)) return { ...withoutFloor, floor, hasDecreased: false };
  const fitted = laterHalf(points.slice(0, end));
  const tested =
    floor === undefined
      ? points.slice(end - fitted.length)
      : points.slice(0, end).filter(({ x }) => x >= fitted[0].x / 2);
  return { fitted, tested, slope: fitLogarithms(fitted, floor).slope, floor, hasDecreased: true };
}

/** Subtracts the slope on the earlier half of the tested points from the later one. A fall that slows gives > 0. */
export function slopeChangeOf({ tested, floor }: Pick<LinearPhase, 'tested' | 'floor'>): number {
  const [earlier, later] = halvesOf(tested).map((half) => fitLogarithms(half, floor).slope);
  return later - earlier;
}

function standardErrorOfSlope(points: readonly Point[], floor?: number): number {
  const { slope, determination } = fitLogarithms(points, floor);
  return Math.abs(slope) * Math.sqrt((1 / determination - 1) / (points.length - 2)) || 0;
}

/**
 * Tests whether the slopes on both halves of the tested points agree.
 *
 * @param interval - For random runs: the half-width of the 95% interval of {@link slopeChangeOf}.
 */
export function isStraight(phase: LinearPhase, interval = 0): boolean {
  const { tested, slope, floor } = phase;
  const errors = halvesOf(tested).map((half) => standardErrorOfSlope(half, floor));
  // In a curve that never rises, the error of one half may come from a kink.
  const swings = tested.some(({ measured }, i) => measured > tested[i - 1]?.measured);
  const scatter = LEVEL.deviations * (swings ? mean(errors) : minOf(errors));
  const tolerance =
    (floor === undefined ? SLOPE_TOLERANCE : TOLERANCE_ABOVE_FLOOR) * Math.abs(slope) +
    Math.max(scatter, interval || 0);
  // The slope of a sum of exponentials changes in proportion to its fall, so every such sum is straight for a while.
  const fall = Math.abs(fitLogarithms(tested, floor).slope) * (tested.at(-1)!.x - tested[0].x);
  const share = floor === undefined ? Math.min(1, fall / FULL_LOG_DECREASE) : 1;
  return Math.abs(slopeChangeOf(phase)) <= share * tolerance;
}

/**
 * Tests whether a curve has reached a floor, and has stayed there for long enough.
 *
 * @param expected - The length of the linear phase that is assumed for a curve that has hardly fallen.
 */
export function hasSettled(points: readonly Point[], expected: number): boolean {
  const { fitted, floor, hasDecreased } = fitLinearPhase(points, true);
  const length = Math.max(SHORTEST_PHASE, hasDecreased ? fitted.at(-1)!.x : expected);
  return floor !== undefined && points.at(-1)!.x >= SETTLED_LENGTH * length;
}

/** A line explains at least this share of the variance of the logarithms of a curve that falls steadily. */
const STEADY = 0.8;

/** Tests whether a curve swings so much that its factor depends on the iterations at which it is measured. */
export const oscillates = ({ fitted, floor }: LinearPhase): boolean =>
  fitLogarithms(fitted, floor).determination < STEADY;

/** A rise in this first part of the linear phase is a transient. */
const TRANSIENT = 1 / 4;

/**
 * Tests whether the mean of random runs rises before it reaches its floor, so that the fitted points may be a part of
 * one swing. A small rise can be chance. But the mean must then be within the sampling error of the lower value that
 * the fitted factor predicts.
 *
 * @param radii - For each point, the half-width of the 95% interval of its mean.
 */
export function risesAgain(phase: LinearPhase, points: readonly Point[], radii: readonly number[]): boolean {
  const { tested, slope, floor = 0 } = phase;
  const end = tested.at(-1)!.x;
  const isRise = (i: number, j: number): boolean => {
    const factor = Math.exp(Math.min(slope, 0) * (points[j].x - points[i].x));
    const predicted = floor + factor * (points[i].measured - floor);
    const error = Math.hypot(radii[j], factor * radii[i]);
    return points[j].measured > points[i].measured && points[j].measured - predicted > error;
  };
  return points.some(({ x }, j) => TRANSIENT * end <= x && x <= end && points.some((_, i) => i < j && isRise(i, j)));
}
