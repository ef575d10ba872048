/**
 * Records a curve and its bound: it runs a method, and evaluates both sides of a claim at chosen iterations. Every rate
 * is measured here, for `survey`, `reproduce`, `run` and the page. Nothing is decided here.
 *
 * Take gradient descent with the step size 1/L on the Huber function with L = 1, kink 1 and x_0 = 4, and the false
 * claim `gap <= L*D^2/(5*k + 2)`. Then `recordCurve(run, [0, 1, 4])` returns
 *
 *     x    value    bound    excess    exceeds
 *     0    3.5      8        -4.5      false
 *     1    2.5      2.29      0.21     true
 *     4    0        0.73     -0.73     false
 *
 * `exceeds` says that the excess is more than the estimated rounding error, by the rule of
 * `simulation/compare/compare.ts`. That is not yet a violation: under a bound on the mean, single runs may well exceed
 * it.
 */

import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Measurements } from '../../../model/definitions/subject.ts';
import { type Comparer, comparer } from '../../../model/simulation/compare/compare.ts';
import { BYTES_PER_ROW, expectMemory } from '../../../model/simulation/memory.ts';
import type { Prepared } from '../../../model/simulation/run/prepareRuns.ts';
import { rowScope } from '../../../model/simulation/run/rowScope.ts';
import { hasStopped } from '../../../model/simulation/run/rowStates.ts';
import { measuredSymbols, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { type Streams, watchedStreams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { CostMeter } from '../experiment/cost.ts';
import type { Point, Sample } from '../experiment/statistics.ts';

/** One run of a method, before it starts. */
export interface Run {
  readonly underTest: TheoremUnderTest;
  readonly claim: Claim;
  /** False outside the hypotheses of the claim, where only its left side is recorded. */
  readonly hasBound: boolean;
  /** Whether the bound is drawn although the hypotheses fail, so that it need not be a number. */
  readonly ignoresHypotheses?: boolean;
  /** The method on its problem, and the random numbers of this run. */
  readonly prepared: Prepared;
  readonly streams: Streams;
  /** Counts the gradients and the rounds of communication. */
  readonly meter?: CostMeter;
}

/** Both sides of the claim at the iteration `x`. A side that has no value there is NaN. */
export interface Row extends Sample {
  /** Whether the claim applies, so that the row has a bound. */
  readonly applies: boolean;
  /** The ratio of the sides, as `Comparison` defines it. */
  readonly ratio: number;
  /** The indices of the row, and the values that the run has measured in it. */
  readonly measurements: Measurements;
  /** The constants, the parameters and the measured values, by their symbols. */
  readonly scope: Readonly<Record<string, Scalar>>;
}

const toNumber = floatField.toNumber;

export const compileClaim = ({
  claim,
  underTest,
  ignoresHypotheses,
}: Pick<Run, 'claim' | 'underTest' | 'ignoresHypotheses'>): Comparer =>
  comparer(claim, floatField, `theorem ${underTest.id}`, {
    isCurve: true,
    ignoresHypotheses,
    measured: measuredSymbols(underTest),
  });

/**
 * Runs the method once. An iteration has several rows if the claim is about each worker, for example.
 *
 * @param at - Increasing iterations, by default all. A theorem with its own computation ignores them, and returns all
 *   its rows.
 * @param until - Called at each of these iterations. It ends the run by returning true.
 */
export function recordCurve(run: Run, at?: readonly number[], until?: (point: Point) => boolean | undefined): Row[] {
  const { claim, hasBound, prepared, streams, meter } = run;
  const sides = compileClaim(run);
  const leftSymbols = freeSymbols(claim.left);
  function evaluateSides(scope: Row['scope']) {
    const applies = hasBound && sides.applies(scope);
    // At k = 0, there are no values of the previous iteration.
    const hasLeft = applies || leftSymbols.every((symbol) => symbol in scope);
    const measured = hasLeft ? toNumber(sides.left(scope)) : Number.NaN;
    return { x: toNumber(scope.k), measured, bound: applies ? toNumber(sides.right(scope)) : Number.NaN, applies };
  }

  const sidesOf = (measurements: Measurements, initial: Measurements) =>
    evaluateSides(rowScope(prepared.scope, { ...initial, ...measurements }, floatField));
  // Rounding errors can only excuse an excess.
  function isClear(measurements: Measurements, initial: Measurements): boolean {
    const { applies, measured, bound } = sidesOf(measurements, initial);
    return !applies || (claim.is === '<=' && measured < bound);
  }

  const costs = new Map<unknown, Sample['cost']>();
  const { scope, rows, roundingErrors } = prepared.run(streams, at, isClear, (measurements, initial) => {
    costs.set(measurements.k, meter?.read(measurements.k as number));
    return until?.(sidesOf(measurements, initial));
  });

  return rows.map((measurements, i) => {
    const values = rowScope(scope, measurements, floatField);
    const { x, measured, bound, applies } = evaluateSides(values);
    const errors = roundingErrors[i];
    const rounding = (): number => sides.rounding(values, errors);
    const comparison =
      applies &&
      sides.compare(floatField.of(measured), floatField.of(bound), values, sides.sumOfErrors(errors), rounding);
    return {
      x,
      value: measured,
      bound,
      excess: claim.is === '>=' ? bound - measured : measured - bound,
      exceeds: comparison && comparison.outcome === 'violated',
      hasStopped: hasStopped(values),
      cost: costs.get(measurements.k),
      applies,
      ratio: comparison ? comparison.ratio : Number.NaN,
      measurements,
      scope: values,
    };
  });
}

/** Selects the row with the largest excess, or with the largest value if none has a bound. */
export function worstRow(rows: readonly Row[]): Row {
  const bounded = rows.filter(({ applies }) => applies);
  if (bounded.length > 0) return bounded.reduce((a, b) => (b.excess > a.excess ? b : a));
  return rows.reduce((a, b) => (b.value > a.value ? b : a));
}

/** Groups the rows of a run by their iterations. */
export const byIteration = (rows: readonly Row[]): Map<number, Row[]> => Map.groupBy(rows, ({ x }) => x);

/**
 * Repeats a recording with independent random numbers. A method that draws none runs once.
 *
 * @param record - Returns one sample for each point. For progress reports, `total` gives the runs as far as known.
 * @param isKnownRandom - Whether the method has drawn a number at an earlier point of a sweep.
 * @returns The samples of all runs for each point.
 */
export function repeatRuns<T>(
  runs: number,
  streamsOf: (run: number) => Streams,
  record: (streams: Streams, run: number, total: () => number) => readonly T[],
  isKnownRandom = false,
): { byPoint: T[][]; isRandom: boolean } {
  let isRandom = isKnownRandom;
  const total = (): number => (isRandom ? runs : 1);
  const watched = watchedStreams(streamsOf(0), () => (isRandom = true));
  const byRun: (readonly T[])[] = [];
  byRun.push(record(watched, 0, total));
  expectMemory('runs', total(), byRun[0].length, BYTES_PER_ROW.sample, 'point');
  for (let run = 1; run < total(); run++) byRun.push(record(streamsOf(run), run, total));
  return { byPoint: byRun[0].map((_, point) => byRun.map((samples) => samples[point])), isRandom };
}
