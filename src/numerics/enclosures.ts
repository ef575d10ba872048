/**
 * An interval arithmetic for functions of two variables s and t, each of which ranges over [0, 1] or over [1, ∞).
 *
 * Plain intervals cannot show that |2s + t| <= 2.01*(s + t), since both sides vanish at 0, or that s <= s^2 up to
 * infinity. So a function is kept as a sum of terms c*s^a*t^b, whose coefficients are exact as long as it is a
 * polynomial. The first difference is then 0.01*s + 1.01*t, which has no negative term. Any other operation factors
 * out the leading powers, and bounds the rest:
 *
 *     sqrt(s^2 + s^3)  =  s*sqrt(1 + s)  is in  s*[1, 1.42]       for s in [0, 1]
 *     sqrt(s^2 + s^3)  =  s^1.5*sqrt(1/s + 1)  is in  s^1.5*[1, 1.42]   for s in [1, ∞)
 *
 * Exponents that differ by less than 1e-12 count as equal, such as 4/3 and 1 + 1/3.
 */

import { countWork } from '../common/work.ts';
import type { Arithmetic } from './arithmetic.ts';
import * as D from './exact/dyadic.ts';
import * as Q from './exact/rational.ts';
import * as R from './ranges.ts';

/** A range stands for an unknown function of s and t with values in it. */
type Coefficient = D.Dyadic | R.Range;
type Powers = readonly [ofS: number, ofT: number];

interface Term {
  readonly powers: Powers;
  readonly coefficient: Coefficient;
}

/** No two terms have the same powers, and no coefficient is exactly 0. */
export type Enclosure = readonly Term[];

/** The enclosures do not decide a comparison, or do not exclude an undefined value. It is no `Error`, to be cheap. */
export const UNDECIDED = Symbol('undecided');

function undecided(): never {
  throw UNDECIDED;
}

const EXPONENT_STEP = 2 ** -40;
const WORK_PER_TERM = 250;
/** Larger powers are not multiplied out. */
const MAX_DEGREE = 8;
const CONSTANT: Powers = [0, 0];
const DYADIC_ZERO: D.Dyadic = { mantissa: 0n, exponent: 0 };

const isExact = (c: Coefficient): c is D.Dyadic => 'mantissa' in c;
const rounded = (x: Q.Rational): R.Range =>
  Q.isZero(x) ? [0, 0] : R.around(...R.nonzero(Q.toNumber(x), x.numerator < 0n ? -1 : 1));
const rangeOf = (c: Coefficient): R.Range => (isExact(c) ? rounded(D.toRational(c)) : c);
const plus = (a: Coefficient, b: Coefficient): Coefficient =>
  isExact(a) && isExact(b) ? D.plus(a, b) : R.add(rangeOf(a), rangeOf(b));
const times = (a: Coefficient, b: Coefficient): Coefficient =>
  isExact(a) && isExact(b) ? D.times(a, b) : R.multiply(rangeOf(a), rangeOf(b));
const isSame = (a: Powers, b: Powers): boolean =>
  Math.abs(a[0] - b[0]) < EXPONENT_STEP && Math.abs(a[1] - b[1]) < EXPONENT_STEP;

function sumOf(terms: readonly Term[]): Enclosure {
  countWork(WORK_PER_TERM * terms.length);
  const sum: Term[] = [];
  for (const term of terms) {
    const i = sum.findIndex(({ powers }) => isSame(powers, term.powers));
    if (i < 0) sum.push(term);
    else sum[i] = { powers: term.powers, coefficient: plus(sum[i].coefficient, term.coefficient) };
  }
  return sum.filter(({ coefficient: c }) => (isExact(c) ? c.mantissa !== 0n : c[0] !== 0 || c[1] !== 0));
}

