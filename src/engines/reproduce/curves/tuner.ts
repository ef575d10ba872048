/**
 * Selects the parameters with which a curve ends lowest, on a grid. The survey retunes its ablations with it too.
 *
 * Take gradient descent on (x^2 + 9 y^2)/2 for 50 steps, and `{ eta: [0.03, 1] }`:
 *
 *     eta           0.03    0.05    0.1     0.2     0.5     1
 *     last value    2e-2    3e-3    1e-5    1e-9    1e+55   9e+90
 *
 * So 0.2 is selected. If the runs are random, the smallest of many means is too small on average. The runs that select
 * therefore have other seeds than those that are reported. If several values reach the accuracy of the optimum, the
 * one that gets there first is selected.
 */

import { minOf } from '../../../common/arrays.ts';
import { type Control, reporter } from '../../../common/control.ts';
import { DefinitionError } from '../../../common/errors.ts';
import { expectSize } from '../../../common/limits.ts';
import type { Tuning } from '../../../model/reader/fields/experimentSpec.ts';
import { inEngineSymbols } from '../../../model/simulation/text/describe.ts';
import { logGrid } from '../../../numerics/logGrid.ts';
import { hash } from '../../../numerics/random.ts';
import { shortValue } from '../experiment/judgment.ts';
import type { MeasuredCurve } from '../result/resultTable.ts';
import type { Curve } from './curve.ts';
import { type Job, type JobOptions, runCurves } from './runCurves.ts';
import { parametersAmong } from './standaloneMethod.ts';

/** The values of each parameter, in increasing order. */
export type Grid = Readonly<Record<string, readonly number[]>>;

/** Lists all combinations of the values of a grid. */
export function gridPoints(grid: Grid = {}): Tuning[] {
  let points: Tuning[] = [{}];
  for (const [name, values] of Object.entries(grid))
    points = points.flatMap((point) => values.map((value) => ({ ...point, [name]: value })));
  return points;
}

/** Returns the points with the smallest finite cost, in their order. */
export function bestPoints(points: readonly Tuning[], costs: readonly number[]): Tuning[] {
  const least = minOf(costs.filter(Number.isFinite));
  return points.filter((_, i) => Number.isFinite(least) && costs[i] === least);
}

/** Two positive numbers are the ends of a logarithmic range. Any other list is taken as it is. */
function valuesOf(given: readonly number[]): number[] {
  const [low, high, ...more] = given.toSorted((a, b) => a - b);
  const between = more.length === 0 && low > 0 ? logGrid(low, high) : [];
  return [...new Set([...given, ...between])].sort((a, b) => a - b);
}

/** A parameter that already has a value keeps it. */
function openParameters({ loaded, method, values }: Curve, ranges: Grid): string[] {
  const open = Object.entries(ranges).filter(([name]) => !(name in values));
  if (!loaded) return parametersAmong(method, values, Object.fromEntries(open.map(([name, [x]]) => [name, x])));
  const isParameter = (name: string): boolean =>
    Object.keys(inEngineSymbols(loaded.theorem, { [name]: 0 }))[0] in loaded.theorem.parameters;
  return open.map(([name]) => name).filter(isParameter);
}

/**
 * Returns the grid of each curve, which is empty if it has none of the parameters.
 *
 * @param ranges - The option `tune`.
 * @throws {@link DefinitionError} if a name would have no effect, or a grid is too large.
 */
export function gridsOf(curves: readonly Curve[], ranges: Grid): Grid[] {
  const reject = (problem: string, advice: string): never => {
    throw new DefinitionError({ where: 'tune', problem, advice });
  };
  if (Object.keys(ranges).length === 0) reject('it names no parameter', 'Write tune: { eta: [1e-3, 1] }.');
  const grids = curves.map((curve) =>
    Object.fromEntries(openParameters(curve, ranges).map((name) => [name, valuesOf(ranges[name])])),
  );
  const unused = Object.keys(ranges).find((name) => !grids.some((grid) => name in grid));
  if (unused !== undefined)
    reject(
      `no curve has a parameter "${unused}" without a value`,
      curves.some(({ values }) => unused in values)
        ? 'Remove its value, or do not tune it.'
        : 'Each method has its own names: SGD has eta, and Adam has alpha.',
    );
  for (const [i, grid] of grids.entries()) {
    const count = Object.values(grid).reduce((product, values) => product * values.length, 1);
    expectSize(
      'tune',
      `${curves[i].name} has`,
      count,
      'combinations of values',
      'Narrow the ranges, or list fewer values.',
    );
  }
  return grids;
}

