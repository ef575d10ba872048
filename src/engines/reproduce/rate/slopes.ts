/**
 * Fits the slopes of a measured curve and of its bound, and compares them.
 *
 *     bound               slope                                      fitted to
 *     C/k^p, C*kappa^p    the exponent, on log-log axes              the last two thirds of the points
 *     C*q^k               log q, on a logarithmic vertical axis      the later half of the points above the rounding
 *                                                                    error, or above a noise floor (linearPhase.ts)
 *
 * By default, a sweep over k has 13 log-spaced points in the first case, and 64 evenly spaced ones in the second.
 * Under the bound 1/k, the measured exponents -1.2, -1.05 and -0.8 are `faster`, the `same rate` and `slower`, since
 * exponents within 0.1 count as equal. Two values of log q count as equal within 10%.
 */

import { CURVE_RESOLUTION } from '../../../model/simulation/tolerances.ts';
import { hasFloor, readBoundSlope } from '../bound/boundDecay.ts';
import {
  type Experiment,
  FEWEST_POINTS,
  type GivenProblem,
  isAudited,
  showsLinearRate,
  sweepsIterations,
} from '../experiment/experiment.ts';
import { attainsRate, inconclusive, type Judgment, joinNotes, threeDigits } from '../experiment/judgment.ts';
import {
  exponentOf,
  halvesOf,
  hasDiverged,
  isPowerLaw,
  jackknife,
  meanInterval,
  type Point,
  SLOPE_TOLERANCE,
} from '../experiment/statistics.ts';
import type { Sweep } from '../record/sweep.ts';
import { fitLinearPhase, isStraight, type LinearPhase, oscillates, risesAgain, slopeChangeOf } from './linearPhase.ts';

export interface Fit {
  readonly points: readonly Point[];
  /** The slope of the measured curve. */
  readonly fitted: number;
  readonly boundSlope: number;
  /** The half-width of the 95% interval, if the runs are random. */
  readonly interval?: number;
  /** The same for the change of the slope along a linear phase. */
  readonly slopeChangeInterval?: number;
  /** The same for the mean at each point. */
  readonly radii?: readonly number[];
  /** Whether the error has fallen to the accuracy of the optimum. */
  readonly isSolved?: boolean;
}

/** The allowance for rounding in the length of a range that is measured, such as that of a distance. */
const DECADES_SLACK = 1e-6;
/** The decrease of log(error) along the flattest direction of a problem, after which a run shows its final rate. */
export const REVEALING_LOG_DECREASE = 2;

type Side = 'measured' | 'bound';

/** What a fit needs to know of an experiment of any kind. */
interface Axes extends Pick<Experiment, 'spec' | 'swept' | 'claim'> {
  readonly given?: GivenProblem;
  readonly isScaling?: boolean;
}

/** Returns the position of the first point that shows only rounding, or the error of a computed optimum, or else -1. */
export function findUnresolved({ given }: Axes, points: readonly Point[]): number {
  const resolution = Math.max(given?.accuracy ?? 0, CURVE_RESOLUTION * points[0]?.measured);
  return points.findIndex(({ measured }) => Math.abs(measured) < resolution);
}

/** Whether a run may have a floor: its bound has one, or it has no bound. */
export const mayHaveFloor = ({ claim }: Pick<Axes, 'claim'>, points: readonly Point[]): boolean =>
  hasFloor(claim) || points.every(({ bound }) => Number.isNaN(bound));

/** Fits the linear rate of the points above the rounding error. */
export function findLinearPhase(axes: Axes, points: readonly Point[]): LinearPhase {
  const end = findUnresolved(axes, points);
  return end < 0 ? fitLinearPhase(points, mayHaveFloor(axes, points)) : fitLinearPhase(points.slice(0, end), false);
}

/**
 * Selects the points to which a slope is fitted. For a power law they are the last two thirds, since the first are
 * often in a transient. If enough points have a bound, the others are outside the hypotheses, and are left out.
 */
export function fittedPoints(axes: Axes, all: readonly Point[]): readonly Point[] {
  if (showsLinearRate(axes)) return findLinearPhase(axes, all).fitted;
  const bounded = all.filter(({ bound }) => !Number.isNaN(bound));
  const points = bounded.length >= FEWEST_POINTS ? bounded : all;
  return points.slice(Math.floor(points.length / 3));
}

/** Fits the exponent, or for a linear rate the logarithm of the factor per iteration. */
export function fitSlope(axes: Axes, points: readonly Point[], side: Side = 'measured'): number {
  if (!showsLinearRate(axes)) return exponentOf(fittedPoints(axes, points), side);
  const curve = points.map((point) => ({ ...point, measured: point[side] }));
  const { slope, hasDecreased } = findLinearPhase(axes, curve);
  return hasDecreased || side === 'measured' ? slope : Number.NaN;
}

