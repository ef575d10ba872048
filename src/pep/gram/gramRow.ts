/** Coefficients of a vector over vectors that are unknown; later ones, which are missing, are 0. */
export type GramRow = number[];

/** Parts of a coefficient that are the rounding of its computation. */
const ROUNDING = 1e-13;
/** The same for rows that were computed in different ways, relative to their largest coefficient: all have one unit. */
const SAME = 1e-12;

/** u - factor v. What rounding leaves of equal coefficients is dropped: it would multiply vectors that may be of any length. */
export function minus(u: readonly number[], v: readonly number[], factor = 1): GramRow {
  const difference: GramRow = [];
  for (let i = 0; i < u.length || i < v.length; i++) {
    const a = u[i] ?? 0;
    const b = factor * (v[i] ?? 0);
    difference.push(Math.abs(a - b) <= ROUNDING * Math.abs(a) ? 0 : a - b);
  }
  return difference;
}

export function times(factor: number, u: readonly number[]): GramRow {
  return u.map((coefficient) => factor * coefficient);
}

/** About how long a vector is, whose unknowns are about as long as their units. */
export const sizeOf = (u: readonly number[]): number => u.reduce((most, a) => Math.max(most, Math.abs(a)), 0);

/** total + weight u, in place. */
export function accumulate(total: GramRow, weight: number, u: readonly number[]): void {
  u.forEach((coefficient, i) => (total[i] = (total[i] ?? 0) + weight * coefficient));
}

/** Whether two rows are the same vector, up to the rounding of their coefficients. */
export const same = (x: readonly number[], y: readonly number[]): boolean => sameAs(x)(y);

/** The same for one row beside many. Most differ at once: from x by more than its own rounding, or by being much larger. */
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

/** The same for rows that begin with the coefficient of x*, which has no unit. */
export function sameVector([atX = 0, ...x]: readonly number[], [atY = 0, ...y]: readonly number[]): boolean {
  return atX === atY && same(x, y);
}
