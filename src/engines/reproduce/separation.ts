/**
 * Decides whether a bound separates a method from its ablation: on one problem, the method satisfies the bound at every
 * point, and the ablation ends clearly above it. An excess is reported at once. `check` confirms it in high precision.
 */

import { maxOf } from '../../common/arrays.js';
import { CURVE_RESOLUTION } from '../../model/simulation/tolerances.js';
import type { Experiment } from './definition.js';
import { exceedsBound, type Point, type Samples, type Statistic, standardError, summarize } from './fit.js';
import { inconclusive, type Judgment, short } from './rules.js';
import type { SweepOptions } from './sweep.js';

type Sampling = Pick<SweepOptions, 'runs' | 'seed'>;

/** The ablation must end at this multiple of the bound. */
const CLEAR_FACTOR = 1.5;
/** A mean may be this many standard errors above its bound. */
const STANDARD_ERRORS = 3;
/**
 * A statistic that fails is measured once more, with this many times the runs and a seed that is larger by this much.
 */
const MORE_RUNS = 4;
const SEED_OFFSET = 2 ** 30;

/** The comparison of a method with its bound at all points of a sweep. */
export interface BoundComparison {
  readonly points: readonly Point[];
  /** Smaller differences may be rounding errors. */
  readonly resolution: number;
  /** Set unless the bound holds at every point. */
  readonly objection?: Judgment;
  /** Whether the objection could be a sampling error. */
  readonly needsMoreRuns?: boolean;
}

/** @param initial - The left side at the initial point, which sets the scale of its rounding errors. */
export function compareWithBound(
  { claim, spec, swept }: Pick<Experiment, 'claim' | 'spec' | 'swept'>,
  samples: readonly Samples[],
  statistic: Statistic,
  initial = 0,
): BoundComparison {
  const points = samples.map((runs) => summarize(runs, statistic));
  const sizes = points.map(({ measured }) => Math.abs(measured)).filter(Number.isFinite);
  // A count of iterations has no rounding error, and its target is far above that of the left side.
  const resolution = spec.stepsTo ? 0 : CURVE_RESOLUTION * Math.max(initial, maxOf(sizes));
  const at = (i: number): string => `at ${spec.against ?? swept} = ${short(points[i].x)}`;
  const values = (i: number): string => `${short(points[i].measured)}, but the bound is ${short(points[i].bound)}`;
  const describe = (i: number): string =>
    spec.stepsTo && Number.isNaN(points[i].measured)
      ? `${at(i)} a run misses the target, which the bound reaches in ${short(points[i].bound)} steps`
      : `${at(i)} the measured value is ${values(i)}`;
  const isEquality = claim.is === '=';
  const sides = samples.map((runs) => (isEquality ? [runs, mirrored(runs)] : [runs]));
  const findPoint = (test: (runs: Samples) => boolean): number =>
    sides.findIndex((both) => both.some((runs) => test(beyond(resolution, runs))));

  const exceeded = findPoint((runs) => exceedsBound(runs, statistic));
  if (exceeded >= 0) {
    const reason = `${describe(exceeded)}; boundlab check searches for a counterexample`;
    const needsMoreRuns = statistic.kind !== 'every-run' && samples[0].length > 1;
    return { points, resolution, objection: { status: 'bound exceeded', reason }, needsMoreRuns };
  }
  const diverged = points.findIndex(({ measured, bound }) => measured === Infinity && Number.isFinite(bound));
  if (diverged >= 0 && claim.is !== '>=') {
    const reason = `the method diverges: ${describe(diverged)}`;
    return {
      points,
      resolution,
      objection: { status: 'bound exceeded', reason },
      needsMoreRuns: statistic.kind === 'quantile',
    };
  }
  const missing = points.findIndex(({ measured, bound }) => !Number.isFinite(measured) || !Number.isFinite(bound));
  if (missing >= 0) return { points, resolution, objection: inconclusive(describe(missing)) };
  const undecided = findPoint((runs) => isSuspect(runs, statistic));
  if (undecided < 0) return { points, resolution };
  const objection = inconclusive(`${at(undecided)} the runs give ${values(undecided)}; use more runs`);
  return { points, resolution, objection, needsMoreRuns: true };
}

/** An equality also fails below its right side. */
const mirrored = (runs: Samples): Samples =>
  runs.map((sample) => ({ ...sample, value: -sample.value, bound: -sample.bound, excess: -sample.excess }));

/** Keeps only the excesses that are positive and above the resolution. */
const beyond = (resolution: number, runs: Samples): Samples =>
  runs.map((sample) => ({ ...sample, exceeds: sample.exceeds && !(sample.excess <= resolution) }));

/** Whether the statistic is above the bound by too much to pass, although the excess is not significant. */
function isSuspect(runs: Samples, statistic: Statistic): boolean {
  if (!runs.some(({ exceeds }) => exceeds)) return false;
  const { measured, bound } = summarize(runs, statistic);
  if (statistic.kind === 'quantile') return measured > bound;
  const excess = runs.reduce((sum, sample) => sum + sample.excess, 0) / runs.length;
  // A few runs with a heavy tail have a large standard error, which must not excuse a large excess.
  const isLarge = bound !== 0 && measured - bound > (CLEAR_FACTOR - 1) * Math.abs(bound);
  return isLarge || excess > STANDARD_ERRORS * standardError(runs);
}

/**
 * Measures with the given runs. If a statistic fails, fresh runs decide, because Student's test raises far more false
 * alarms than its level says when the values are skewed.
 */
export function runUntilDecided<Result extends { readonly comparison?: Pick<BoundComparison, 'needsMoreRuns'> }>(
  { runs, seed }: Sampling,
  measure: (sampling: Sampling) => Result,
): Result {
  const result = measure({ runs, seed });
  return result.comparison?.needsMoreRuns ? measure({ runs: MORE_RUNS * runs, seed: seed + SEED_OFFSET }) : result;
}

/**
 * Compares the ablation with the bound of the method's run, because the ablation may satisfy a bound of its own.
 *
 * @param ablation - Its points end where it diverges or misses the target. Without it, only the bound is tested.
 */
export function testSeparation(
  { claim }: Pick<Experiment, 'claim'>,
  { points, resolution, objection }: BoundComparison,
  ablation?: { readonly points: readonly Point[] },
): Judgment {
  if (objection) return objection;
  if (!ablation) return { status: 'measured' };
  const last = ablation.points.length - 1;
  if (last < 0) return inconclusive('the ablation has no finite value of the left side');
  const { measured } = ablation.points[last];
  const reason = `the ablation ends at ${short(measured)}, and the bound at ${short(points[last].bound)}`;
  if (isSeparated(claim, measured, points[last], resolution)) return { status: 'separated', reason };
  return inconclusive(`${reason}; a separation needs ${CLEAR_FACTOR} times the bound`);
}

/** Tests whether a value of an ablation is clearly beyond both the method and its bound. */
export function isSeparated(
  claim: Experiment['claim'],
  value: number,
  method: Omit<Point, 'x'>,
  resolution = 0,
): boolean {
  const { bound, measured } = method;
  const margin = Math.max(resolution, (CLEAR_FACTOR - 1) * Math.abs(bound));
  const isAbove = value > Math.max(bound, measured) + margin;
  const isBelow = value < Math.min(bound, measured) - margin;
  return isAbove || (claim.is === '=' && isBelow);
}
