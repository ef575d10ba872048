/** Determines the range and the moments of a sampled quantity, and handles the values that leave that range. */

import { DefinitionError, MissingSamplingBound } from '../../../common/errors.ts';
import { literal } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { type Claim, everyRun, hasSamplingBound } from '../../../model/definitions/claim.ts';
import { comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { FLOAT_SLACK } from '../../../model/simulation/tolerances.ts';
import { repeatRandomRun } from '../confirm/confirm.ts';
import { type MeanClaim, rangeOf, type SamplingBound } from '../statistics/claim.ts';
import { isNeverNegative } from './sampledSign.ts';

export type MeanQuantifier = Extract<Claim['quantifier'], { kind: 'in-expectation' }>;

/** Tests whether the formula of the quantity in an expectation shows that it is nonnegative on a test case. */
export function hasKnownSign(runner: TestRunner, claim: Claim, { testCase }: LabeledTestCase): boolean {
  const { theorem } = runner.underTest;
  const { own } = testCase.instance;
  const data = theorem.counts && { ...(own as object), ...theorem.counts(own) };
  return isNeverNegative(claim.left, { ...data, ...runner.ensemble(testCase).scope }, theorem);
}

/**
 * Evaluates the sampling bound of a claim. Without one, the sampled quantity is taken to be nonnegative.
 *
 * @param floor - The rounding error of the quantity, below which its standard deviation cannot be resolved.
 */
export function evaluateSamplingBound(
  { range, secondMoment, variance }: MeanQuantifier,
  evaluate: (formula: Expr) => number,
  { isNonNegative, floor }: { readonly isNonNegative: boolean; readonly floor: number },
): SamplingBound {
  // Next to a second moment, the only range is that of a declared sign.
  if (secondMoment && (range || isNonNegative)) return { secondMoment: evaluate(secondMoment) };
  // Whatever the sign, the second moment bounds the variance.
  const spread = variance ?? secondMoment;
  if (!spread) return { range: range ? [evaluate(range[0]), evaluate(range[1])] : [0, Infinity] };
  const declared = evaluate(spread);
  if (declared >= -floor) return { variance: Math.max(declared, floor ** 2, Number.MIN_VALUE) };
  throw new DefinitionError({
    where: 'samplingBound',
    problem: `the bound on the moment is ${declared} for admissible parameters`,
    advice: 'Give a nonnegative bound.',
  });
}

/** After one value has left its range by a rounding error, others may do so by this multiple of that error. */
const SIMILAR_ERROR = 16;

/**
 * Returns a function that moves the value of a run to the end of its range, if only rounding has put it outside.
 *
 * @param row - The test case and the position of the compared row.
 * @throws {@link MissingSamplingBound} from that function, if a quantity without a sampling bound is really negative.
 */
export function rangeRounder(
  runner: TestRunner,
  claim: Claim,
  row: { readonly entry: LabeledTestCase; readonly index: number },
  { samplingBound, bound, floor }: MeanClaim,
): (value: number, run: number) => number {
  const [least, most] = rangeOf(samplingBound);
  const { range = [literal(0), literal(Infinity)] } = claim.quantifier as MeanQuantifier;
  const holdsPrecisely = (is: Claim['is'], right: Expr, run: number): boolean => {
    const inRange: Claim = { ...claim, is, right, quantifier: everyRun, nonNegative: false, tolerance: undefined };
    const records = comparisonRecords(runner, inRange, row.entry, { run, mode: 'every-run' });
    const compared = records.filter(({ index }) => index === row.index);
    return compared.length > 0 && !repeatRandomRun(runner, inRange, compared).fails;
  };
  let tolerance = Math.max(floor, FLOAT_SLACK * Math.abs(bound));
  return (value, run) => {
    if (!(value < least || value > most)) return value;
    const isBelow = value < least;
    const end = isBelow ? least : most;
    const error = Math.abs(value - end);
    if (error <= tolerance) return end;
    if (error < Infinity && (isBelow ? holdsPrecisely('>=', range[0], run) : holdsPrecisely('<=', range[1], run))) {
      tolerance = SIMILAR_ERROR * error;
      return end;
    }
    if (claim.nonNegative || hasSamplingBound(claim)) return value;
    throw new MissingSamplingBound({
      where: `theorem ${runner.underTest.id}`,
      problem: `the quantity in the expectation takes negative values, such as ${Number(value.toPrecision(3))}`,
      advice:
        "Sampling then needs its range or variance. Add samplingBound: 'a <= X <= b' or 'Var[X] <= v' to the claim. From values of f, subtract f* on both sides.",
    });
  };
}
