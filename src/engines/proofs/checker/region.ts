/**
 * The values of a theorem's symbols as functions on a box.
 *
 * Each symbol starts as a coordinate on the real line. A hypothesis such as `h <= 1` is then imposed by a change of
 * coordinates that maps the new box onto all points that satisfy it, and possibly onto more. Forgetting a hypothesis
 * can lose a proof, but cannot make a false claim provable. The changes are proposed by code that is not trusted.
 */

import * as P from '../../../numerics/exact/polynomial.ts';
import {
  coordinate,
  coordinatesOf,
  type Fraction,
  fraction,
  type Interval,
  isZero,
  MINUS_ONE,
  negate,
  ONE,
  ProofField,
  polynomial,
  reject,
  type Sign,
  squareRoot,
  ZERO,
} from './field.ts';

/** The hypotheses contradict each other, so there is nothing to show. */
export class EmptyRegion extends Error {}

/** The coordinates were changed, so values that were computed before must be computed again. */
export class CoordinatesChanged extends Error {}

/** The substitution u = φ(v) of a new coordinate v for the coordinate u in the same position. */
export interface Change {
  readonly index: number;
  /** φ, which is a polynomial in v. */
  readonly value: Fraction;
  /** The interval of v. */
  readonly interval: Interval;
  /** A positive factor that makes the signs of u - φ(0) and φ(1) - u visible. */
  readonly scale?: Fraction;
}

/** Proposes changes of coordinates. */
export interface Chooser {
  /** Returns a change after which a hypothesis holds on the whole box. */
  restriction(a: Fraction, sign: Sign | 'zero'): Change | undefined;
  /** Returns a change that helps to make a function a square. */
  rootRemoval(a: Fraction, radicand: P.Polynomial): Change | undefined;
}

const REAL: Interval = { kind: 'real', has0: true };

export const intervalOfSign = (sign: Sign | undefined): Interval =>
  sign ? { kind: 'ray', has0: sign === 'nonnegative' } : REAL;

export class Region extends ProofField {
  /** Without one, coordinates are only added and never changed. */
  chooser?: Chooser;
  symbols: { readonly name: string; readonly operands: readonly Fraction[]; readonly value: Fraction }[] = [];

  /** Returns the number with a given name and operands. It is created on first use. */
  symbol(name: string, operands: readonly Fraction[] = [], create = () => this.newCoordinate(REAL)): Fraction {
    const existing = this.symbols.find(
      (symbol) =>
        symbol.name === name &&
        symbol.operands.length === operands.length &&
        symbol.operands.every((operand, i) => this.equals(operand, operands[i])),
    );
    return (existing ?? this.symbols[this.symbols.push({ name, operands, value: create() }) - 1]).value;
  }

  /**
   * Imposes that a function is positive, nonnegative or zero.
   *
   * @throws {@link EmptyRegion} if it is seen not to be.
   */
  assume(a: Fraction, sign: Sign | 'zero'): void {
    const holds = this.decide(a, sign);
    if (holds === false) throw new EmptyRegion();
    if (holds) return;
    const change = this.chooser?.restriction(a, sign);
    const earlier = this.hypotheses.length;
    if (sign !== 'zero') this.remember(a, sign);
    if (!change) return;
    if (sign === 'zero') for (const side of [a, negate(a)]) this.remember(side, 'nonnegative');
    this.expectOnto(change);
    // The new box expresses the hypothesis.
    this.hypotheses.length = earlier;
    const old = this.intervals[change.index];
    this.substitute(change);
    // An equation eliminates a coordinate, whose lower bound becomes a hypothesis on its value.
    if (sign === 'zero' && old.kind !== 'real') this.assume(change.value, old.has0 ? 'nonnegative' : 'positive');
  }

  /** Records a hypothesis for the sign test, without changing the box. */
  remember({ numerator }: Fraction, sign: Sign): void {
    if (numerator.size > 0) this.hypotheses.push({ value: P.primitive(numerator), sign });
  }

  isChangeable(index: number): boolean {
    return !this.roots.has(index) && ![...this.roots.values()].some((square) => P.degree(square, index) > 0);
  }

  /**
   * Verifies that u = φ(v) has a solution v in the new interval at every actual point. By the intermediate value
   * theorem, it suffices that u lies between the values of φ at the two ends of the interval.
   */
  private expectOnto({ index, value, interval, scale = ONE }: Change): void {
    const coefficients = P.coefficientsIn(value.numerator, index).map((numerator) => ({ ...value, numerator }));
    const u = coordinate(index);
    const at0 = coefficients[0];
    const at1 = coefficients.reduce((a, b) => this.add(a, b));
    const isBetween = (direction: Fraction): boolean => {
      const precedes = (a: Fraction, b: Fraction, orEquals?: boolean): boolean =>
        [direction, this.multiply(direction, scale)].some((factor) =>
          this.decide(this.multiply(factor, this.subtract(b, a)), orEquals ? 'nonnegative' : 'positive'),
        );
      const isUnbounded = coefficients.length > 1 && precedes(ZERO, coefficients.at(-1)!);
      return (
        precedes(at0, u, interval.has0) && (interval.kind === 'unit' ? precedes(u, at1, interval.has1) : isUnbounded)
      );
    };
    const isPolynomial = [...value.factors.keys()].every((factor) => P.degree(factor, index) === 0);
    if (
      !(this.isChangeable(index) && isPolynomial && this.sign(scale) === 'positive' && [ONE, MINUS_ONE].some(isBetween))
    )
      reject('a change of coordinates may lose parameter values');
  }