/** Fits both sides of the claim. Random runs also give an interval for the measured slope. */
export function fitSweep({ experiment, samples, points, statistic, ending }: Sweep): Fit {
  const intervalOf = (estimate: (points: readonly Point[]) => number): number | undefined =>
    samples[0].length > 1 ? jackknife(samples, statistic, estimate) : undefined;
  const interval = intervalOf((some) => fitSlope(experiment, some));
  const phase = showsLinearRate(experiment) ? findLinearPhase(experiment, points) : undefined;
  const slopeChangeInterval =
    phase &&
    intervalOf((some) => slopeChangeOf({ ...phase, tested: some.filter((_, i) => phase.tested.includes(points[i])) }));
  // The factor of a linear bound is read from its formula, since its floor may hide it in the points.
  const scope = phase && samples.flat().findLast(({ bound }) => !Number.isNaN(bound))?.scope;
  const ofFormula = scope && readBoundSlope(experiment.claim, scope as never);
  const boundSlope = ofFormula || fitSlope(experiment, points, 'bound');
  return {
    points,
    fitted: fitSlope(experiment, points),
    boundSlope,
    interval,
    slopeChangeInterval,
    radii: interval === undefined ? undefined : samples.map((runs) => radiusOf(meanInterval(runs))),
    isSolved: ending === 'accuracy' || ending === 'solver stopped',
  };
}

const radiusOf = ({ low, high } = { low: 0, high: 0 }): number => (high - low) / 2;

/** Returns how much another slope may differ, and still count as equal. For a linear rate, the limit is relative. */
export const toleranceOf = (axes: Axes, slope: number): number =>
  showsLinearRate(axes) ? SLOPE_TOLERANCE * Math.abs(slope) : SLOPE_TOLERANCE;

/** Subtracts two slopes. The result is positive if the first curve rises above the second as the sweep proceeds. */
export const slopeDeficit = (points: readonly Point[], slope: number, other: number): number =>
  (slope - other) * Math.sign(points.at(-1)!.x - points[0].x);

/** Compares the slopes on a problem on which a correct method is known to attain the rate of its bound. */
export function compareAuditedSlopes(axes: Axes, fit: Fit): Judgment {
  const { points, fitted, boundSlope, interval = 0 } = fit;
  const noSlope = whyNoSlope(axes, points);
  if (noSlope) return inconclusive(noSlope);
  const deficit = slopeDeficit(points, fitted, boundSlope);
  const tolerance = toleranceOf(axes, boundSlope);
  // In a scaling cell, a steeper slope does not pass either. It is inconclusive.
  const deviation = axes.isScaling ? Math.abs(deficit) : deficit;
  if (deviation <= tolerance) return { status: deficit < -tolerance ? 'faster' : 'same rate' };
  const isLinear = showsLinearRate(axes);
  const format = (slope: number): string => (isLinear ? Math.exp(slope).toFixed(5) : String(threeDigits(slope)));
  const reason = `the measured ${isLinear ? 'factor' : 'exponent'} is ${format(fitted)}, and that of the bound ${format(boundSlope)}`;
  return { status: deficit > interval ? 'slower' : 'inconclusive', reason };
}

/** Compares the slopes on any other problem. It never says `slower`, since the curve may still approach its bound. */
export function compareSlopes(axes: Axes, fit: Fit): Judgment {
  const doubt = whyNoSlope(axes, fit.points) ?? whyUncertain(axes, fit);
  if (doubt) return inconclusive(doubt);
  const judgment = compareAuditedSlopes(axes, fit);
  if (attainsRate(judgment)) return judgment;
  return inconclusive(
    'the measured values are below the bound, but still approach it; a longer sweep may show the rate',
  );
}

/** Describes the first fitted point that has no logarithm. */
function whyNoSlope(axes: Axes, points: readonly Point[]): string | undefined {
  const point = fittedPoints(axes, points).find(({ measured }) => !(measured > 0 && Number.isFinite(measured)));
  if (!point) return undefined;
  const cause = axes.spec.stepsTo ? 'the target was not reached' : `the measured value is ${point.measured}`;
  return `no slope can be fitted: ${cause} at ${threeDigits(point.x)}`;
}

