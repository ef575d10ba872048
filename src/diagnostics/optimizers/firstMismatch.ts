/**
 * Compares the weights that an update rule predicts with those that an implementation returned for the same gradients,
 * allowing for rounding. The spacing of the weights is the relative distance between neighboring numbers in their
 * floating-point format.
 */

import { type OpenRun, type OptimizerRule, openRun, type RunWeights } from './openRun.js';

/** The first step `k` at which two runs differ, and their distance in units of the longest step so far. */
export interface Mismatch {
  readonly k: number;
  readonly distance: number;
}

/** The tolerance for float64 programs that order their operations differently, in units of the longest step. */
export const ROUNDING = 1e-9;
/** The tolerance if intermediate results are rounded to float32. */
export const SINGLE = 1e-5;

/**
 * Returns a function that must be called with the reference weights of each step in turn, and reports a mismatch.
 *
 * @param spacing - The relative spacing of the observed weights, if they are not float64.
 * @param stepError - A relative error that every step may have. It accumulates along the path.
 */
export function comparison(
  observed: RunWeights,
  { start }: OpenRun,
  tolerance = ROUNDING,
  spacing = 0,
  stepError = 0,
): (x: readonly number[], k: number) => Mismatch | undefined {
  let previous = start;
  let [longest, path] = [0, 0];
  return (x, k) => {
    // An edited rule may evaluate to a scalar, or read a variable that is never set.
    if (!Array.isArray(x)) return { k, distance: Infinity };
    let [distance, size, step] = [0, 0, 0];
    for (let i = 0; i < x.length; i++) {
      // Math.max propagates NaN, which then fails the comparison.
      distance = Math.max(distance, Math.abs(x[i] - observed[k][i]));
      step = Math.max(step, Math.abs(x[i] - previous[i]));
      size = Math.max(size, Math.abs(x[i]));
    }
    previous = x;
    longest = Math.max(longest, step);
    path += step;
    const allowed = tolerance * longest + stepError * path + (1e-15 + spacing) * (k + 2) * size;
    return distance <= allowed && Number.isFinite(size) ? undefined : { k, distance: distance / longest };
  };
}

/** A run of the implementation. */
export interface ObservedRun {
  readonly run: OpenRun;
  readonly weights: RunWeights;
  /** The relative spacing of the weights. It is present if the implementation computes in float32. */
  readonly spacing?: number;
}

/** Decay rates closer to 1 get no larger allowance. Otherwise a fit could buy any tolerance by moving one toward 1. */
const LARGEST_DECAY = 0.9999;

/**
 * Bounds the relative error of a step that comes from storing a decay rate beta, or its powers, in float32. Their rounding error
 * of 2^-25 changes 1 - beta^k by up to 2^-25/(1 - beta) of itself, in the same direction at every step: 3e-5 for beta = 0.999.
 */
export function float32StepError({ settings }: OptimizerRule): number {
  const decay = Math.max(0, ...Object.values(settings).filter((value) => value < 1));
  return 2 ** -25 / (1 - Math.min(decay, LARGEST_DECAY));
}

/** Finds the first step at which an update rule differs from an observed run. */
export function firstMismatch(
  rule: OptimizerRule,
  { run, weights, spacing }: ObservedRun,
  tolerance: number,
): Mismatch | undefined {
  const compare =
    tolerance > ROUNDING && spacing
      ? comparison(weights, run, tolerance, spacing, float32StepError(rule))
      : comparison(weights, run, tolerance);
  let mismatch: Mismatch | undefined;
  openRun(rule, run, (x, k) => (mismatch = compare(x, k)) !== undefined);
  return mismatch;
}

/** Returns whether an update rule reproduces all observed runs. */
export const reproduces = (rule: OptimizerRule, observed: readonly ObservedRun[], tolerance: number): boolean =>
  observed.every((one) => !firstMismatch(rule, one, tolerance));
