/** The input of the symbolic regression, and its comparison of numbers. */

/** The values of an unknown function at a few points. */
export interface Samples {
  /** The names of the variables. The variable k may also occur as an exponent. */
  readonly variables: readonly string[];
  /** The values of the variables, with one row for each of at most 30 points. */
  readonly points: readonly (readonly number[])[];
  readonly values: readonly number[];
  /** The relative accuracy of the values. The default is {@link ACCURACY}. */
  readonly accuracy?: number;
}

/** The relative accuracy to which a formula must match. Worst cases have about eight digits. */
export const ACCURACY = 1e-6;

export const agree = (a: number, b: number, accuracy = ACCURACY): boolean => Math.abs(a - b) <= accuracy * Math.abs(b);

/** Like `agree`, but a value of 0 is matched up to rounding. */
export const meets = (formula: number, value: number, accuracy = ACCURACY): boolean =>
  value === 0 ? Math.abs(formula) < 1e-12 : agree(formula, value, accuracy);

/** Returns the samples at some of the points. */
export function among(samples: Samples, which: readonly number[]): Samples {
  const { points, values } = samples;
  return { ...samples, points: which.map((m) => points[m]), values: which.map((m) => values[m]) };
}

/** Returns the samples without one variable. */
export function without(samples: Samples, variable: string): Samples {
  const { variables, points } = samples;
  const at = variables.indexOf(variable);
  const others = <T>(row: readonly T[]): T[] => row.filter((_, i) => i !== at);
  return { ...samples, variables: others(variables), points: points.map(others) };
}
