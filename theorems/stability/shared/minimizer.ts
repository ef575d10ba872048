import { addScaled, apply, applyTransposed, identityMatrix, norm, outer, plusRows, tabulate } from 'boundlab/math';

/** Minimizes a convex function by the ellipsoid method, from its subgradients and a bound on the minimizer's norm. */
export function minimizer(slope: (w: readonly number[]) => number[], d: number, radius: number): number[] {
  // The ellipsoid is w + B u with |u| <= 1.
  let w = tabulate(d, () => 0);
  let B = identityMatrix(d).map((row) => row.map((entry) => radius * entry));
  const along = d / (d + 1);
  const across = d > 1 ? d / Math.sqrt(d * d - 1) : 1;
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
  }
  return w;
}
