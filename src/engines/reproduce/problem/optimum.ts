/**
 * Estimates the optimum of f + h by FISTA with backtracking and adaptive restarts.
 *
 * @see Beck and Teboulle (2009); O'Donoghue and Candès (2015).
 */

import type { Problem } from '../../../model/problems/problem.ts';
import { type Arena, sharedArena } from '../../../numerics/arena.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';

/** How far a problem's `minimum` and `minimizer` may be from the true ones. */
export interface Accuracy {
  readonly value: number;
  /** It is unknown without strong convexity. */
  readonly distance?: number;
  /** Whether these are proved bounds, rounding errors included. Otherwise they are estimates. */
  readonly isCertified: boolean;
}

export interface Optimum {
  readonly minimizer: number[];
  readonly minimum: number;
  readonly accuracy: Accuracy;
}

export interface OptimumOptions {
  /** A constant of strong convexity, or 0. */
  readonly mu: number;
  readonly maxIterations: number;
  /** The search ends at a subgradient of this norm. Default: at the level of rounding errors. */
  readonly tolerance?: number;
  /** The first point of the search. Default: the initial point of the problem. */
  readonly from?: readonly number[];
  /** Whether the gradient is affine, which saves half of its evaluations. */
  readonly isQuadratic?: boolean;
  report(message: string): void;
}

/** The rounding error of an objective value, relative to its size. */
const VALUE_ROUNDING = 1e-14;
/**
 * The search ends after this many iterations without a smaller subgradient, or a tenth of all so far if that is more.
 */
const PATIENCE = 200;
/** An optimum is useless for a figure unless its error is below this fraction of the initial gap. */
const LEAST_ACCURACY = 1e-4;

/**
 * Estimates the optimum and its accuracy. With a subgradient s of f + h at z, convexity bounds the gap at z by
 * |s| |z - x*|, and strong convexity by |s|^2/(2 mu). In the first bound, |z - x_0| is the guess of |z - x*|.
 *
 * @returns Undefined if the search does not converge, as for a nonsmooth loss.
 */
export function estimateOptimum(problem: Problem, options: OptimumOptions): Optimum | undefined {
  const arena = sharedArena();
  const { point, value, initial, residual } = arena.during(() => descend(problem, options, arena));
  const { mu } = options;
  const travel = Math.sqrt(point.reduce((sum, entry, j) => sum + (entry - problem.start[j]) ** 2, 0));
  const gap = mu > 0 ? residual ** 2 / (2 * mu) : residual * travel;
  const rounding = VALUE_ROUNDING * Math.max(Math.abs(value), Math.abs(initial));
  const isAccurate = gap <= LEAST_ACCURACY * (initial - value) + rounding && Number.isFinite(residual);
  const distance = mu > 0 ? { distance: residual / mu + VALUE_ROUNDING * travel } : {};
  const accuracy = { value: gap + rounding, ...distance, isCertified: false };
  return isAccurate ? { minimizer: point, minimum: value, accuracy } : undefined;
}

/** Returns the iterate with the smallest subgradient, and the norm of that subgradient. */
function descend({ objective, proximal, start, facts }: Problem, options: OptimumOptions, arena: Arena) {
  const f = objective!.float64(arena);
  const x = arena.copyIn(start);
  const y = arena.copyIn(options.from ?? start);
  const next = arena.copyIn(y);
  const atNext = arena.floats(start.length);
  const atX = arena.floats(start.length);
  const gradient = arena.floats(start.length);
  const change = arena.floats(start.length);
  const move = arena.floats(start.length);
  const scalars = (vector: Float64Array) => vector as unknown as Scalar[];
  const total = (at: Float64Array): number =>
    f.value(at) + (proximal ? floatField.toNumber(proximal.value(floatField, scalars(at))) : 0);

  /** Takes a proximal gradient step from y, and tests whether the curvature along it is at most L. */
  function tryStep(L: number): boolean {
    next.set(y);
    arena.addScaled(next, -1 / L, gradient);
    proximal?.prox(floatField, scalars(next), floatField.of(1 / L), scalars(next));
    f.gradient(next, atNext);
    change.set(atNext);
    arena.addScaled(change, -1, gradient);
    move.set(next);
    arena.addScaled(move, -1, y);
    return arena.dot(change, move) <= L * arena.dot(move, move);
  }

  const initial = total(x);
  x.set(y);
  let best = { point: x.slice(), residual: Number.POSITIVE_INFINITY, k: 0 };
  let L = facts.smooth?.[0] || 1;
  let t = 1;
  let first: number | undefined;
  for (let k = 0; k < options.maxIterations && k - best.k < Math.max(PATIENCE, k / 10); k++) {
    options.report('computing the optimum');
    if (k === 0 || !options.isQuadratic) f.gradient(y, gradient);
    L *= 0.9;
    while (!tryStep(L) && Number.isFinite(L)) L *= 2;
    // A step that rounding has swallowed says nothing about the subgradient.
    const swallowed = L * Number.EPSILON * Math.sqrt(arena.dot(y, y));
    arena.addScaled(change, -L, move);
    const residual = Math.sqrt(arena.dot(change, change)) + swallowed;
    first ??= residual;
    if (residual < best.residual) best = { point: next.slice(), residual, k };
    if (!(residual > Math.max(4 * swallowed, Number.EPSILON * first, options.tolerance ?? 0))) break;
    arena.addScaled(x, -1, next);
    if (arena.dot(move, x) > 0) t = 1;
    const following = (1 + Math.sqrt(1 + 4 * t * t)) / 2;
    y.set(next);
    arena.addScaled(y, (1 - t) / following, x);
    x.set(next);
    if (options.isQuadratic) {
      arena.addScaled(atX, -1, atNext);
      gradient.set(atNext);
      arena.addScaled(gradient, (1 - t) / following, atX);
      atX.set(atNext);
    }
    t = following;
  }
  x.set(best.point);
  return { ...best, point: [...best.point], value: total(x), initial };
}
