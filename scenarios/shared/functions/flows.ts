/** Gradient flows of functions of one variable, in closed form. */

import type { Problem } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/** x(t) of dx/dt = -f'(x), x(0) = x, for a function f of one variable. */
export type Flow = (A: Field, x: Scalar, t: Scalar) => Scalar;

/** Builds the gradient flow of a separable function from one flow for each coordinate. */
export const separableFlow = (flows: readonly Flow[]): Problem['flow'] => {
  return (A, x, t, out) => {
    for (let i = 0; i < flows.length; i++) out[i] = flows[i](A, x[i], t);
  };
};

/** Returns `length` with the sign of x. */
const withSignOf = (A: Field, x: Scalar, length: Scalar): Scalar =>
  A.compare(x, A.of(0)) < 0 ? A.neg(length) : length;

/** Builds the gradient flow of `lambda*x^2/2`, which is `x*exp(-lambda*t)`. */
export const decay =
  (lambda: number): Flow =>
  (A, x, t) =>
    A.mul(x, A.exp(A.neg(A.mul(A.of(lambda), t))));

/**
 * Builds the gradient flow of L times a Huber function. It reaches the kink after the time `(|x|/kink - 1)/L`, and then
 * decays exponentially.
 */
export const huberFlow =
  (L: number, kink: number): Flow =>
  (A, x, t) => {
    const rest = A.sub(t, A.div(A.sub(A.div(A.abs(x), A.of(kink)), A.of(1)), A.of(L)));
    if (A.compare(A.abs(x), A.of(kink)) <= 0) return decay(L)(A, x, t);
    if (A.compare(rest, A.of(0)) >= 0) return decay(L)(A, withSignOf(A, x, A.of(kink)), rest);
    return withSignOf(A, x, A.sub(A.abs(x), A.mul(A.of(L * kink), t)));
  };

/**
 * Builds the subgradient flow of `weight*|x - center|`, which moves to the center at constant speed and stays there.
 */
export const slide =
  (weight: number, center = 0): Flow =>
  (A, x, t) => {
    const away = A.sub(x, A.of(center));
    const way = A.mul(A.of(weight), t);
    return A.compare(A.abs(away), way) <= 0 ? A.of(center) : A.sub(x, withSignOf(A, away, way));
  };

/**
 * Builds the gradient flow of `weight*|x|^power` for power > 2: `|x(t)|^(2 - power)` grows by
 * `weight*power*(power - 2)*t`.
 */
export const powerFlow =
  (weight: number, power: number): Flow =>
  (A, x, t) => {
    if (A.compare(x, A.of(0)) === 0) return x;
    const two = A.of(2);
    const p = A.of(power);
    const pace = A.mul(A.mul(A.of(weight), p), A.mul(A.sub(p, two), t));
    return withSignOf(A, x, A.pow(A.add(A.pow(A.abs(x), A.sub(two, p)), pace), A.div(A.of(1), A.sub(two, p))));
  };

/**
 * Builds the subgradient flow of `weight` times {@link minimaxConcave}. It accelerates toward 0, and is stationary
 * beyond `width`.
 */
export const penaltyFlow =
  (weight: number, width: number): Flow =>
  (A, x, t) => {
    const w = A.of(width);
    if (A.compare(A.abs(x), w) >= 0) return x;
    const left = A.sub(w, A.mul(A.sub(w, A.abs(x)), A.exp(A.div(A.mul(A.of(weight), t), w))));
    return A.compare(left, A.of(0)) <= 0 ? A.of(0) : withSignOf(A, x, left);
  };

/** Builds the gradient flow of {@link threeSlopes}, which is exponential on each interval. */
export const threeSlopesFlow =
  (steep: number, flat: number, kink: number): Flow =>
  (A, x, t) => {
    // Each piece is a parabola down to `end`, whose extension has its minimum at `stationary`.
    const pieces = [
      { curvature: steep, end: 2 * kink, stationary: kink * (1 - flat / steep) },
      { curvature: flat, end: kink, stationary: kink * (1 - steep / flat) },
    ];
    let at = x;
    let left = t;
    for (const piece of pieces) {
      const h = A.of(piece.curvature);
      const end = A.of(piece.end);
      const stationary = A.of(piece.stationary);
      if (A.compare(at, end) <= 0) continue;
      const away = A.sub(at, stationary);
      const arrival = A.div(A.log(A.div(away, A.sub(end, stationary))), h);
      if (A.compare(left, arrival) <= 0) return A.add(stationary, A.mul(away, A.exp(A.neg(A.mul(h, left)))));
      [at, left] = [end, A.sub(left, arrival)];
    }
    return decay(steep)(A, at, left);
  };
