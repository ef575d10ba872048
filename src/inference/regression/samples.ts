/** Values of something unknown at a few points: all that a formula is found from. */
export interface Samples {
  /** The letters a formula may speak of; k may also be an exponent. */
  readonly letters: readonly string[];
  /** Values of the letters, a row for each point. At most 30 points. */
  readonly points: readonly (readonly number[])[];
  readonly values: readonly number[];
  /** Relative accuracy of the values, where it is not that of worst cases. */
  readonly accuracy?: number;
}

/** Relative accuracy to which a formula meets the values: worst cases have eight digits. */
export const ACCURACY = 1e-6;

export const agree = (a: number, b: number, accuracy = ACCURACY): boolean => Math.abs(a - b) <= accuracy * Math.abs(b);

/** The same for a value that may be 0, which a formula meets to its rounding. */
export const meets = (formula: number, value: number, accuracy = ACCURACY): boolean =>
  value === 0 ? Math.abs(formula) < 1e-12 : agree(formula, value, accuracy);

/** The samples at some of the points. */
export function among(samples: Samples, which: readonly number[]): Samples {
  const { points, values } = samples;
  return { ...samples, points: which.map((m) => points[m]), values: which.map((m) => values[m]) };
}

/** The same points without one of their letters. */
export function without(samples: Samples, letter: string): Samples {
  const { letters, points } = samples;
  const at = letters.indexOf(letter);
  const others = <T>(row: readonly T[]): T[] => row.filter((_, i) => i !== at);
  return { ...samples, letters: others(letters), points: points.map(others) };
}
