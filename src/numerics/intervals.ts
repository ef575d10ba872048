/**
 * Interval arithmetic with outward rounding: every result contains the true value.
 *
 * An interval also keeps its value as a fraction while that is short, so that a tie such as 3*(n/3) = n is decided.
 *
 * @see Moore, Kearfott and Cloud (2009), Introduction to Interval Analysis.
 */
import { Decimal } from 'decimal.js';
import { type Arithmetic, decimals } from './arithmetic.ts';
import * as Q from './exact/rational.ts';
import { pow } from './pow.ts';

/** Both ends are NaN if nothing is known, as after an overflow or a division by an interval that contains 0. */
export interface Interval {
  readonly low: Decimal;
  readonly high: Decimal;
  readonly exact?: Q.Rational;
}

/** An interval is too wide to decide a comparison. */
export class IntervalTooWide extends Error {}

const UNKNOWN: Interval = { low: new Decimal(Number.NaN), high: new Decimal(Number.NaN) };
const MAX_FRACTION = 2n ** 400n;
/** Products of numbers up to this exponent neither overflow nor underflow in decimal.js. */
const MAX_EXPONENT = 4e15;
/** Elementary functions are evaluated with this many more digits than are trusted. */
const GUARD_DIGITS = 15;
/** decimal.js stores too few digits of pi and ln(10) for more precise logarithms and trigonometric functions. */
const MAX_FUNCTION_DIGITS = 240;

const isBounded = ({ low, high }: Interval): boolean =>
  Math.abs(low.e) <= MAX_EXPONENT && Math.abs(high.e) <= MAX_EXPONENT;
const isPoint = ({ low, high }: Interval, value: Decimal.Value): boolean => low.eq(value) && high.eq(value);
const between = (low: Decimal, high: Decimal): Interval => (isBounded({ low, high }) ? { low, high } : UNKNOWN);

const neg = ({ low, high, exact }: Interval): Interval => ({
  low: high.neg(),
  high: low.neg(),
  exact: exact && Q.negated(exact),
});

function abs(a: Interval): Interval {
  if (a.low.gte(0)) return a;
  if (a.high.lte(0)) return neg(a);
  return between(new Decimal(0), Decimal.max(a.low.neg(), a.high));
}

/** Returns the sign of a - b, or undefined if the intervals do not decide it. */
function signOfDifference(a: Interval, b: Interval): number | undefined {
  if (a.exact && b.exact) return Q.compared(a.exact, b.exact);
  if (a.high.lt(b.low)) return -1;
  if (a.low.gt(b.high)) return 1;
  const isSame = (a === b && isBounded(a)) || (isPoint(a, b.low) && isPoint(b, b.low));
  return isSame ? 0 : undefined;
}

function compare(a: Interval, b: Interval): number {
  const sign = signOfDifference(a, b);
  if (sign === undefined) throw new IntervalTooWide();
  return sign;
}

function extreme(sign: 1 | -1, a: Interval, b: Interval): Interval {
  const order = signOfDifference(a, b);
  if (order !== undefined) return sign * order >= 0 ? a : b;
  const select = sign > 0 ? 'max' : 'min';
  return between(Decimal[select](a.low, b.low), Decimal[select](a.high, b.high));
}

function toNumber({ low, high }: Interval): number {
  if (low.toNumber() !== high.toNumber()) throw new IntervalTooWide();
  return low.toNumber();
}

/** Returns the operations that decimal.js rounds correctly in either direction. */
function algebraicOperations(digits: number) {
  const Down = Decimal.clone({ precision: digits, rounding: Decimal.ROUND_FLOOR });
  const Up = Decimal.clone({ precision: digits, rounding: Decimal.ROUND_CEIL });
  const fraction = (value: Q.Rational): Interval => {
    const numerator = String(value.numerator);
    const denominator = String(value.denominator);
    const isShort = Q.absolute(value).numerator < MAX_FRACTION && value.denominator < MAX_FRACTION;
    return {
      low: Down.div(numerator, denominator),
      high: Up.div(numerator, denominator),
      exact: isShort ? value : undefined,
    };
  };
  const overCorners = (operation: 'mul' | 'div', a: Interval, b: Interval): Interval => {
    const corners = (D: typeof Decimal) =>
      [a.low, a.high].flatMap((x) => [b.low, b.high].map((y) => D[operation](x, y)));
    return between(Decimal.min(...corners(Down)), Decimal.max(...corners(Up)));
  };
  const add = (a: Interval, b: Interval): Interval =>
    a.exact && b.exact ? fraction(Q.plus(a.exact, b.exact)) : between(Down.add(a.low, b.low), Up.add(a.high, b.high));
  return {
    fraction,
    add,
    sub: (a: Interval, b: Interval): Interval => (a === b && isBounded(a) ? fraction(Q.ZERO) : add(a, neg(b))),
    mul(a: Interval, b: Interval): Interval {
      if (a.exact && b.exact) return fraction(Q.times(a.exact, b.exact));
      const [x, y] = a === b ? [abs(a), abs(b)] : [a, b];
      if (x.low.gte(0) && y.low.gte(0)) return between(Down.mul(x.low, y.low), Up.mul(x.high, y.high));
      return overCorners('mul', x, y);
    },
    div(a: Interval, b: Interval): Interval {
      if (!abs(b).low.gt(0)) return UNKNOWN;
      return a.exact && b.exact ? fraction(Q.over(a.exact, b.exact)) : overCorners('div', a, b);
    },
    sqrt(a: Interval): Interval {
      if (!a.low.gte(0)) return UNKNOWN;
      const root = a.exact && Q.root(a.exact);
      return root ? fraction(root) : between(Down.sqrt(a.low), Up.sqrt(a.high));
    },
    /** Returns the numbers that differ from `center` by at most `radius`. */
    ball: (center: Decimal, radius: Decimal): Interval => between(Down.sub(center, radius), Up.add(center, radius)),
  };
}

