/**
 * Decides whether a curve exceeds its bound. Each point gets the test `exceedsBound` of `statistics.ts`: a bound on
 * every run fails at any excess beyond rounding, and a bound on the mean at a significant one. What follows depends on
 * the judge:
 *
 *     judgeDeclared                compareWithBound       A deterministic run decides. Random runs are repeated once.
 *     judgePlanned, judgeGiven     findConfirmedExcess    The excess must give a counterexample, as in `check`.
 */

import { maxOf } from '../../../common/arrays.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { CURVE_RESOLUTION } from '../../../model/simulation/tolerances.ts';
import { type Experiment, hasExplicitBound, underTestOf } from '../experiment/experiment.ts';
import { inconclusive, type Judgment, threeDigits } from '../experiment/judgment.ts';
import {
  exceedsBound,
  failingSides,
  type Point,
  type Sample,
  type Samples,
  type Statistic,
  standardError,
  summarize,
} from '../experiment/statistics.ts';
import type { Sweep, SweepOptions } from '../record/sweep.ts';
import { confirmViolation } from './confirmation.ts';

type Sampling = Pick<SweepOptions, 'runs' | 'seed'>;

/** The multiple of the bound that counts as clearly above it, even if a few runs do not make that significant. */
export const CLEAR_FACTOR = 1.5;
/** The standard errors by which a mean that passes may be above its bound. */
const STANDARD_ERRORS = 3;
/** The factor on the runs, and the change of the seed, with which a failed statistic is measured again. */
const MORE_RUNS = 4;
const SEED_OFFSET = 2 ** 30;

/** The comparison of a method with its bound at all points of a sweep. */
export interface BoundComparison {
  readonly points: readonly Point[];
  /** The smallest excess that counts, 1e-12 of the largest value. Below it, the error of the optimum dominates. */
  readonly resolution: number;
  /** Set unless the bound holds at every point. */
  readonly failure?: Judgment;
  /** Whether the failure could be a sampling error. */
  readonly needsMoreRuns?: boolean;
}

/**
 * Tests the bound at all points of a declared experiment.
 *
 * @param initial - The left side at the initial point, which sets the scale of its rounding errors.
 */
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
  const at = (i: number): string => `at ${spec.against ?? swept} = ${threeDigits(points[i].x)}`;
  const values = (i: number): string =>
    `${threeDigits(points[i].measured)}, but the bound is ${threeDigits(points[i].bound)}`;
  const describe = (i: number): string =>
    spec.stepsTo && Number.isNaN(points[i].measured)
      ? `${at(i)} a run misses the target, which the bound reaches in ${threeDigits(points[i].bound)} steps`
      : `${at(i)} the measured value is ${values(i)}`;
  const sides = samples.map((runs) => failingSides(claim, runs));
  const findPoint = (test: (runs: Samples) => boolean): number =>
    sides.findIndex((both) => both.some((runs) => test(aboveResolution(resolution, runs))));

  const exceeded = findPoint((runs) => exceedsBound(runs, statistic));
  if (exceeded >= 0) {
    const reason = `${describe(exceeded)}; boundlab check searches for a counterexample`;
    const needsMoreRuns = statistic.kind !== 'every-run' && samples[0].length > 1;
    return { points, resolution, failure: { status: 'bound exceeded', reason }, needsMoreRuns };
  }
  const diverged = points.findIndex(({ measured, bound }) => measured === Infinity && Number.isFinite(bound));
  if (diverged >= 0 && claim.is !== '>=') {
    const reason = `the method diverges: ${describe(diverged)}`;
    return {
      points,
      resolution,
      failure: { status: 'bound exceeded', reason },
      needsMoreRuns: statistic.kind === 'quantile',
    };
  }
  const missing = points.findIndex(({ measured, bound }) => !Number.isFinite(measured) || !Number.isFinite(bound));
  if (missing >= 0) return { points, resolution, failure: inconclusive(describe(missing)) };
  const undecided = findPoint((runs) => isSuspect(runs, statistic));
  if (undecided < 0) return { points, resolution };
  const failure = inconclusive(`${at(undecided)} the runs give ${values(undecided)}; use more runs`);
  return { points, resolution, failure, needsMoreRuns: true };
}

/** Keeps only the excesses that are positive and above the resolution. */
export const aboveResolution = (resolution: number, runs: Samples): Sample[] =>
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

/** Tests the bound at all points of a planned or given experiment. Returns undefined if it holds. */
export function findConfirmedExcess({
  experiment,
  options,
  cases,
  samples,
  points,
  statistic,
}: Sweep): Judgment | undefined {
  const given = experiment.kind === 'given' ? experiment.given : undefined;
  if (!hasExplicitBound(experiment) || given?.isEstimated) return undefined;
  const suspects = samples.flatMap((runs, i) => {
    const { x, measured, bound } = points[i];
    const excess = runs.find(({ exceeds }) => exceeds);
    if (!excess || (measured <= CLEAR_FACTOR * bound && !exceedsBound(runs, statistic))) return [];
    // On a given problem, each point has its own copy of the theorem.
    const underTest = underTestOf(experiment, cases[i]);
    return [{ x, measured, bound, underTest, testCase: cases[i], iteration: excess.iteration }];
  });
  if (suspects.length === 0) return undefined;
  options.report('confirming an excess', 1);
  return confirmSuspects(suspects, experiment.spec.against ?? experiment.swept, options.seed, given?.whyInconclusive);
}

/** A point above the bound, with the run that shows it. */
interface Suspect extends Point {
  readonly underTest: TheoremUnderTest;
  readonly testCase: TestCase;
  readonly iteration?: number;
}

/**
 * Tries to turn an excess into a counterexample: at the first clear one, which needs the fewest samples, and at the
 * first of all, which has the shortest run.
 *
 * @param whyInconclusive - Set if an excess on this problem says nothing against the theorem.
 */
export function confirmSuspects(
  suspects: readonly Suspect[],
  variable: string,
  seed: number,
  whyInconclusive?: string,
) {
  const excess = `the measured value is above the bound at ${variable} = ${Number(suspects[0].x.toPrecision(6))}`;
  if (whyInconclusive) return { status: 'inconclusive', reason: `${excess}; ${whyInconclusive}` } as const;
  const clear = suspects.find(({ measured, bound }) => !(measured <= CLEAR_FACTOR * bound)) ?? suspects.at(-1)!;
  const isConfirmed = [...new Set([clear, suspects[0]])].some(({ underTest, testCase, iteration }) =>
    confirmViolation(underTest, testCase, seed, iteration),
  );
  if (isConfirmed)
    return { status: 'bound exceeded', reason: `${excess}, and a counterexample was confirmed` } as const;
  return {
    status: 'inconclusive',
    reason: `${excess}, but no counterexample was confirmed; test the theorem with check`,
  } as const;
}
