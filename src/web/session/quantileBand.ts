/** Summarizes many runs by two curves. */

type Run = readonly (number | null)[];

/** Returns the 10 % and 90 % quantiles of some runs at each iteration. */
export function quantileBand(runs: readonly Run[]): readonly [low: number[], high: number[]] {
  const left = Math.floor(runs.length / 10);
  const rows = runs[0].map((_, row) =>
    runs
      .map((run) => run[row] ?? Number.POSITIVE_INFINITY)
      .filter((value) => !Number.isNaN(value))
      .sort((a, b) => a - b),
  );
  return [rows.map((row) => row[left]), rows.map((row) => row[row.length - 1 - left])];
}
