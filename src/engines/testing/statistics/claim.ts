/**
 * Turns a claim about an expectation E[X] into the sequential tests that apply to it (the e-processes of `betting.ts`).
 */

import { DefinitionError } from '../../../common/errors.ts';
import { FLOAT_SLACK } from '../../../model/simulation/tolerances.ts';
import { BettingTest, type EProcess, SecondMomentTest, SpreadTest, VarianceTest } from './betting.ts';

/** The prior knowledge about the random variable X. Lower bounds and signed variables cannot be tested without it. */
export type SamplingBound =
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
  readonly samplingBound: SamplingBound;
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
  /** Whether nothing is known that could refute a lower bound. It can then hold, but never fail. */
  readonly cannotRefute: boolean;
}

/**
 * The test of one part of a claim: its alternative hypothesis, its e-process, and the transformation of X that it
 * observes.
 */
export interface OneSidedTest {
  readonly alternative: string;
  readonly evidence: EProcess;
  observation(x: number): number;
}

/** Returns the least and the largest possible value of X. */
export function rangeOf(samplingBound: SamplingBound): readonly [number, number] {
  if ('range' in samplingBound) return samplingBound.range;
  return ['variance' in samplingBound ? -Infinity : 0, Infinity];
}

export function scaleOf({ is, bound, margin, floor, samplingBound }: MeanClaim): MeanScale {
  const signed = 'variance' in samplingBound;
  const [least, most] = rangeOf(samplingBound);
  // A bound that should be 0 may be computed as -1e-19, which is no unit for values with a rounding error of 1e-11.
  const distance = Math.abs(bound - least) < floor ? floor : bound - least;
  const unit = signed ? Math.sqrt(samplingBound.variance) : distance;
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
    cannotRefute: is !== '<=' && 'range' in samplingBound && most === Infinity,
  };
}

/** Returns excess / margin. With a margin of 0, any excess is infinite evidence. */
export function relativeExcess(excess: number, margin: number): number {
  if (margin > 0) return excess / margin;
  return excess > margin ? Infinity : 0;
}

/** The tests of all parts of a claim that can be tested. Each is valid by itself; their average is the evidence. */
export function oneSidedTests(
  { is, bound, margin, floor, samplingBound }: MeanClaim,
  { least, most, unit }: MeanScale,
): OneSidedTest[] {
  const slack = (margin + FLOAT_SLACK) * unit + floor;
  const high = bound + slack;
  const low = bound - slack;
  const upper = is !== '>=';
  const lower = is !== '<=';
  const above = 'the mean is above the bound';
  const below = 'the mean is below the bound';
  const tests: OneSidedTest[] = [];

  if ('variance' in samplingBound) {
    if (upper) tests.push({ alternative: above, evidence: new VarianceTest(), observation: (x) => (x - high) / unit });
    if (lower) tests.push({ alternative: below, evidence: new VarianceTest(), observation: (x) => (low - x) / unit });
    const alternative = 'the variance is above the declared one';
    tests.push({ alternative, evidence: new SpreadTest(), observation: (x) => (x - bound) / unit });
    return tests;
  }
  if (upper) {
    tests.push({
      alternative: above,
      evidence: new BettingTest(),
      observation: (x) => relativeExcess(x - least, high - least),
    });
  }
  if (lower && most < Infinity) {
    tests.push({
      alternative: below,
      evidence: new BettingTest(),
      observation: (x) => relativeExcess(most - x, most - low),
    });
  }
  if (lower && low > 0 && 'secondMoment' in samplingBound) {
    const V = samplingBound.secondMoment * (1 + FLOAT_SLACK);
    const ruledOut = 'the declared second moment rules out such a mean (Jensen)';
    tests.push({
      alternative: V < low ** 2 ? ruledOut : below,
      evidence: new SecondMomentTest(V / low ** 2),
      observation: (x) => x / low,
    });
    tests.push({
      alternative: 'the second moment is above the declared one',
      evidence: new BettingTest(),
      observation: (x) => relativeExcess(Math.max(0, x - floor) ** 2, V),
    });
  }
  return tests;
}