  private substitute({ index, value, interval }: Change): void {
    const evaluate = (p: P.Polynomial): Fraction =>
      P.coefficientsIn(p, index)
        .map(polynomial)
        .reduceRight((sum, coefficient) => this.add(this.multiply(sum, value), coefficient));
    const substitute = (a: Fraction): Fraction =>
      coordinatesOf(a).includes(index)
        ? [...a.factors].reduce(
            (product, [factor, exponent]) =>
              this.multiply(product, this.power(this.inverseOfPositive(evaluate(factor)), exponent)),
            this.multiply(evaluate(a.numerator), fraction(1n, a.integer)),
          )
        : a;
    this.intervals[index] = interval;
    this.factors = this.factors.filter((factor) => P.degree(factor, index) === 0);
    try {
      for (const hypothesis of this.hypotheses.splice(0)) this.remember(evaluate(hypothesis.value), hypothesis.sign);
      this.symbols = this.symbols.map((symbol) => ({
        name: symbol.name,
        operands: symbol.operands.map(substitute),
        value: substitute(symbol.value),
      }));
    } catch {
      // Callers may ignore a rejection, but this region is now inconsistent.
      throw new P.TooLargeError('a change of coordinates failed');
    }
  }

  /** Returns the nonnegative square root of a, if it is a rational function of the coordinates. */
  exactRoot(a: Fraction): Fraction | undefined {
    const { radicand, factor } = this.splitRoot(a);
    const root = squareRoot(radicand);
    const signed = root && [polynomial(root), negate(polynomial(root))].find((candidate) => this.sign(candidate));
    return signed && this.multiply(signed, factor);
  }

  /** Writes sqrt(a) as factor*sqrt(radicand), with a positive factor. */
  private splitRoot({ numerator, integer, factors }: Fraction): { radicand: P.Polynomial; factor: Fraction } {
    const odd = [...factors].flatMap(([factor, exponent]) => (exponent % 2 === 1 ? [factor] : []));
    const halves = new Map([...factors].map(([factor, exponent]) => [factor, Math.ceil(exponent / 2)]));
    return {
      radicand: odd.reduce(P.multiply, P.multiply(numerator, P.constant(integer))),
      factor: { numerator: ONE.numerator, integer, factors: halves },
    };
  }

  /**
   * Returns the square root of a function that is nonnegative at all actual points.
   *
   * @throws {@link CoordinatesChanged} if a change of coordinates was made to remove the root.
   */
  root(a: Fraction): Fraction {
    const exact = this.exactRoot(a);
    if (exact) return exact;
    const { radicand, factor } = this.splitRoot(a);
    for (const [index, square] of this.roots) {
      if (this.equals(polynomial(radicand), polynomial(square))) return this.multiply(factor, coordinate(index));
      const inverse = this.inverse(polynomial(square));
      const multiple = inverse && this.exactRoot(this.multiply(a, inverse));
      if (multiple) return this.multiply(multiple, coordinate(index));
    }
    const change = this.chooser?.rootRemoval(a, radicand);
    if (change) {
      this.expectOnto(change);
      this.substitute(change);
      throw new CoordinatesChanged();
    }
    const root = this.newCoordinate(intervalOfSign(this.sign(a) ?? 'nonnegative'));
    this.roots.set(this.intervals.length - 1, radicand);
    return this.multiply(factor, root);
  }

  /** Returns max(a, b) or min(a, b) if neither is known to be larger: a new symbol that is bounded by both. */
  extremum(which: 'max' | 'min', a: Fraction, b: Fraction): Fraction {
    return this.symbol(which, [a, b], () => {
      const isProduct = which === 'min' && [a, b].every((operand) => this.sign(operand) === 'positive');
      const v = this.newCoordinate(
        isProduct ? { kind: 'unit', has0: false, has1: true } : intervalOfSign('nonnegative'),
      );
      const value = isProduct ? this.multiply(a, v) : which === 'max' ? this.add(a, v) : this.subtract(a, v);
      this.remember(which === 'max' ? this.subtract(value, b) : this.subtract(b, value), 'nonnegative');
      return value;
    });
  }

  /** Returns base^(multiple*count) for a symbolic count of iterations. Powers of equal bases share one symbol. */
  symbolicPower(base: Fraction, multiple: number, count: Fraction): Fraction {
    if (multiple < 0)
      return this.symbolicPower(this.inverse(base) ?? reject('the base of a power may be 0'), -multiple, count);
    if (this.equals(base, ONE) || multiple === 0) return ONE;
    const root = isZero(base) ? undefined : this.exactRoot(base);
    if (root) return this.symbolicPower(root, 2 * multiple, count);
    if (multiple % 2 === 0 && !this.sign(base) && this.sign(negate(base)))
      return this.symbolicPower(negate(base), multiple, count);
    const sign = this.sign(base);
    const isBounded = sign && this.sign(this.subtract(ONE, base));
    const interval = isBounded
      ? ({ kind: 'unit', has0: sign !== 'positive', has1: true } as const)
      : intervalOfSign(sign);
    return this.power(
      this.symbol('power', [base, count], () => this.newCoordinate(interval)),
      multiple,
    );
  }
}
