/** The line search and the quasi-Newton recursion that several methods share. */

import type { Scalar, Space, Vector } from '../../numerics/spaces/space.js';

/** A step s, the change y of the gradient along it, and their inner product. */
export interface CurvaturePair {
  readonly s: Vector;
  readonly y: Vector;
  readonly sy: Scalar;
}

/** Multiplies `v` in place by the BFGS matrix of the pairs, oldest first, from `H_0 = initial*I` (the two-loop recursion). */
export function applyInverseHessian(space: Space, pairs: readonly CurvaturePair[], initial: Scalar, v: Vector): void {
  const { div, sub } = space.scalar;
  const along: Scalar[] = [];
  for (const { s, y, sy } of pairs.toReversed()) {
    along.unshift(div(space.dot(s, v), sy));
    space.subtractScaled(v, along[0], y);
  }
  space.scale(v, initial);
  for (const [i, { s, y, sy }] of pairs.entries()) space.subtractScaled(v, sub(div(space.dot(y, v), sy), along[i]), s);
}

/**
 * Builds a backtracking line search. It moves x in place to `x - t*direction` for the largest `t = first*shrink^j` that
 * lowers f by at least `t*slope`, and returns t.
 */
export function backtracking(space: Space, f: (x: Vector) => Scalar, first: Scalar, shrink: Scalar) {
  const { scalar } = space;
  const trial = space.zeros();
  return (x: Vector, direction: Vector, slope: Scalar): Scalar => {
    const value = f(x);
    let t = first;
    for (; ; t = scalar.mul(t, shrink)) {
      space.copy(trial, x);
      space.subtractScaled(trial, t, direction);
      const target = scalar.sub(value, scalar.mul(t, slope));
      const reached = f(trial);
      if (scalar.compare(reached, target) <= 0) break;
      const excess = scalar.sub(reached, target);
      // An excess of a few units in the last place is a rounding error. Rejecting the step for it would shorten
      // steps at random.
      if (scalar.compare(scalar.add(value, scalar.div(excess, scalar.of(16))), value) <= 0) break;
    }
    space.copy(x, trial);
    return t;
  };
}