const single = (coefficient: Coefficient, powers = CONSTANT): Enclosure => sumOf([{ powers, coefficient }]);
const fraction = (x: Q.Rational): Enclosure => single(D.fromRational(x) ?? rounded(x));
const of = (x: number): Enclosure => (Number.isFinite(x) ? fraction(Q.exactly(x)) : undecided());
const ONE: Enclosure = [{ powers: CONSTANT, coefficient: { mantissa: 1n, exponent: 0 } }];
const MINUS_ONE: D.Dyadic = { mantissa: -1n, exponent: 0 };

const add = (a: Enclosure, b: Enclosure): Enclosure => sumOf([...a, ...b]);
const neg = (a: Enclosure): Enclosure =>
  a.map((term) => ({ ...term, coefficient: times(term.coefficient, MINUS_ONE) }));
const sub = (a: Enclosure, b: Enclosure): Enclosure => add(a, neg(b));
const mul = (a: Enclosure, b: Enclosure): Enclosure =>
  sumOf(
    a.flatMap((x) =>
      b.map((y) => ({
        powers: [x.powers[0] + y.powers[0], x.powers[1] + y.powers[1]],
        coefficient: times(x.coefficient, y.coefficient),
      })),
    ),
  );
const integerPower = (a: Enclosure, n: number): Enclosure => (n === 0 ? ONE : mul(a, integerPower(a, n - 1)));

const isWide = ({ coefficient: c }: Term): boolean => !isExact(c) && c[0] > 0 && c[1] > 2 * c[0];
const hasBothSigns = (a: Enclosure): boolean =>
  a.some(({ coefficient }) => rangeOf(coefficient)[0] < 0) && a.some(({ coefficient }) => rangeOf(coefficient)[1] > 0);

/** The variables s and t. */
export const VARIABLES: readonly Enclosure[] = [[{ ...ONE[0], powers: [1, 0] }], [{ ...ONE[0], powers: [0, 1] }]];

/** Replaces s and t in a polynomial. */
export const substituted = (polynomial: Enclosure, [s, t]: readonly Enclosure[]): Enclosure =>
  sumOf(
    polynomial.flatMap(({ powers: [a, b], coefficient }) =>
      mul(single(coefficient), mul(integerPower(s, a), integerPower(t, b))),
    ),
  );

/** A function as its leading powers, times a factor in a range. */
interface Factored {
  readonly powers: Powers;
  readonly range: R.Range;
}

export class Enclosures implements Arithmetic<Enclosure> {
  readonly name = 'enclosures';
  readonly epsilon = 0;
  readonly pi = single(R.around(Math.PI));
  /** Whether some function had no term that leads in both variables, like s + t. Its bounds are then poor. */
  lacksLeadingTerm = false;
  private readonly isLarge: readonly boolean[];

  /** @param isLarge - Whether each of s and t ranges over [1, ∞). */
  constructor(isLarge: readonly boolean[]) {
    this.isLarge = isLarge;
  }

  readonly of = of;
  readonly add = add;
  readonly sub = sub;
  readonly neg = neg;
  readonly toNumber = undecided;
  readonly sin = undecided;
  readonly cos = undecided;
  readonly acos = undecided;
  readonly floor = undecided;
  readonly literal = (digits: string): Enclosure => fraction(Q.decimal(digits));
  readonly sqrt = (a: Enclosure): Enclosure => this.pow(a, of(0.5));
  readonly exp = (a: Enclosure): Enclosure => single(R.exp(this.values(a)));

  /** Multiplied out, [1, 100]*(2 - s) could be negative. So a wide range meets a difference as a single term. */
  readonly mul = (a: Enclosure, b: Enclosure): Enclosure => {
    const nextTo = (factor: Enclosure, other: Enclosure): Enclosure => {
      if (!other.some(isWide) || !hasBothSigns(factor)) return factor;
      const { powers, range } = this.factored(factor);
      return single(range, powers);
    };
    return mul(nextTo(a, b), nextTo(b, a));
  };

  log(a: Enclosure): Enclosure {
    const values = this.values(a);
    return values[0] > 0 ? single(R.log(values)) : undecided();
  }

