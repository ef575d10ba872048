/** Fits a line by least squares. */

/** A least-squares line y = intercept + slope x, with its coefficient of determination R^2. */
export interface FittedLine {
  /** NaN unless the points are finite and have two different values of x. */
  readonly slope: number;
  readonly intercept: number;
  readonly determination: number;
}

export function fitLine(x: readonly number[], y: readonly number[]): FittedLine {
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const meanX = mean(x);
  const meanY = mean(y);
  const product = (a: readonly number[], meanA: number, b: readonly number[], meanB: number): number =>
    a.reduce((sum, value, i) => sum + (value - meanA) * (b[i] - meanB), 0);
  const xx = product(x, meanX, x, meanX);
  const xy = product(x, meanX, y, meanY);
  const yy = product(y, meanY, y, meanY);
  const slope = xy / xx;
  return { slope, intercept: meanY - slope * meanX, determination: xx > 0 && yy > 0 ? xy ** 2 / (xx * yy) : 1 };
}
