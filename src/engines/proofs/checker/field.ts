/**
 * Rational functions of coordinates that range over a box, and a sufficient test of their sign.
 *
 * Every parameter value of the theorem corresponds to a point of the box, called an actual point. The box may have
 * further points. Denominators are positive at all actual points, and signs are claimed only there.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { findQuotient, findSquareRoot } from '../../../numerics/exact/factoring.ts';
import { commonDivisor } from '../../../numerics/exact/integer.ts';
import * as P from '../../../numerics/exact/polynomial.ts';

export function reject(reason: string): never {
  throw new UnsupportedError(reason);
}

/** The real line, the ray from 0, or the interval from 0 to 1. The flags tell whether 0 and 1 belong to it. */
export interface Interval {
  readonly kind: 'real' | 'ray' | 'unit';
  readonly has0: boolean;
  readonly has1?: boolean;
}

/** numerator/(integer*product of the factors to their exponents). The integer and every factor are positive. */
export interface Fraction {
  readonly numerator: P.Polynomial;
  readonly integer: bigint;
  readonly factors: ReadonlyMap<P.Polynomial, number>;
}

export type Sign = 'positive' | 'nonnegative';

const NO_FACTORS: Fraction['factors'] = new Map();

export const polynomial = (numerator: P.Polynomial): Fraction => ({ numerator, integer: 1n, factors: NO_FACTORS });

/** @param denominator - A positive integer. */
export function fraction(numerator: bigint | number, denominator: bigint | number = 1n): Fraction {
  const common = commonDivisor(BigInt(numerator), BigInt(denominator));
  return {
    numerator: P.constant(BigInt(numerator) / common),
    integer: BigInt(denominator) / common,
    factors: NO_FACTORS,
  };
}

export const ZERO = fraction(0);
export const ONE = fraction(1);
export const MINUS_ONE = fraction(-1);

export const coordinate = (index: number): Fraction => polynomial(P.term(P.monomial(index)));

export const isZero = (a: Fraction): boolean => a.numerator.size === 0;

export const negate = (a: Fraction): Fraction => ({ ...a, numerator: P.add(P.constant(0n), a.numerator, -1n) });

/** Returns the value of a function that is a constant integer. */
export function integerOf({ numerator, integer, factors }: Fraction): number | undefined {
  const value = Number(numerator.get(0n) ?? 0n);
  return factors.size === 0 && integer === 1n && P.leading(numerator) === 0n && Number.isSafeInteger(value)
    ? value
    : undefined;
}

/** Returns a/b if it is a polynomial. The routine that finds it is not trusted. */
function quotient(a: P.Polynomial, b: P.Polynomial): P.Polynomial | undefined {
  const result = findQuotient(a, b);
  return result && P.equals(P.multiply(result, b), a) ? result : undefined;
}

/** Returns a polynomial whose square is p. The routine that finds it is not trusted. */
export function squareRoot(p: P.Polynomial): P.Polynomial | undefined {
  const root = findSquareRoot(p);
  return root && P.equals(P.multiply(root, root), p) ? root : undefined;
}

export const coordinatesOf = (a: Fraction): number[] => [a.numerator, ...a.factors.keys()].flatMap(P.variablesOf);

/** In a Bernstein form, the variable COMPLEMENT + i stands for 1 minus coordinate i. */
export const COMPLEMENT = P.MAX_VARIABLES / 2;

/** By how much the degrees are raised in the attempts to find a Bernstein form without negative coefficients. */
const ELEVATIONS = [0, 1, 3, 8];

export class ProofField {
  readonly intervals: Interval[] = [];
  /** The coordinates that are square roots, each with its square, which involves only earlier roots. */
  readonly roots = new Map<number, P.Polynomial>();
  /** Polynomials whose sign is a hypothesis that the box does not express. */
  hypotheses: { readonly value: P.Polynomial; readonly sign: Sign }[] = [];
  /** The factors of denominators so far. Reusing them lets equal factors cancel. */
  protected factors: P.Polynomial[] = [];

  newCoordinate(interval: Interval): Fraction {
    if (this.intervals.length === COMPLEMENT) reject('the theorem has too many symbols');
    return coordinate(this.intervals.push(interval) - 1);
  }

  add(a: Fraction, b: Fraction): Fraction {
    if (isZero(a) || isZero(b)) return isZero(a) ? b : a;
    const integer = (a.integer * b.integer) / commonDivisor(a.integer, b.integer);
    const factors = new Map(a.factors);
    for (const [factor, exponent] of b.factors) factors.set(factor, Math.max(exponent, factors.get(factor) ?? 0));
    return this.reduce(P.add(extended(a, integer, factors), extended(b, integer, factors)), integer, factors);
  }

