/** The terms in which a sweep is judged, and the confirmation of an excess over the bound. */
import { confirmViolation } from './confirmation.js';
import { hasExplicitBound } from './definition.js';
import { exceedsBound, type Point } from './fit.js';
import type { Sweep } from './sweep.js';

export interface Fit {
  readonly points: readonly Point[];
  readonly fitted: number;
  readonly boundSlope: number;
  /** The half-width of the 95% interval, if the runs are random. */
  readonly interval?: number;
  /** The same for the change of the slope along a linear phase. */
  readonly bendInterval?: number;
  /** Whether the error has fallen to the accuracy of the optimum. */
  readonly isSolved?: boolean;
}

export interface Judgment {
  readonly status: 'measured' | 'separated' | 'same rate' | 'faster' | 'slower' | 'bound exceeded' | 'inconclusive';
  readonly reason?: string;
  readonly caveat?: string;
}

/** Slopes that differ by at most this much count as equal. */
export const TOLERANCE = 0.1;
/** A mean this far above the bound is examined even if the few runs of the sweep do not make it significant. */
const CLEAR_EXCESS = 1.5;

export const short = (value: number): number => Number(value.toPrecision(3));
export const inconclusive = (reason: string): Judgment => ({ status: 'inconclusive', reason });

/**
 * The difference of two slopes. It is positive if the first curve rises above the second in the direction of the sweep.
 */
export const lagBehind = (points: readonly Point[], slope: number, other: number): number =>
  (slope - other) * Math.sign(points.at(-1)!.x - points[0].x);

/**
 * Returns undefined if the bound holds at all points. An excess counts only if the procedure of `check` confirms it.
 */
export function testBound(sweep: Sweep, { points }: Fit): Judgment | undefined {
  if (!hasExplicitBound(sweep.experiment) || sweep.experiment.given?.isEstimated) return undefined;
  const statistic = sweep.statistic();
  const suspects = sweep.first(points.length).flatMap((runs, i) => {
    const { x, measured, bound } = points[i];
    const excess = runs.find(({ exceeds }) => exceeds);
    const isClear = !(measured <= CLEAR_EXCESS * bound);
    if (!excess || !(isClear || exceedsBound(runs, statistic))) return [];
    return [{ x, isClear, point: i, iteration: excess.iteration }];
  });
  if (suspects.length === 0) return undefined;
  // The first excess has the shortest run, and a clear one needs the fewest samples.
  const attempts = new Set([suspects.find(({ isClear }) => isClear) ?? suspects.at(-1)!, suspects[0]]);
  const { experiment, options } = sweep;
  options.report('confirming an excess', 1);
  const at = `${experiment.spec.against ?? experiment.swept} = ${Number(suspects[0].x.toPrecision(6))}`;
  const excess = `the measured value is above the bound at ${at}`;
  if (experiment.given?.doubt) return inconclusive(`${excess}; ${experiment.given.doubt}`);
  // On a given problem, each point has its own copy of the theorem.
  const isConfirmed = [...attempts].some(({ point, iteration }) =>
    confirmViolation(sweep.underTestAt(point), sweep.caseAt(point), options.seed, iteration),
  );
  return isConfirmed
    ? { status: 'bound exceeded', reason: `${excess}, and a counterexample was confirmed as in boundlab check` }
    : inconclusive(`${excess}, but no counterexample could be confirmed`);
}
