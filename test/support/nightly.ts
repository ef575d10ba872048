/** Lets a test repeat fewer cases in a regular run than in the nightly run; see docs/explanation/development.md. */

const isNightly = process.env.BOUNDLAB_NIGHTLY === '1';

/** The `regular` value, or the `nightly` one in the nightly run. */
export const byRun = <T>({ regular, nightly }: { regular: T; nightly: T }): T => (isNightly ? nightly : regular);

/** Every n-th item of a list, starting with the first, or all items in the nightly run. */
export const everyNth = <T>(n: number, items: readonly T[]): readonly T[] =>
  byRun({ regular: items.filter((_, i) => i % n === 0), nightly: items });
