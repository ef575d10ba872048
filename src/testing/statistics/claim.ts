import { DefinitionError } from '../../common/errors.js';
import { FLOAT_SLACK } from '../../simulation/tolerances.js';
import { BettingTest, type EProcess, SecondMomentTest, SpreadTest, VarianceTest } from './betting.js';

/** What is certain of X before any run. Lower sides and signed measures can't be tested without it. */
export type Knowledge =
  /** X lies in [least, most]; `most` may be Infinity. */
  | { readonly range: readonly [number, number] }
  /** X >= 0 and E[X^2] is at most this, which is tested too. */
  | { readonly secondMoment: number }
  /** X has either sign and E[(X - E X)^2] is at most this, which is tested too. */
  | { readonly variance: number };

/** E[X] <=, >= or = bound. */
export interface MeanClaim {
  readonly is: '<=' | '>=' | '=';
  readonly bound: number;
  /** Deviation that is tolerated, in units of the bound (see `MeanScale`). */
  readonly margin: number;
  /** Rounding error that X may carry, in its own units. */
  readonly floor: number;
  readonly known: Knowledge;
}

/**
 * The unit in which a mean is compared with its bound: bound - least, which is the bound itself for X >= 0, or the
 * declared standard deviation.
 */
export interface MeanScale {
  readonly least: number;
  readonly most: number;
  readonly unit: number;
  /** Margin and rounding, in this unit. */
  readonly tolerance: number;
  /** Nothing is known that could test the lower side: it can hold, but never fail. */
  readonly blind: boolean;
}

/** A test of one part of a claim: what is wrong when its wealth grows, and the observation it makes of X. */
export interface Side {
  readonly suspect: string;
  readonly evidence: EProcess;
  observation(x: number): number;
}

export function scaleOf({ is, bound, margin, floor, known }: MeanClaim): MeanScale {
  const signed = 'variance' in known;
  const [least, most] = 'range' in known ? known.range : [signed ? -Infinity : 0, Infinity];
  const unit = signed ? Math.sqrt(known.variance) : bound - least;
  if (!Number.isFinite(bound) || !Number.isFinite(unit) || (signed && unit === 0)) {
    throw new DefinitionError({
      where: 'claim of an expectation',
      problem: `cannot test the bound ${bound} for a quantity with values in [${least}, ${most}]: the bound must be finite, and the quantity needs a lower bound or a positive variance`,
      advice: 'Declare a range or a variance. If the quantity is only bounded above, negate both sides of the claim.',
    });
  }
  return {
    least,
    most,
    unit,
    tolerance: margin + FLOAT_SLACK + (unit > 0 ? floor / unit : 0),
    blind: is !== '<=' && 'range' in known && most === Infinity,
  };
}

/** excess / room. Where a claim leaves no room at all, anything beyond it speaks against it without limit. */
export function share(excess: number, room: number): number {
  if (room > 0) return excess / room;
  return excess > room ? Infinity : 0;
}

/** The tests of all parts of a claim that can be tested. Each is valid by itself; their average is the evidence. */
export function sidesOf({ is, bound, margin, floor, known }: MeanClaim, { least, most, unit }: MeanScale): Side[] {
  const slack = (margin + FLOAT_SLACK) * unit + floor;
  const high = bound + slack;
  const low = bound - slack;
  const upper = is !== '>=';
  const lower = is !== '<=';
  const above = 'the mean is above the bound';
  const below = 'the mean is below the bound';
  const sides: Side[] = [];

  if ('variance' in known) {
    if (upper) sides.push({ suspect: above, evidence: new VarianceTest(), observation: (x) => (x - high) / unit });
    if (lower) sides.push({ suspect: below, evidence: new VarianceTest(), observation: (x) => (low - x) / unit });
    const suspect = 'the variance is above the declared one';
    sides.push({ suspect, evidence: new SpreadTest(), observation: (x) => (x - bound) / unit });
    return sides;
  }
  if (upper) {
    sides.push({ suspect: above, evidence: new BettingTest(), observation: (x) => share(x - least, high - least) });
  }
  if (lower && most < Infinity) {
    sides.push({ suspect: below, evidence: new BettingTest(), observation: (x) => share(most - x, most - low) });
  }
  if (lower && low > 0 && 'secondMoment' in known) {
    const V = known.secondMoment * (1 + FLOAT_SLACK);
    const ruledOut = 'the declared second moment rules out such a mean (Jensen)';
    sides.push({
      suspect: V < low ** 2 ? ruledOut : below,
      evidence: new SecondMomentTest(V / low ** 2),
      observation: (x) => x / low,
    });
    sides.push({
      suspect: 'the second moment is above the declared one',
      evidence: new BettingTest(),
      observation: (x) => share(Math.max(0, x - floor) ** 2, V),
    });
  }
  return sides;
}
