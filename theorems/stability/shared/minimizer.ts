import { addScaled, apply, applyTransposed, identityMatrix, norm, outer, plusRows, tabulate } from 'boundlab/math';

type Point = readonly number[];

interface StronglyConvexFunction {
  readonly mu: number;
  value(w: Point): number;
  slope(w: Point): number[];
}

/** The accuracy with which the values of a function determine its minimizer, relative to the radius. */
const ACCURACY = 1e-8;

/** Minimizes a strongly convex function on R^d, given a bound on the minimizer's norm. */
export function minimizer(objective: StronglyConvexFunction, d: number, radius: number): Point {
  const { mu, slope } = objective;
  const center = bestCenter(objective, d, radius);
  // This Newton step is exact if the curvature is mu, which is where bounds are attained.
  const refined = addScaled(center, -1 / mu, slope(center));
  const maxError = norm(slope(refined)) / mu;
  return maxError <= ACCURACY * radius ? refined : center;
}

/**
 * Runs the ellipsoid method. Its last center may be far from the minimizer: if all subgradients are parallel, the
 * ellipsoid grows in the other directions, and rounding moves the later centers along them.
 */
function bestCenter({ value, slope }: StronglyConvexFunction, d: number, radius: number): Point {
  // The ellipsoid is w + B u with |u| <= 1.
  let w = tabulate(d, () => 0);
  let B = identityMatrix(d).map((row) => row.map((entry) => radius * entry));
  const along = d / (d + 1);
  const across = d > 1 ? d / Math.sqrt(d * d - 1) : 1;
  let best = { w, value: value(w) };
  for (let i = 0; i < 70 * d * d; i++) {
    const cut = applyTransposed(B, slope(w));
    if (!(norm(cut) > 0)) break;
    const u = cut.map((entry) => entry / norm(cut));
    w = addScaled(w, -1 / (d + 1), apply(B, u));
    B = plusRows(
      B.map((row) => row.map((entry) => across * entry)),
      along - across,
      outer(apply(B, u), u),
    );
    const center = { w, value: value(w) };
    if (center.value <= best.value) best = center;
  }
  return best.w;
}
