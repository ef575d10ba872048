/** Lets a test repeat fewer cases in a regular run than in the nightly run; see docs/explanation/development.md. */
import { hash } from '../../src/numerics/random.js';

const isNightly = process.env.BOUNDLAB_NIGHTLY === '1';

/** The seed of the samples and of the property tests. Its default is fixed, so that an unrelated commit changes neither. */
export const SEED = Number(process.env.SEED || 1);

/** The `regular` value, or the `nightly` one in the nightly run. */
export const byRun = <T>({ regular, nightly }: { regular: T; nightly: T }): T => (isNightly ? nightly : regular);

/**
 * Samples about one case in n, and at least one. The nightly run takes all. A hash of the name decides, so a new case
 * does not change which others are tested.
 */
export function oneIn<T>(n: number, cases: readonly T[], nameOf: (item: T) => string = JSON.stringify): readonly T[] {
  const remainders = cases.map((item) => Math.abs(hash(SEED, nameOf(item))) % n);
  const least = Math.min(...remainders);
  return byRun({ regular: cases.filter((_, i) => remainders[i] === least), nightly: cases });
}
