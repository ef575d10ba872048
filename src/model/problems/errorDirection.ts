/** The directions of the error of an inexact gradient. */

import type { Stream } from '../../numerics/random.ts';
import type { Field, Scalar } from '../../numerics/spaces/space.ts';

/** The worst errors shorten, lengthen or rotate the gradient. */
export const ERRORS = ['short', 'long', 'rotated', 'random'] as const;
export type ErrorKind = (typeof ERRORS)[number];

/**
 * Returns a vector of length at most 1. The caller multiplies it by the size of the error and adds it to the gradient
 * g.
 *
 * - short, long: against and along g, or the first coordinate axis if g is zero.
 * - rotated: orthogonal to g, in the plane of the first two coordinates. In one dimension it is the same as short.
 * - random: a uniformly random direction and length.
 */
export function errorDirection(A: Field, kind: ErrorKind, g: readonly Scalar[], stream: Stream): Scalar[] {
  const unit = (v: readonly Scalar[], sign = 1): Scalar[] => {
    const square = v.reduce((sum, vi) => A.add(sum, A.mul(vi, vi)), A.of(0));
    if (A.compare(square, A.of(0)) === 0) return v.map((_, i) => A.of(i === 0 ? sign : 0));
    const length = A.sqrt(square);
    return v.map((vi) => A.mul(A.of(sign), A.div(vi, length)));
  };
  if (kind === 'random') {
    const length = A.of(stream.uniform());
    return unit(Array.from(g, () => A.of(stream.normal()))).map((vi) => A.mul(length, vi));
  }
  if (kind === 'rotated' && g.length > 1)
    return unit(Array.from(g, (_, i) => (i === 0 ? A.neg(g[1]) : i === 1 ? g[0] : A.of(0))));
  return unit(Array.from(g), kind === 'long' ? 1 : -1);
}
