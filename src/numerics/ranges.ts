/**
 * Interval arithmetic in float64, rounded outward. Unlike in `intervals.ts`, an end may be infinite, and an end that is
 * exactly 0 stays 0.
 */

import { maxOf, minOf } from '../common/arrays.ts';
import { pow } from './pow.ts';

export type Range = readonly [low: number, high: number];

/** Far more than the relative error of one operation, or of exp, log and pow. */
const WIDENING = 2 ** -44;
/** A result of a smaller size may have lost its digits by underflow. */
const TINY = 1e-290;

const down = (x: number): number => (x > 0 ? Math.min(x, Number.MAX_VALUE) * (1 - WIDENING) : x * (1 + WIDENING));

/** Returns the range from the least to the largest of some rounded values. */
export const around = (...values: number[]): Range => [down(minOf(values)), -down(-maxOf(values))];

/** Returns values that enclose a rounded result which is not exactly 0, and has the given sign. */
export const nonzero = (x: number, sign: number): number[] => (Math.abs(x) < TINY ? [0, sign * TINY] : [x]);

export const add = (a: Range, b: Range): Range => around(a[0] + b[0], a[1] + b[1]);

/** An infinite end is never attained, so its product with 0 is 0. */
export const multiply = (a: Range, b: Range): Range =>
  around(...a.flatMap((x) => b.flatMap((y) => (x === 0 || y === 0 ? 0 : nonzero(x * y, Math.sign(x) * Math.sign(y))))));

/** The base must not be negative. */
export const power = (base: Range, exponent: Range): Range =>
  around(...base.flatMap((x) => exponent.flatMap((p) => (x === 0 ? pow(x, p) : nonzero(pow(x, p), 1)))));

export const exp = (a: Range): Range => around(...a.flatMap((x) => nonzero(Math.exp(x), 1)));

export const log = (a: Range): Range => around(...a.map(Math.log));
