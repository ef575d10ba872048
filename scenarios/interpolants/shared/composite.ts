/**
 * Adds a nonsmooth term or a feasible set to a function that is stationary at 0, so that 0 solves the resulting
 * composite or constrained problem.
 */

import { InstanceError } from 'boundlab/define';
import {
  type Constants,
  lengthOf,
  linear,
  type Objective,
  type ScenarioProblem,
  safelyAbove,
  sumObjective,
} from 'boundlab/functions';
import { addScaled, dot } from 'boundlab/math';
import { maxOfAffineProximal, polytope } from '../../shared/functions/polyhedra.ts';
import { floats } from './sums.ts';

type Rows = readonly (readonly number[])[];
type Planted = ScenarioProblem;

/** Returns f(x) + <linearTerm, x>, whose gradient at 0 is `linearTerm`. */
function tilted(f: Objective, linearTerm: readonly number[]): Objective {
  return sumObjective([f, linear(linearTerm)]);
}

/**
 * Builds the composite problem f(x) + <t, x> + max(-<t, x>, max_i (<a_i, x> - b_i)), for the `linearTerm` t, the
 * `slopes` a_i and the `offsets` b_i >= 0. It has the minimum 0 at 0.
 */
export function withKink(f: Objective, { linearTerm, slopes, offsets, start }: MaxOfAffineData): Planted {
  const origin = start.map(() => 0);
  return {
    dim: start.length,
    start,
    minimizer: origin,
    minimum: 0,
    objective: tilted(f, linearTerm),
    proximal: maxOfAffineProximal([linearTerm.map((t) => -t), ...slopes], [0, ...offsets]),
  };
}

interface MaxOfAffineData {
  readonly linearTerm: readonly number[];
  readonly slopes: Rows;
  readonly offsets: readonly number[];
  readonly start: readonly number[];
}

/** An inner product counts as 0 if it is below this fraction of the size of its terms. */
const ROUNDING = 1e-9;

/**
 * Builds the problem of minimizing f(x) + <t, x> over the convex hull of 0, the initial point and the vertices. The
 * `linearTerm` t must satisfy <t, v> >= 0 at all these points, up to rounding. The minimum is then 0 at 0, to float64
 * accuracy.
 */
export function onPolytope(f: Objective, { linearTerm, vertices, start }: PolytopeData): Planted {
  const origin = start.map(() => 0);
  const corners = [origin, start, ...vertices];
  const wrong = corners.find((v) => dot(v, linearTerm) < -ROUNDING * size(linearTerm, v));
  if (wrong)
    throw new InstanceError({
      where: 'instance',
      expected: 'vertices and a start on which the linear term is not negative',
      received: JSON.stringify(wrong),
    });
  const objective = floats(tilted(f, linearTerm));
  return { dim: f.dim, start, minimizer: origin, minimum: 0, objective, proximal: polytope(corners) };
}

/** Returns the constants of the feasible set of {@link onPolytope}. Its diameter is attained at two corners. */
export function polytopeConstants({ vertices, start }: PolytopeData): Constants {
  const corners = [start.map(() => 0), start, ...vertices];
  const farthest = corners.map((a) => Math.max(...corners.map((b) => lengthOf(addScaled(a, -1, b)))));
  return { diam: safelyAbove(Math.max(...farthest)) };
}

interface PolytopeData {
  readonly linearTerm: readonly number[];
  readonly vertices: Rows;
  readonly start: readonly number[];
}

function size(a: readonly number[], b: readonly number[]): number {
  return a.reduce((all, x, j) => all + Math.abs(x * b[j]), 0);
}