  subtract(a: Fraction, b: Fraction): Fraction {
    return this.add(a, negate(b));
  }

  multiply(a: Fraction, b: Fraction): Fraction {
    if (a === ONE || b === ONE) return a === ONE ? b : a;
    const factors = new Map(a.factors);
    for (const [factor, exponent] of b.factors) factors.set(factor, exponent + (factors.get(factor) ?? 0));
    return this.reduce(P.multiply(a.numerator, b.numerator), a.integer * b.integer, factors);
  }

  equals(a: Fraction, b: Fraction): boolean {
    return a === b || isZero(this.subtract(a, b));
  }

  /** Returns 1/a if a can be shown to be positive, or to be negative. */
  inverse(a: Fraction): Fraction | undefined {
    if (this.sign(a) === 'positive') return this.inverseOfPositive(a);
    return this.sign(negate(a)) === 'positive' ? negate(this.inverseOfPositive(negate(a))) : undefined;
  }

  /** @param exponent - A nonnegative integer. */
  power(base: Fraction, exponent: number): Fraction {
    if (exponent > 500) reject('an exponent is too large');
    return exponent === 0 ? ONE : this.multiply(this.power(base, exponent - 1), base);
  }

  /** Returns 1/a. The caller knows that a is positive at all actual points. */
  inverseOfPositive(a: Fraction): Fraction {
    const integer = P.content(a.numerator);
    if (isZero(a)) reject('a divisor is 0');
    let rest = P.primitive(a.numerator);
    // A nonnegative factor of a positive product is positive.
    for (const i of P.variablesOf(rest)) {
      const u = P.term(P.monomial(i));
      const { kind } = this.intervals[i];
      for (const factor of kind === 'real' ? [] : kind === 'ray' ? [u] : [u, P.add(P.constant(1n), u, -1n)])
        if (quotient(rest, factor) && !this.factors.some((existing) => P.equals(existing, factor)))
          this.factors.unshift(factor);
    }
    const factors = new Map<P.Polynomial, number>();
    for (const factor of this.factors)
      for (let next = quotient(rest, factor); next; next = quotient(rest, factor)) {
        factors.set(factor, (factors.get(factor) ?? 0) + 1);
        rest = next;
      }
    if (P.leading(rest) > 0n) factors.set(this.factors[this.factors.push(rest) - 1], 1);
    else if (rest.get(0n) !== 1n) reject('a divisor is negative');
    return this.reduce(extended(ONE, a.integer, a.factors), integer, factors);
  }

  /** Returns a sign that the function has at all actual points, if one can be shown. */
  sign({ numerator, integer }: Fraction): Sign | undefined {
    if (integer <= 0n) reject('a denominator is not positive');
    let best = this.signOnBox(numerator);
    for (const { value, sign } of best === 'positive' ? [] : this.hypotheses) {
      const cofactor = quotient(numerator, value);
      const other = cofactor && this.signOnBox(cofactor);
      if (other === 'positive' && sign === 'positive') return 'positive';
      if (other) best = 'nonnegative';
    }
    return best;
  }

  /** Tests whether a function is positive, nonnegative or zero at all actual points, or at none of them. */
  decide(a: Fraction, sign: Sign | 'zero'): boolean | undefined {
    const own = this.sign(a);
    const opposite = this.sign(negate(a));
    if (sign === 'zero' ? isZero(a) : own === 'positive' || own === sign) return true;
    const isFalse = sign === 'zero' ? own === 'positive' : sign === 'positive' && opposite !== undefined;
    return isFalse || opposite === 'positive' ? false : undefined;
  }

  private signOnBox(p: P.Polynomial): Sign | undefined {
    const form = this.bernstein(p);
    if (form) return this.isPositive(form) ? 'positive' : 'nonnegative';
    if (squareRoot(P.primitive(p))) return 'nonnegative';
    if (this.quadraticVariable(p) !== undefined) return 'nonnegative';
    // a + b*r has the sign of the term with the larger square.
    const r = P.variablesOf(p).findLast((i) => this.roots.has(i));
    if (r === undefined || P.degree(p, r) > 1) return undefined;
    const [a, b] = P.coefficientsIn(p, r).map(polynomial);
    const excess = this.subtract(this.power(a, 2), this.multiply(this.power(b, 2), polynomial(this.roots.get(r)!)));
    const signOf = (part: Fraction): Sign | undefined => this.signOnBox(part.numerator);
    return (signOf(a) && signOf(excess)) || (signOf(b) && signOf(negate(excess))) || undefined;
  }

