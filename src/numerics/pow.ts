/**
 * A power function that returns the same bits on every system.
 *
 * Node.js leaves `**` to the system's C library, and browsers have their own. One different bit in a drawn test case
 * changes the course of a search. Here exp(y log x) is computed with a table of the roots 2^(j/256). A name that ends
 * in "tail" is the rounding error of the number without that ending.
 */

import { productError, sumError } from './compensated.ts';

const TABLE_SIZE = 256;

/** log(2)/256, cut to 33 bits so that its multiples are exact. */
const STEP = 0.0027076061737716373;
const STEP_TAIL = 2.9064910585985925e-13;

/** 2^(1/256). */
const ROOT = 1.0027112750502025;
const ROOT_TAIL = -3.636615928692264e-17;

const ROOTS = new Float64Array(TABLE_SIZE).fill(1);
const ROOT_TAILS = new Float64Array(TABLE_SIZE);
for (let j = 1; j < TABLE_SIZE; j++) {
  const product = ROOTS[j - 1] * ROOT;
  const tail = productError(ROOTS[j - 1], ROOT) + ROOTS[j - 1] * ROOT_TAIL + ROOT_TAILS[j - 1] * ROOT;
  ROOTS[j] = product + tail;
  ROOT_TAILS[j] = sumError(product, tail);
}

/** Beyond this logarithm, a power is 0 or infinite in float64. */
const MAX_LOGARITHM = 750;

const MAX_SHIFT = 600;
const POWERS_OF_TWO = Float64Array.from({ length: 2 * MAX_SHIFT + 1 }, (_, i) => 2 ** (i - MAX_SHIFT));

/**
 * Computes `base ** exponent`, with the same result on every system. Use it in scenarios and computations,
 * so that a seed gives the same verdict everywhere.
 *
 * @experimental
 * @returns The power, with an error of about half a unit in the last place. Zeros, infinities and NaN are treated as by
 *   `**`.
 * @example
 * pow(16, 0.25); // 2
 * @see Tang (1989), "Table-driven implementation of the exponential function in IEEE floating-point arithmetic".
 */
export function pow(base: number, exponent: number): number {
  if (exponent === 2) return base * base;
  // The language standard prescribes these results.
  if (base === 0 || !Number.isFinite(base) || !Number.isFinite(exponent)) return base ** exponent;
  if (exponent === 1 || base === 1) return base;
  if (exponent === 0.5) return Math.sqrt(base);
  if (exponent === -1) return 1 / base;
  if (base > 0) return positivePower(base, exponent);
  if (!Number.isInteger(exponent)) return Number.NaN;
  return (exponent % 2 === 0 ? 1 : -1) * pow(-base, exponent);
}

function positivePower(base: number, exponent: number): number {
  // base * 2^(n/256) = 1 + u, with |u| < 0.0014.
  const n = Math.round(-Math.log(base) / STEP) | 0;
  const j = n & (TABLE_SIZE - 1);
  const mantissa = timesPowerOfTwo(base, (n - j) / TABLE_SIZE);
  const u = mantissa * ROOTS[j] - 1;
  const uTail = productError(mantissa, ROOTS[j]) + mantissa * ROOT_TAILS[j];

  // log(base) = log(1 + u) - n*log(2)/256, by the Taylor series.
  const linear = u - n * STEP;
  const series = u * u * (-1 / 2 + u * (1 / 3 + u * (-1 / 4 + u * (1 / 5 + u * (-1 / 6 + u / 7)))));
  const rest = series + (sumError(u, -n * STEP) + uTail / (1 + u) - n * STEP_TAIL);
  const logarithm = linear + rest;
  const logarithmTail = sumError(linear, rest);

  return exponential(exponent * logarithm, productError(exponent, logarithm) + exponent * logarithmTail);
}

function exponential(x: number, xTail: number): number {
  if (Math.abs(x) > MAX_LOGARITHM) return Math.exp(x);
  // exp(x) = 2^(n/256) * exp(r), with |r| < 0.0014.
  const n = Math.round(x / STEP) | 0;
  const j = n & (TABLE_SIZE - 1);
  const r = x - n * STEP + (xTail - n * STEP_TAIL);
  const series = r + r * r * (1 / 2 + r * (1 / 6 + r * (1 / 24 + r / 120)));
  return timesPowerOfTwo(ROOTS[j] + (ROOT_TAILS[j] + ROOTS[j] * series), (n - j) / TABLE_SIZE);
}

/** Takes two factors, since 2^shift alone may overflow. */
function timesPowerOfTwo(x: number, shift: number): number {
  const half = shift >> 1;
  return x * POWERS_OF_TWO[MAX_SHIFT + half] * POWERS_OF_TWO[MAX_SHIFT + shift - half];
}
