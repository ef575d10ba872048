/** Sparse vectors that track their rounding errors, so that cancellation gives exact zeros. */

/**
 * Error bounds are stored as multiples of this number. It exceeds the unit roundoff because the data, such as computed
 * step sizes, are already rounded.
 */
const ROUNDING = 2 ** -43;

/** Returns a sum, or 0 if it is within its rounding error. */
export const settled = (sum: number, error: number): number => (Math.abs(sum) <= ROUNDING * error ? 0 : sum);

/** A factor with its error. */
export interface Multiple {
  readonly factor: number;
  readonly error: number;
}

/**
 * The nonzero coefficients of a row, by unknown. A running error analysis decides which sums count as 0.
 *
 * @see Higham, Accuracy and Stability of Numerical Algorithms (2002), Section 3.3.
 */
export class Coefficients extends Map<number, number> {
  /** The error bound of each coefficient. The default, which is not stored, is the magnitude of the coefficient. */
  private errors?: Map<number, number>;

  errorOf(key: number): number {
    return this.errors?.get(key) ?? Math.abs(this.get(key) ?? 0);
  }

  /** Adds a term to a coefficient, and deletes the coefficient if the sum is within its rounding error. */
  gather(key: number, term: number, error = Math.abs(term)): void {
    const before = this.get(key);
    const sum = (before ?? 0) + term;
    const total = before === undefined ? error : this.errorOf(key) + error + Math.abs(sum);
    if (sum === 0 || (before !== undefined && settled(sum, total) === 0)) this.delete(key);
    else {
      this.set(key, sum);
      if (total > Math.abs(sum)) (this.errors ??= new Map()).set(key, total);
    }
  }

  /** Adds a multiple of another row. */
  gatherAll(others: Coefficients, { factor, error }: Multiple): void {
    others.forEach((value, key) =>
      this.gather(key, factor * value, Math.abs(factor) * others.errorOf(key) + error * Math.abs(value)),
    );
  }

  /** Returns the multiple of `others` that cancels the entry at `key`. */
  against(others: Coefficients, key: number): Multiple {
    const pivot = others.get(key)!;
    const factor = -this.get(key)! / pivot;
    return { factor, error: (this.errorOf(key) + Math.abs(factor) * others.errorOf(key)) / Math.abs(pivot) };
  }

  /** The key of the coefficient with the largest magnitude. */
  get largest(): number {
    return [...this].reduce((most, entry) => (Math.abs(entry[1]) > Math.abs(most[1]) ? entry : most))[0];
  }

  override delete(key: number): boolean {
    this.errors?.delete(key);
    return super.delete(key);
  }

  /** Returns a scaled copy. */
  times(factor: number): Coefficients {
    const copy = new Coefficients();
    copy.gatherAll(this, { factor, error: 0 });
    return copy;
  }
}