  /** Finds a coordinate in which p is a*u^2 + b*u + c with a, c and 4*a*c - b^2 all nonnegative. */
  quadraticVariable(p: P.Polynomial): number | undefined {
    return P.variablesOf(p).find((i) => {
      if (p.size > 60 || P.degree(p, i) !== 2) return false;
      const [c, b, a] = P.coefficientsIn(p, i);
      return (
        this.bernstein(a) &&
        this.bernstein(c) &&
        this.bernstein(P.add(P.multiply(P.constant(4n), P.multiply(a, c)), P.multiply(b, b), -1n))
      );
    });
  }

  /** Writes p as a sum of terms that are nonnegative on the box: products of powers of u and 1 - u. */
  bernstein(p: P.Polynomial): P.Polynomial | undefined {
    const variables = P.variablesOf(p);
    const units = variables.filter((i) => this.intervals[i].kind === 'unit');
    const isOdd = (i: number): boolean => [...p.keys()].some((powers) => P.exponentOf(powers, i) % 2 === 1);
    if (variables.some((i) => this.intervals[i].kind === 'real' && isOdd(i))) return undefined;
    for (const elevation of units.length > 0 ? ELEVATIONS : [0]) {
      let form = p;
      for (const i of units) {
        const one = P.add(P.term(P.monomial(i)), P.term(P.monomial(COMPLEMENT + i)));
        // Horner's rule for the sum of c_j*u^j*(u + (1 - u))^(d - j).
        form = P.coefficientsIn(form, i).reduce((sum, c, j) =>
          P.add(P.multiply(sum, one), P.multiply(c, P.term(P.monomial(i, j)))),
        );
        form = P.multiply(form, P.power(one, elevation));
      }
      if ([...form.values()].every((coefficient) => coefficient > 0n)) return form;
      if (form.size > 2000) break;
    }
    return undefined;
  }

  /** Tests whether some term of a Bernstein form stays positive, whichever of its variables vanish together. */
  private isPositive(form: P.Polynomial): boolean {
    const variables = [...new Set(P.variablesOf(form).map((i) => i % COMPLEMENT))];
    const survives = (terms: readonly bigint[], position: number): boolean => {
      if (terms.length === 0 || position === variables.length) return terms.length > 0;
      const i = variables[position];
      const { has0, has1 } = this.intervals[i];
      const vanishing = [...(has0 ? [i] : []), ...(has1 ? [COMPLEMENT + i] : [])];
      const without = (zero: number): bigint[] => terms.filter((powers) => P.exponentOf(powers, zero) === 0);
      return (vanishing.length > 0 ? vanishing.map(without) : [terms]).every((left) => survives(left, position + 1));
    };
    return survives([...form.keys()], 0);
  }

  /** Replaces the squares of roots, and cancels common factors. */
  private reduce(unreduced: P.Polynomial, integer: bigint, factors: Map<P.Polynomial, number>): Fraction {
    let numerator = unreduced;
    for (const [r, square] of [...this.roots].reverse())
      if (P.degree(numerator, r) > 1)
        numerator = P.coefficientsIn(numerator, r)
          .map((c, j) => P.multiply(P.multiply(c, P.power(square, j >> 1)), P.term(P.monomial(r, j % 2))))
          .reduce((a, b) => P.add(a, b));
    if (numerator.size === 0) return ZERO;
    for (const [factor, exponent] of factors) {
      let left = exponent;
      for (let next: P.Polynomial | undefined; left > 0 && (next = quotient(numerator, factor)); left--)
        numerator = next;
      if (left > 0) factors.set(factor, left);
      else factors.delete(factor);
    }
    const common = P.content(numerator, integer);
    if (common > 1n) numerator = new Map([...numerator].map(([powers, c]) => [powers, c / common]));
    return { numerator, integer: integer / common, factors };
  }
}

/** Returns the numerator of a over a multiple of its denominator. */
export function extended(a: Fraction, integer: bigint, factors: Fraction['factors']): P.Polynomial {
  let result = integer === a.integer ? a.numerator : P.multiply(a.numerator, P.constant(integer / a.integer));
  for (const [factor, exponent] of factors)
    if (exponent > (a.factors.get(factor) ?? 0))
      result = P.multiply(result, P.power(factor, exponent - (a.factors.get(factor) ?? 0)));
  return result;
}