  div(a: Enclosure, b: Enclosure): Enclosure {
    const [{ powers, coefficient } = undecided()] = b;
    const exact = b.length === 1 && isExact(coefficient) ? D.reciprocal(coefficient) : undefined;
    if (exact) return mul(a, single(exact, [-powers[0], -powers[1]]));
    return this.factored(b).range[1] < 0 ? neg(this.div(a, neg(b))) : mul(a, this.pow(b, of(-1)));
  }

  pow(base: Enclosure, exponent: Enclosure): Enclosure {
    if (exponent.some(({ powers }) => !isSame(powers, CONSTANT))) undecided();
    const [{ coefficient } = { coefficient: DYADIC_ZERO }] = exponent;
    const [low, high] = rangeOf(coefficient);
    const p = isExact(coefficient) ? Q.toNumber(D.toRational(coefficient)) : (low + high) / 2;
    if (isExact(coefficient) && Number.isInteger(p) && p >= 0 && p <= MAX_DEGREE) return integerPower(base, p);
    const { powers, range } = this.factored(base);
    if (high - low > EXPONENT_STEP || !(p > 0 ? range[0] >= 0 : range[0] > 0)) undecided();
    return single(R.power(range, [low, high]), [powers[0] * p, powers[1] * p]);
  }

  abs(a: Enclosure): Enclosure {
    const { powers, range } = this.factored(a);
    if (range[0] >= 0) return a;
    return range[1] <= 0 ? neg(a) : single([0, Math.max(-range[0], range[1])], powers);
  }

  extreme(sign: 1 | -1, a: Enclosure, b: Enclosure): Enclosure {
    const { powers, range } = this.factored(sign > 0 ? sub(a, b) : sub(b, a));
    if (range[0] >= 0) return a;
    return range[1] <= 0 ? b : add(b, mul(of(sign), single([0, range[1]], powers)));
  }

  /** Returns the sign of a - b if that is the same everywhere, even where s or t is 0. */
  compare(a: Enclosure, b: Enclosure): number {
    const difference = sub(a, b);
    const { powers, range } = this.factored(difference);
    if (difference.length === 0) return 0;
    if (powers.some((power, i) => power > 0 && !this.isLarge[i])) undecided();
    return range[0] > 0 ? 1 : range[1] < 0 ? -1 : undecided();
  }

  /** Returns a range whose ends have the signs of the least and the largest value, apart from s = 0 and t = 0. */
  signs(a: Enclosure): R.Range {
    return this.factored(a).range;
  }

  private values(a: Enclosure): R.Range {
    const { powers, range } = this.factored(a);
    const sizes = powers.map((power, i): R.Range => {
      if (power === 0) return [1, 1];
      return power > 0 === this.isLarge[i] ? [1, Infinity] : [0, 1];
    });
    return sizes.reduce(R.multiply, range);
  }

  /** Each term but the leading one is its coefficient times a number in [0, 1]. */
  private factored(a: Enclosure): Factored {
    if (a.length === 0) return { powers: CONSTANT, range: [0, 0] };
    const leadingPower = (i: number): number =>
      (this.isLarge[i] ? Math.max : Math.min)(...a.map(({ powers }) => powers[i]));
    const leading: Powers = [leadingPower(0), leadingPower(1)];
    this.lacksLeadingTerm ||= !a.some(({ powers }) => isSame(powers, leading));
    // Exact coefficients are added exactly, so that 1 - s is known not to be negative.
    const end = (side: 0 | 1): number => {
      const counts = (c: Coefficient): boolean => (isExact(c) ? c.mantissa > 0n : c[side] > 0) === (side === 1);
      const summands = a.filter(({ powers, coefficient }) => isSame(powers, leading) || counts(coefficient));
      return rangeOf(summands.map(({ coefficient }) => coefficient).reduce(plus, DYADIC_ZERO))[side];
    };
    const range: R.Range = [end(0), end(1)];
    return range.some(Number.isNaN) ? undecided() : { powers: leading, range };
  }
}
