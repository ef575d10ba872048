/**
 * Rounding that counts as such, per unit of error: data come with a few rounding errors of their own, such as those of steps that
 * were computed.
 */
const ROUNDING = 2 ** -43;

/** A sum, or 0 where it is only what rounding may leave of zero, given its error. */
export const settled = (sum: number, error: number): number => (Math.abs(sum) <= ROUNDING * error ? 0 : sum);

/** A factor with its error. */
export interface Multiple {
  readonly factor: number;
  readonly error: number;
}

/**
 * Coefficients by the unknowns they belong to; others are 0. A running error analysis goes with them, in units of rounding, so
 * that what vanishes is dropped, not kept as its rounding.
 *
 * source  Higham, Accuracy and Stability of Numerical Algorithms (2002), Section 3.3
 */
export class Coefficients extends Map<number, number> {
  /** Where they are more than the coefficients themselves. */
  private errors?: Map<number, number>;

  errorOf(key: number): number {
    return this.errors?.get(key) ?? Math.abs(this.get(key) ?? 0);
  }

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

  /** Adds a multiple of others. */
  gatherAll(others: Coefficients, { factor, error }: Multiple): void {
    others.forEach((value, key) =>
      this.gather(key, factor * value, Math.abs(factor) * others.errorOf(key) + error * Math.abs(value)),
    );
  }

  /** The multiple of others that adds up with these to nothing at a key. */
  against(others: Coefficients, key: number): Multiple {
    const pivot = others.get(key)!;
    const factor = -this.get(key)! / pivot;
    return { factor, error: (this.errorOf(key) + Math.abs(factor) * others.errorOf(key)) / Math.abs(pivot) };
  }

  /** The key of the largest. */
  get largest(): number {
    return [...this].reduce((most, one) => (Math.abs(one[1]) > Math.abs(most[1]) ? one : most))[0];
  }

  override delete(key: number): boolean {
    this.errors?.delete(key);
    return super.delete(key);
  }

  /** A multiple of them. */
  times(factor: number): Coefficients {
    const copy = new Coefficients();
    copy.gatherAll(this, { factor, error: 0 });
    return copy;
  }
}
