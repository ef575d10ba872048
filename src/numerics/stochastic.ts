/**
 * Stochastic arithmetic: high-precision decimals in which every inexact result gets a pseudorandom error.
 *
 * Directed rounding alone does not reveal a lost term, because the two errors in (1 + a) - (1 + b) cancel. Errors that
 * depend on the operands do not. This is a heuristic; `intervals.ts` is rigorous.
 *
 * @see Vignes (1993), A stochastic arithmetic for reliable scientific computation.
 */
import type { Decimal } from 'decimal.js';
import { type Arithmetic, decimals } from './arithmetic.ts';

/** A rounded result may end in a few zeros by chance. One with more is taken to be exact. */
const TRAILING_ZEROS = 12;
/** decimal.js stores seven digits in a limb. The leading limbs of a number are the same in all precisions. */
const LEADING_LIMBS = 5;
/** The largest error of an operation, in units in the last place. */
const MAX_ERROR = 2 ** 49;

/** Hashes the exponent and some limbs of a number to an integer below 2^24. */
function hashDigits({ d: limbs, e: exponent }: Decimal, count: number): number {
  let state = Math.imul(exponent | 0, 0x85ebca6b);
  for (let i = 0; i < Math.min(count, limbs.length); i++) {
    state = Math.imul(state ^ limbs[i], 0x9e3779b1);
    state ^= state >>> 15;
  }
  return state >>> 8;
}

/**
 * Returns the error that an operand causes, in units in the last place. It depends mostly on the leading digits, so a
 * difference of errors has opposite signs in the two directions of rounding, and max(0, .) cannot hide both.
 */
const errorOf = (operand: Decimal): number =>
  2 ** 24 * hashDigits(operand, LEADING_LIMBS) + hashDigits(operand, Infinity);

/**
 * Creates an arithmetic whose last 15 digits are noise. An operation is still a function of its operands, and keeps its
 * symmetries: x - x is 0, and a + b is b + a.
 *
 * @param direction - Whether errors lead away from zero or toward it.
 */
export function stochasticDecimals(digits: number, direction: 'up' | 'down'): Arithmetic<Decimal> {
  const A = decimals(digits, direction);
  const shift = (value: Decimal, units: number): Decimal => value.add(`${units}e${value.e + 1 - digits}`);
  const perturb = (result: Decimal, a: Decimal, b = a): Decimal => {
    if (!isOrdinary(result) || !isOrdinary(a) || !isOrdinary(b)) return result;
    const sign = direction === 'up' ? result.s : -result.s;
    return shift(result, sign * (errorOf(a) + errorOf(b)));
  };
  const perturbIfRounded = (result: Decimal, a: Decimal, b = a): Decimal =>
    result.sd() > digits - TRAILING_ZEROS ? perturb(result, a, b) : result;
  const perturbSum = (result: Decimal, a: Decimal, b: Decimal): Decimal => {
    const [larger, smaller] = a.e >= b.e ? [a, b] : [b, a];
    const isAbsorbed = isOrdinary(a) && isOrdinary(b) && larger.e - smaller.e >= digits;
    if (!isAbsorbed) return perturbIfRounded(result, a, b);
    // The error has the sign of the lost term, so that 1 + u and 1 - u stay on their sides of a jump at 1.
    const error = errorOf(a) + errorOf(b);
    return shift(larger, smaller.s * (direction === 'up' ? error : MAX_ERROR - error));
  };
  // A result that underflows has no correct digit.
  const nonzero = (result: Decimal, a: Decimal, b = a): Decimal =>
    result.isZero() && isOrdinary(a) && isOrdinary(b) ? A.of(Number.NaN) : result;
  const perturbProduct = (result: Decimal, a: Decimal, b: Decimal): Decimal =>
    isUnit(a) || isUnit(b) ? result : perturbIfRounded(nonzero(result, a, b), a, b);
  return {
    ...A,
    epsilon: MAX_ERROR * A.epsilon,
    add: (a, b) => perturbSum(A.add(a, b), a, b),
    sub: (a, b) => perturbSum(A.sub(a, b), a, b.neg()),
    mul: (a, b) => perturbProduct(A.mul(a, b), a, b),
    div: (a, b) => (isUnit(b) ? A.div(a, b) : perturbIfRounded(nonzero(A.div(a, b), a, b), a, b)),
    pow(a, b) {
      const result = A.pow(a, b);
      const isAbsorbed = isUnit(result) && !isUnit(a);
      return isAbsorbed ? perturb(result, a, b) : perturbProduct(result, a, b);
    },
    sqrt: (a) => perturbIfRounded(A.sqrt(a), a),
    exp: (a) => perturb(nonzero(A.exp(a), a), a),
    log: (a) => perturb(A.log(a), a),
    sin: (a) => perturb(A.sin(a), a),
    cos: (a) => perturb(A.cos(a), a),
    acos: (a) => perturb(A.acos(a), a),
  };
}

const isOrdinary = (a: Decimal): boolean => a.isFinite() && !a.isZero();

const isUnit = (a: Decimal): boolean => a.e === 0 && a.abs().eq(1);
