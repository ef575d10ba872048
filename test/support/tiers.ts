/** Lets a test take fewer cases in the gate than in the release suite; see docs/contributing/development.md. */
import { hash } from '../../src/numerics/random.ts';

export const isRelease = process.env.BOUNDLAB_RELEASE === '1';

/**
 * The seed of the samples and of the property tests. Its default is fixed, so that an unrelated commit changes neither.
 */
export const SEED = Number(process.env.SEED || 1);

/** The value `release` in the release suite, and `gate` in all other runs. */
export const byTier = <T>({ gate, release }: { gate: T; release: T }): T => (isRelease ? release : gate);

/**
 * Samples about one case in n, and at least one. A hash of the name decides, so a new case does not change the others.
 */
export function sample<T>(n: number, cases: readonly T[], nameOf: (item: T) => string = JSON.stringify): readonly T[] {
  const remainders = cases.map((item) => Math.abs(hash(SEED, nameOf(item))) % n);
  const least = Math.min(...remainders);
  return cases.filter((_, i) => remainders[i] === least);
}

/** A sample in the gate, and all cases in the release suite. */
export const oneIn: typeof sample = (n, cases, nameOf) => (isRelease ? cases : sample(n, cases, nameOf));
