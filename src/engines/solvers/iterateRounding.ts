/** Allows for the number format in which a user's solver has computed its iterates. */

import type { Problem } from '../../model/problems/problem.ts';
import { EXTERNAL_ULPS, FLOAT32_SPACING } from '../../model/simulation/tolerances.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import { formatOf } from '../external/floatPrecision.ts';
import { oraclesOf } from './plainOracles.ts';

type Point = readonly number[];

/**
 * Returns the relative rounding error of iterates. If they all fit a shorter format than float64, that of float32 is
 * assumed. A coarser one is not, since a float64 solver can return round numbers too.
 */
export const iterateSpacing = (iterates: readonly Point[]): number =>
  formatOf(iterates.flat()) ? FLOAT32_SPACING : Number.EPSILON;

/** As its step size tends to 0, a proximal step tends to the projection onto the feasible set. */
const TINY_STEP = 1e-100;

const maxNorm = (x: Point): number => x.reduce((largest, entry) => Math.max(largest, Math.abs(entry)), 0);

/** Tests whether a point is in the domain of the problem's penalty. */
export const isFeasible = ({ proximal }: Problem, x: Point): boolean =>
  !proximal || floatField.toNumber(proximal.value(floatField, x.map(floatField.of))) < Infinity;

/**
 * Projects a point onto the feasible set if only rounding has moved it outside. Other points are returned unchanged.
 */
export function restoreFeasibility(problem: Problem, x: Point, spacing: number): Point {
  if (!x.every(Number.isFinite) || isFeasible(problem, x)) return x;
  const projection = oraclesOf(problem).prox(x, TINY_STEP);
  const distance = maxNorm(projection.map((entry, i) => entry - x[i]));
  const scale = Math.max(maxNorm(x), maxNorm(problem.start));
  return distance <= EXTERNAL_ULPS * spacing * scale ? projection : x;
}