/** The result of tuning one curve on one problem. */
export interface Selection {
  /** The job with the selected values. */
  readonly job: Job;
  readonly grid: Grid;
  readonly best: Tuning;
  readonly isRandom: boolean;
}

const SELECTION_RUNS = 3;
/** Each recorded point costs a pass over the data. All points are needed only to break a tie. */
const RECORDED_POINTS = { ends: 2, all: 200 };

/** Runs a job at each point of its grid, and returns it with the best values. If all diverge, it gets the first. */
export function tuneJob(
  job: Job,
  grid: Grid,
  { shared, seed, axis }: Pick<JobOptions, 'shared' | 'seed' | 'axis'>,
  control?: Control,
): Selection {
  const { curve } = job;
  const progress = reporter(control);
  const at = (point: Tuning): Job => ({ ...job, curve: { ...curve, values: { ...curve.values, ...point } } });
  const sampling = { shared, axis, seed: hash(seed, 'tuning') >>> 0, runs: SELECTION_RUNS };
  let isRandom = false;
  function measure(point: Tuning, maxPoints: number): MeasuredCurve {
    progress(`${curve.name}, trying ${describeTuning(point)}`);
    const [{ measured }] = runCurves([at(point)], { ...sampling, maxPoints }, { signal: control?.signal }).outcomes;
    isRandom ||= measured.runs > 1;
    return measured;
  }
  const points = gridPoints(grid);
  if (points.length === 1) return { job, grid, best: {}, isRandom };
  const lowest = bestPoints(
    points,
    points.map((point) => lastValue(measure(point, RECORDED_POINTS.ends))),
  );
  const arrivals = lowest.map((point) => (lowest.length > 1 ? arrival(measure(point, RECORDED_POINTS.all)) : 0));
  const [best = points[0]] = bestPoints(lowest, arrivals);
  return { job: at(best), grid, best, isRandom };
}

/** Curves that reach the accuracy of the optimum are equally low. */
const lastValue = ({ isSolved, points }: MeasuredCurve): number =>
  isSolved ? -Number.MAX_VALUE : (points.at(-1)?.value ?? Number.NaN);

/** Returns the cost after which a curve stays at its end. */
function arrival({ isSolved, points }: MeasuredCurve): number {
  const last = points.at(-1)!;
  return isSolved ? last.x : (points.findLast(({ value }) => value !== last.value)?.x ?? 0);
}

export const describeTuning = (point: Tuning): string =>
  Object.entries(point)
    .map(([name, value]) => `${name} = ${shortValue(value)}`)
    .join(', ');

/** Says how the values were selected, as in 'eta is tuned over 10 values, on other seeds'. */
export function describeGrid({ grid, isRandom }: Selection): string {
  const names = Object.keys(grid);
  if (names.length === 0) return 'not tuned';
  const count = gridPoints(grid).length;
  const range = names.length > 1 ? `are tuned over ${count} combinations` : `is tuned over ${count} values`;
  return `${names.join(' and ')} ${range}${isRandom ? ', on other seeds' : ''}`;
}

/** Names the selected values that are at an end of their range, since a better one may lie beyond it. */
export const describeEnds = ({ grid, best }: Selection): string[] =>
  Object.entries(best).flatMap(([name, value]) => {
    const end = value === grid[name][0] ? 'lower' : value === grid[name].at(-1) && 'upper';
    return end ? `${describeTuning({ [name]: value })} is at the ${end} end of its range` : [];
  });