/** Returns the reason why a sweep does not determine a slope: it is too noisy, too short, or not straight. */
function whyUncertain(axes: Axes, fit: Fit): string | undefined {
  const { points, fitted, boundSlope, interval = 0 } = fit;
  const deficit = slopeDeficit(points, fitted, boundSlope);
  const isClearlyFaster = deficit < -Math.max(interval, toleranceOf(axes, boundSlope));
  const isCertain = isClearlyFaster || interval <= toleranceOf(axes, boundSlope);
  const tooWide = isCertain ? undefined : `the interval +-${threeDigits(interval)} is too wide; use more runs`;
  if (showsLinearRate(axes))
    return whyNoFactor(axes, fit) ?? (Number.isFinite(boundSlope) ? tooWide : 'the bound has no fixed factor');
  const decades = Math.abs(Math.log10(points.at(-1)!.x / points[0].x));
  const required = sweepsIterations(axes) ? 3 : 2;
  if (!axes.given && !(decades >= required - DECADES_SLACK))
    return `the range covers ${threeDigits(decades)} decades, but ${required} are required`;
  if (isClearlyFaster || tooWide) return tooWide;
  if (!(Math.abs(boundSlope) > SLOPE_TOLERANCE)) return 'the bound hardly changes in this range';
  if (deficit > SLOPE_TOLERANCE) return undefined;
  const deficits = halvesOf(fittedPoints(axes, points)).map((part) => exponentOf(part) - exponentOf(part, 'bound'));
  const agree = deficits.every((ofHalf) => Math.abs(ofHalf) <= 2 * SLOPE_TOLERANCE);
  return agree ? undefined : 'the slopes agree on average, but not on both halves of the range';
}

/**
 * Returns the reason why the fitted slope is not a rate, if there is one. Nothing says that the error is a power of the
 * step size, for example, or that a method without a bound has a rate.
 */
export function whyNoRate(experiment: Experiment, fit: Fit): string | undefined {
  if (isAudited(experiment) || experiment.law === 'logarithm') return undefined;
  if (fit.points.length < FEWEST_POINTS) return `a slope needs ${FEWEST_POINTS} points`;
  if (showsLinearRate(experiment)) return whyNoFactor(experiment, fit);
  if (experiment.kind !== 'given') return undefined;
  const { points, boundSlope } = fit;
  const followsLaw = sweepsIterations(experiment)
    ? Number.isFinite(boundSlope) || isPowerLaw(fittedPoints(experiment, points))
    : isPowerLaw(points.filter(({ measured }) => Number.isFinite(measured)));
  return followsLaw ? undefined : 'the points follow no power law';
}

/** Returns the reason why a curve has no constant factor per iteration. */
function whyNoFactor(axes: Axes, fit: Fit): string | undefined {
  const { points, fitted, boundSlope, interval, slopeChangeInterval, radii, isSolved } = fit;
  if (hasDiverged(points)) return 'the method diverges';
  const phase = findLinearPhase(axes, points);
  // The caller reports a value that has no logarithm.
  if (phase.hasDecreased && Number.isNaN(fitted)) return undefined;

  const isAtFloor = phase.floor !== undefined;
  const isFinished = isAtFloor || isSolved || findUnresolved(axes, points) >= 0;
  const remedy = `try ${axes.given?.remedy ? `${axes.given.remedy}, or else ` : ''}a longer run`;
  const advice = isAtFloor ? 'a shorter step or less noise lowers the floor' : !isFinished && remedy;
  const explain = (cause: string): string => `${cause}: ${joinNotes('no rate is fitted', advice)}`;
  if (!phase.hasDecreased)
    return explain(`the error ${isAtFloor ? 'is near its floor from the start' : 'hardly falls'}`);
  // Random runs have an interval, which shows how uncertain their factor is.
  if (interval === undefined && oscillates(phase)) return explain('the error oscillates more than it falls');
  if (radii && risesAgain(phase, points, radii))
    return 'the mean error oscillates before it reaches its floor: no rate is fitted';
  const end = `k = ${phase.tested.at(-1)!.x}`;
  if (!isStraight(phase, slopeChangeInterval)) {
    if (fitted < 0 && slopeChangeOf(phase) > 0) return explain(`the curve is still slowing down at ${end}`);
    return `the curve is ${fitted < 0 ? 'still speeding up' : 'rising'} at ${end}: no rate is fitted`;
  }
  // While one steep direction dominates the error, the curve is a line too.
  const keepsPace = fitted >= (1 + SLOPE_TOLERANCE) * boundSlope;
  const mayBeTransient = !isFinished && !keepsPace && leastLogDecrease(axes, fit) < REVEALING_LOG_DECREASE;
  return mayBeTransient ? explain(`the curve may still slow down after ${end}`) : undefined;
}

/**
 * Returns the logarithm of the factor by which even the flattest direction of a given problem has fallen in a run.
 * No direction is slower than the bound. Without a bound, the factor of gradient descent is used.
 */
const leastLogDecrease = ({ given }: Axes, { points, boundSlope }: Fit): number =>
  given ? (-boundSlope || 1 / given.kappa) * points.at(-1)!.x : Number.POSITIVE_INFINITY;

/** Tests for a floor in a run that ends before the flattest direction must have fallen by a tenth. */
export const mayBePlateau = (experiment: Experiment, fit: Fit): boolean =>
  showsLinearRate(experiment) &&
  findLinearPhase(experiment, fit.points).floor !== undefined &&
  Math.exp(-leastLogDecrease(experiment, fit)) > 0.9;
