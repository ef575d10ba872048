/** Compares the measured slope of a sweep with the slope of the bound, and confirms any excess over the bound. */
import { confirmViolation } from './confirmation.js';
import { type Demo, hasExplicitBound, sweepsIterations } from './definition.js';
import { exceedsBound, exponentOf, jackknife, type Point, summarize } from './fit.js';
import type { Sweep } from './sweep.js';

export interface Fit {
  readonly points: readonly Point[];
  readonly fitted: number;
  readonly boundSlope: number;
  /** The half-width of the 95% interval, if the runs are random. */
  readonly interval?: number;
}

export interface Judgment {
  readonly status: 'separated' | 'same rate' | 'faster' | 'bound exceeded' | 'inconclusive';
  readonly reason?: string;
}

/** Slopes that differ by at most this much count as equal. */
export const TOLERANCE = 0.1;
/** The ends of a range that is measured, such as a distance, are subject to rounding. */
const DECADES_SLACK = 1e-6;
/** A mean this far above the bound is examined even if the few runs of the sweep do not make it significant. */
const CLEAR_EXCESS = 1.5;

export const short = (value: number): number => Number(value.toPrecision(3));
export const inconclusive = (reason: string): Judgment => ({ status: 'inconclusive', reason });

/** The difference of two slopes. It is positive if the first curve rises above the second in the direction of the sweep. */
export const lagBehind = (points: readonly Point[], slope: number, other: number): number =>
  (slope - other) * Math.sign(points.at(-1)!.x - points[0].x);

/** Runs a sweep, and fits both sides of the claim. */
export function fitSweep(sweep: Sweep): Fit {
  const { values, fittedPoints } = sweep.demo;
  const samples = sweep.first(values.length);
  const statistic = sweep.statistic();
  const points = samples.map((runs) => summarize(runs, statistic));
  const tail = points.slice(-fittedPoints);
  const interval = samples[0].length > 1 ? jackknife(samples.slice(-fittedPoints), statistic) : undefined;
  return { points, fitted: exponentOf(tail), boundSlope: exponentOf(tail, 'bound'), interval };
}

export const approachesBound = ({ points, fitted, boundSlope }: Fit): boolean =>
  lagBehind(points, fitted, boundSlope) > TOLERANCE && points.every(({ measured, bound }) => measured <= bound);

export function compareSlopes(
  demo: Pick<Demo, 'spec' | 'swept' | 'fittedPoints'>,
  { points, fitted, boundSlope, interval = 0 }: Fit,
): Judgment {
  const tail = points.slice(-demo.fittedPoints);
  const undefinedAt = tail.find(({ measured }) => !(measured > 0 && Number.isFinite(measured)));
  if (undefinedAt) {
    const what = demo.spec.stepsTo ? 'the target was not reached' : `the measured value is ${undefinedAt.measured}`;
    return inconclusive(`no slope can be fitted: ${what} at ${short(undefinedAt.x)}`);
  }
  const decades = Math.abs(Math.log10(points.at(-1)!.x / points[0].x));
  const required = sweepsIterations(demo) ? 3 : 2;
  if (!(decades >= required - DECADES_SLACK))
    return inconclusive(`the range covers ${short(decades)} decades, but ${required} are required`);
  const lag = lagBehind(points, fitted, boundSlope);
  if (lag < -TOLERANCE && lag < -interval) return { status: 'faster' };
  if (!(interval <= TOLERANCE)) return inconclusive(`the interval +-${short(interval)} is too wide; use more runs`);
  if (!(Math.abs(boundSlope) > TOLERANCE)) return inconclusive('the bound hardly changes in this range');
  if (!(lag <= TOLERANCE)) return inconclusive('the measured values are below the bound, but still approach it');
  const half = (tail.length >> 1) + 1;
  const lags = [tail.slice(0, half), tail.slice(-half)].map((part) => exponentOf(part) - exponentOf(part, 'bound'));
  if (lags.every((difference) => Math.abs(difference) <= 2 * TOLERANCE)) return { status: 'same rate' };
  return inconclusive('the slopes agree on average, but not on both halves of the range');
}

/** Returns undefined if the bound holds at all points. An excess counts only if the procedure of `check` confirms it. */
export function testBound(sweep: Sweep, { points }: Fit): Judgment | undefined {
  if (!hasExplicitBound(sweep.demo)) return undefined;
  const statistic = sweep.statistic();
  const suspects = sweep.first(points.length).flatMap((runs, i) => {
    const { x, measured, bound } = points[i];
    const excess = runs.find(({ exceeds }) => exceeds);
    const isClear = !(measured <= CLEAR_EXCESS * bound);
    if (!excess || !(isClear || exceedsBound(runs, statistic))) return [];
    return [{ x, isClear, testCase: sweep.testCaseOf(i, excess) }];
  });
  if (suspects.length === 0) return undefined;
  // The first excess has the shortest run, and a clear one needs the fewest samples.
  const attempts = new Set([suspects.find(({ isClear }) => isClear) ?? suspects.at(-1)!, suspects[0]]);
  const { demo, options } = sweep;
  options.report('confirming an excess', 1);
  const at = `${demo.spec.against ?? demo.swept} = ${Number(suspects[0].x.toPrecision(6))}`;
  const excess = `the measured value is above the bound at ${at}`;
  const testCases = [...attempts].map(({ testCase }) => testCase);
  return confirmViolation(demo.underTest, testCases, options.seed)
    ? { status: 'bound exceeded', reason: `${excess}, and a counterexample was confirmed as in boundlab check` }
    : inconclusive(`${excess}, but no counterexample could be confirmed`);
}
