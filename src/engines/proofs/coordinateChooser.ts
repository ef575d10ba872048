/**
 * Proposes the change of one coordinate that imposes a hypothesis, or that removes a square root. With L > 0 and
 * eta > 0, the hypothesis L*eta <= 1 is solved for eta by the substitution eta = v/L with 0 < v <= 1.
 */

import { findQuotient } from '../../numerics/exact/factoring.ts';
import * as P from '../../numerics/exact/polynomial.ts';
import { coordinate, coordinatesOf, type Fraction, negate, ONE, polynomial, type Sign } from './checker/field.ts';
import { type Change, type Chooser, intervalOfSign, type Region } from './checker/region.ts';

/** A change with the name of its formula, by which it is inverted and proved in Lean. */
export interface NamedChange extends Change {
  readonly kind:
    | 'above'
    | 'multiple'
    | 'between'
    | 'below'
    | 'scaled'
    | 'fixed'
    | 'flipped'
    | 'squared'
    | 'shiftedSquare';
  /** The bound on the old coordinate, or the number in the formula of a square. */
  readonly operand: Fraction;
}

/** One way to impose a hypothesis. It is exact if the new box forgets no earlier hypothesis. */
export interface Restriction {
  readonly symbol: string;
  readonly isExact: boolean;
  readonly change: NamedChange;
}

/** A hypothesis, solved for one coordinate. `scale` times the distance from the bound is the hypothesis. */
interface Bound {
  readonly index: number;
  readonly operand: Fraction;
  readonly scale: Fraction;
  readonly isLower: boolean;
}

export class CoordinateChooser implements Chooser {
  /** Selects among the ways to impose a hypothesis. Without a result, only the sign test remembers the hypothesis. */
  select: (all: readonly Restriction[]) => Restriction | undefined = ([preferred]) => preferred;
  removesRoots = true;
  /** For each coordinate, the symbol that has created it. */
  private readonly symbols: string[] = [];
  private readonly region: Region;
  private readonly announce?: (change: NamedChange) => void;

  /** @param announce - Called before a change is made. */
  constructor(region: Region, announce?: (change: NamedChange) => void) {
    this.region = region;
    this.announce = announce;
  }

  restriction(a: Fraction, sign: Sign | 'zero'): NamedChange | undefined {
    return this.announced(this.select(this.restrictions(a, sign))?.change);
  }

  /** Lists the ways to impose that a function has a sign. The first is taken if a proof has no `coordinates`. */
  restrictions(a: Fraction, sign: Sign | 'zero'): Restriction[] {
    this.nameCoordinates();
    const bounds = this.solutions(a.numerator);
    const listed = (changes: readonly NamedChange[], isExact: boolean): Restriction[] =>
      changes.map((change) => ({ symbol: this.symbols[change.index], isExact, change }));
    if (sign === 'zero') {
      const interval = { kind: 'unit', has0: true, has1: true } as const;
      const changes = bounds.map((bound) => ({ ...bound, kind: 'fixed' as const, value: bound.operand, interval }));
      return listed(changes, true);
    }
    const exact = bounds.filter((bound) => this.isExact(bound)).map((bound) => this.imposing(bound, sign));
    const isNew = exact.length > 0 && this.region.intervals[exact[0].index].kind === 'real';
    const isPreferred = ({ kind }: NamedChange): number => Number(!isNew && kind === 'scaled');
    exact.sort((first, second) => isPreferred(second) - isPreferred(first));
    // A bound that may lie beyond either end of an interval would make the box forget both ends.
    const inexact = bounds
      .filter((bound) => !this.isExact(bound) && (this.isBelowEnd(bound) || this.region.sign(bound.operand)))
      .map((bound) => this.imposing(bound, sign));
    return [...listed(exact, true), ...listed(inexact, false)];
  }

  /** After a change, other symbols may contain a coordinate too. So the new ones are named before each change. */
  private nameCoordinates(): void {
    const { intervals, symbols } = this.region;
    for (let index = this.symbols.length; index < intervals.length; index++)
      this.symbols.push(symbols.find(({ value }) => P.degree(value.numerator, index) > 0)?.name ?? '');
  }

  /** Looks for a bijection of one coordinate's interval that brings a function closer to being a square. */
  rootRemoval(a: Fraction, radicand: P.Polynomial): NamedChange | undefined {
    if (!this.removesRoots) return undefined;
    this.nameCoordinates();
    const indices = P.variablesOf(radicand).filter((index) => this.region.isChangeable(index));
    for (const index of indices.toReversed()) {
      const change = this.region.intervals[index].kind === 'real' ? undefined : this.squaring(index, a, radicand);
      if (change) return this.announced(change);
    }
    return undefined;
  }

