/** The standard normal distribution function, with a small relative error also in the lower tail. */

/** Beyond this distance from 0 the continued fraction is used, because the series would cancel against 1/2. */
const TAIL = 2;
/** The depth at which the continued fraction has converged in float64 for all arguments in the tail. */
const DEPTH = 120;

const density = (x: number): number => Math.exp((-x * x) / 2) / Math.sqrt(2 * Math.PI);

/** Computes P(X > x) by Laplace's continued fraction density(x)/(x + 1/(x + 2/(x + ...))). */
function upperTail(x: number): number {
  let denominator = x;
  for (let i = DEPTH; i > 0; i--) denominator = x + i / denominator;
  return density(x) / denominator;
}

/**
 * Computes P(X <= x) for a standard normal X. The relative error is below 1e-13 until the result underflows near x =
 * -37.5.
 *
 * @experimental
 * @example
 * normalCdf(1); // 0.841345
 * @see Abramowitz and Stegun (1964), Handbook of Mathematical Functions, 26.2.11 and 26.2.14.
 */
export function normalCdf(x: number): number {
  if (Number.isNaN(x)) return x;
  if (x < -TAIL) return upperTail(-x);
  if (x > TAIL) return 1 - upperTail(x);
  // The series 1/2 + density(x)*(x + x^3/3 + x^5/15 + ...).
  let term = x;
  let sum = x;
  for (let i = 3, previous = 0; sum !== previous; i += 2) {
    previous = sum;
    term *= (x * x) / i;
    sum += term;
  }
  return 0.5 + sum * density(x);
}