/** Returns the functions that are evaluated with guard digits, and then widened by far more than their error. */
function elementaryFunctions(digits: number) {
  const { fraction, add, sub, ball } = algebraicOperations(digits);
  const zero = fraction(Q.ZERO);
  const one = fraction(Q.ONE);
  const limited = Math.min(digits, MAX_FUNCTION_DIGITS);
  const monotone = (name: 'exp' | 'log' | 'acos', trusted: number) => {
    const A = decimals(trusted + GUARD_DIGITS);
    return ({ low, high }: Interval): Interval => {
      const values = [low, high].map((end) => A[name](A.literal(String(end))));
      const [a, b] = values.map((value) => ball(value, value.abs().mul(`1e-${trusted}`)));
      return between(Decimal.min(a.low, b.low), Decimal.max(a.high, b.high));
    };
  };
  const periodic = (name: 'sin' | 'cos') => {
    const A = decimals(limited + GUARD_DIGITS);
    return (a: Interval): Interval => {
      const center = A.literal(String(a.low)).toSignificantDigits(limited);
      // Both functions are 1-Lipschitz.
      const distance = abs(sub(a, between(center, center))).high;
      const scale = name === 'sin' ? center.abs() : center.abs().add(1);
      return add(ball(A[name](center), scale.mul(`1e-${limited}`)), ball(zero.low, distance));
    };
  };
  const exp = monotone('exp', digits);
  const cos = periodic('cos');
  return {
    exp(a: Interval): Interval {
      if (isPoint(a, 0)) return one;
      return abs(a).high.lt(MAX_EXPONENT) ? exp(a) : UNKNOWN;
    },
    log: monotone('log', limited),
    acos: monotone('acos', limited),
    sin: periodic('sin'),
    cos: (a: Interval): Interval => (isPoint(a, 0) ? one : cos(a)),
  };
}

/**
 * Creates an interval arithmetic whose ends have the given number of digits. Its `compare` and `toNumber` throw
 * {@link IntervalTooWide} instead of guessing.
 */
export function intervals(digits: number): Arithmetic<Interval> {
  const { fraction, add, sub, mul, div, sqrt } = algebraicOperations(digits);
  const { exp, log, sin, cos, acos } = elementaryFunctions(digits);
  const one = fraction(Q.ONE);
  const literal = (text: string): Interval => {
    const value = new Decimal(text);
    return value.isFinite() ? fraction(Q.decimal(text)) : { low: value, high: value };
  };
  const integerPower = (a: Interval, n: number): Interval => {
    if (n < 0) return div(one, integerPower(a, -n));
    if (n < 2) return n === 0 ? one : a;
    const half = integerPower(a, Math.floor(n / 2));
    const square = mul(half, half);
    return n % 2 === 0 ? square : mul(square, a);
  };
  const intervalPow = (a: Interval, b: Interval): Interval => {
    const n = b.low.toNumber();
    if (Number.isSafeInteger(n) && isPoint(b, n)) return integerPower(a, n);
    if (!a.low.isZero() || !b.low.gt(0)) return exp(mul(b, log(a)));
    return a.high.isZero() ? a : between(a.low, intervalPow(between(a.high, a.high), b).high);
  };
  const floor = (a: Interval): Interval => {
    const result = between(a.low.floor(), a.high.floor());
    return result.low.eq(result.high) && result.low.e < digits ? literal(result.low.toFixed()) : result;
  };
  return {
    name: `intervals of ${digits} digits`,
    epsilon: pow(10, 1 - digits),
    // Like the decimal arithmetics, this reads a large integer as its shortest numeral.
    of: (x) => (Number.isInteger(x) || !Number.isFinite(x) ? literal(String(x)) : fraction(Q.exactly(x))),
    literal,
    toNumber,
    add,
    sub,
    mul,
    div,
    neg,
    pow: intervalPow,
    sqrt,
    abs,
    exp,
    log,
    sin,
    cos,
    acos,
    floor,
    compare,
    extreme,
    pi: acos(neg(one)),
  };
}
