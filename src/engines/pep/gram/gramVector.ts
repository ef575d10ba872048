/** The symbolic vectors of performance estimation, and their comparison up to rounding. */

/** The coefficients of a vector over the basis of the Gram matrix. Missing ones at the end are 0. */
export type GramVector = number[];

/** The relative rounding error of a coefficient. */
const ROUNDING = 1e-13;
/** The same for Gram vectors that were computed in different ways, relative to their largest coefficient. */
const SAME = 1e-12;

/** Returns u - factor*v. Rounding residues are set to 0, because they would multiply vectors of arbitrary length. */
export function minus(u: readonly number[], v: readonly number[], factor = 1): GramVector {
  const difference: GramVector = [];
  for (let i = 0; i < u.length || i < v.length; i++) {
    const a = u[i] ?? 0;
    const b = factor * (v[i] ?? 0);
    difference.push(Math.abs(a - b) <= ROUNDING * Math.abs(a) ? 0 : a - b);
  }
  return difference;
}

export function times(factor: number, u: readonly number[]): GramVector {
  return u.map((coefficient) => factor * coefficient);
}

/** Estimates the length of a vector, assuming that the basis vectors have about unit length. */
export const sizeOf = (u: readonly number[]): number => u.reduce((most, a) => Math.max(most, Math.abs(a)), 0);

/** Adds weight*u to `total` in place. */
export function accumulate(total: GramVector, weight: number, u: readonly number[]): void {
  u.forEach((coefficient, i) => (total[i] = (total[i] ?? 0) + weight * coefficient));
}

/** Tests whether two Gram vectors are the same vector up to rounding. */
export const same = (x: readonly number[], y: readonly number[]): boolean => sameAs(x)(y);

/**
 * Returns a function that tests whether a Gram vector equals x up to rounding. It stops at the first clear difference.
 */
export function sameAs(x: readonly number[]): (y: readonly number[]) => boolean {
  const size = sizeOf(x);
  return (y) => {
    let apart = 0;
    let largest = size;
    for (let i = 0; i < Math.max(x.length, y.length); i++) {
      const b = y[i] ?? 0;
      const off = Math.abs((x[i] ?? 0) - b);
      if (off > 2 * SAME * size) return false;
      apart = Math.max(apart, off);
      largest = Math.max(largest, Math.abs(b));
    }
    return apart <= SAME * largest;
  };
}

/** Compares Gram vectors that start with the coefficient of x*, which has no unit. */
export function sameVector([atX = 0, ...x]: readonly number[], [atY = 0, ...y]: readonly number[]): boolean {
  return atX === atY && same(x, y);
}