  private announced(change: NamedChange | undefined): NamedChange | undefined {
    if (change) this.announce?.(change);
    return change;
  }

  /** Solves p = 0 for each coordinate in which p is linear. Unrestricted coordinates come first, then the latest. */
  private solutions(p: P.Polynomial): Bound[] {
    const { region } = this;
    const isReal = (index: number): number => Number(region.intervals[index].kind === 'real');
    return P.variablesOf(p)
      .filter((index) => region.isChangeable(index))
      .sort((i, j) => isReal(j) - isReal(i) || j - i)
      .flatMap((index) => {
        const [offset, slope, ...higher] = P.coefficientsIn(p, index).map(polynomial);
        const inverse = higher.length === 0 && region.inverse(slope);
        if (!inverse) return [];
        const isLower = region.sign(slope) !== undefined;
        return {
          index,
          operand: negate(region.multiply(offset, inverse)),
          scale: isLower ? slope : negate(slope),
          isLower,
        };
      });
  }

  private isBelowEnd({ index, operand }: Bound): boolean {
    const { region } = this;
    return region.intervals[index].kind !== 'unit' || region.sign(region.subtract(ONE, operand)) !== undefined;
  }

  /** Tests whether a bound can be imposed without forgetting an earlier one. */
  private isExact(bound: Bound): boolean {
    const { region } = this;
    return region.intervals[bound.index].kind === 'real' || (this.isBelowEnd(bound) && !!region.sign(bound.operand));
  }

  private imposing(bound: Bound, sign: Sign): NamedChange {
    const { region } = this;
    const { index, operand, isLower } = bound;
    const v = coordinate(index);
    const old = region.intervals[index];
    const isClosed = sign === 'nonnegative';
    if (!isLower && old.kind !== 'real') {
      const interval = { kind: 'unit', has0: old.has0, has1: isClosed } as const;
      return { ...bound, kind: 'scaled', value: region.multiply(operand, v), interval };
    }
    if (isLower && old.kind === 'unit' && this.isBelowEnd(bound)) {
      const value = region.add(operand, region.multiply(region.subtract(ONE, operand), v));
      return { ...bound, kind: 'between', value, interval: { ...old, has0: isClosed } };
    }
    const interval = intervalOfSign(sign);
    // A multiple of the bound keeps the formulas homogeneous.
    if (isLower && region.sign(operand) === 'positive')
      return { ...bound, kind: 'multiple', value: region.multiply(operand, region.add(ONE, v)), interval };
    const value = isLower ? region.add(operand, v) : region.subtract(operand, v);
    return { ...bound, kind: isLower ? 'above' : 'below', value, interval };
  }

  private squaring(index: number, a: Fraction, radicand: P.Polynomial): NamedChange | undefined {
    const { region } = this;
    const v = coordinate(index);
    const interval = region.intervals[index];
    if (hasOddPower(radicand, v.numerator)) {
      // With u = v^2/c, the function c*u is a square.
      const [, slope = P.constant(0n)] = P.coefficientsIn(a.numerator, index);
      const c = { ...a, numerator: slope };
      const isMultiple = !coordinatesOf(c).includes(index) && region.equals(a, region.multiply(c, v));
      const operand = interval.kind === 'ray' && isMultiple ? (region.inverse(c) ?? ONE) : ONE;
      if (region.sign(operand))
        return { index, interval, kind: 'squared', value: region.multiply(operand, region.power(v, 2)), operand };
    }
    const flipped = region.subtract(ONE, v);
    if (interval.kind === 'unit' && hasOddPower(radicand, flipped.numerator)) {
      const ends = { kind: 'unit', has0: interval.has1 === true, has1: interval.has0 } as const;
      return { index, kind: 'flipped', value: flipped, operand: ONE, interval: ends };
    }
    // With u = (s + v)^2 - s^2, the function s^2 + u is a square.
    const rest = region.subtract(a, v);
    const s = interval.kind === 'ray' && coordinatesOf(rest).length === 0 ? region.exactRoot(rest) : undefined;
    const value = s && region.multiply(v, region.add(v, region.add(s, s)));
    return value && { index, interval, kind: 'shiftedSquare', value, operand: s };
  }
}

function hasOddPower(p: P.Polynomial, factor: P.Polynomial): boolean {
  const rest = findQuotient(p, factor);
  return rest !== undefined && !hasOddPower(rest, factor);
}
