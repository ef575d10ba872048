/**
 * Decides whether a comparison that fails or is too close in float64 is a counterexample or an effect of rounding.
 *
 * `decide` repeats the run with more and more digits, and looks at the excess, left minus right. A rounding error
 * changes with the precision, and a true excess does not. `README.md` has an example. The outcome is
 *
 *     'violated'   if the excess is the same, to six digits, in three consecutive arithmetics;
 *     'holds'      if it disappears in a snapping arithmetic, or falls below 1e-20 times its value in 60 digits;
 *     'unknown'    if neither has happened at 240 digits, as when a side is NaN, or if confirming it is over budget.
 *
 * "Snapped" means that a value within rounding of a jump, as in floor or a comparison, is taken to be at the jump.
 * A violation must also survive each reason for doubt in `doubts.ts`, and a closed formula of numbers must fail in
 * interval arithmetic. If the run or x* exists in float64 only, `decideInFloat64` requires a clear margin,
 * or else measures the rounding errors of a solver (`solverRounding.ts`).
 */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { abortingAfter, noteCutShort } from '../../../common/work.ts';
import { iterationText } from '../../../language/print/notation.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Precision } from '../../../model/simulation/arithmetics.ts';
import { describeFailedAudit } from '../../../model/simulation/cases/validateScenario.ts';
import type { Comparison } from '../../../model/simulation/compare/compare.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonKey,
  comparisonRecords,
  usesRowIndex,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { failureEvents } from '../../../model/simulation/compare/exactProbability.ts';
import { hasSolverDiverged } from '../../../model/simulation/run/rowStates.ts';
import { catchUnsupported, type TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import {
  ACCUMULATED_ERROR,
  COMPUTATION_ERROR,
  EXTERNAL_ULPS,
  EXTERNAL_ULPS_PER_STEP,
  FLOAT_MARGIN,
  ROUNDING_DECAY,
} from '../../../model/simulation/tolerances.ts';
import { overflowCount } from '../../../numerics/overflow.ts';
import { instanceScale } from '../dimensions/instanceScale.ts';
import { confirmationBudget } from '../verdict/budget.ts';
import { FLOAT_DIGITS, type Violation } from '../verdict/claimResult.ts';
import { dependsOnRun, isStrict, withConditions } from './conditions.ts';
import { probabilityText, survivesRounding } from './confirmProbability.ts';
import type { Comparing } from './doubt.ts';
import { applyDoubts } from './doubts.ts';
import { haveSameExcess, isAtLeast } from './excess.ts';
import { hasExactSolution } from './inexactData.ts';
import { decideWithIntervals } from './intervalDecision.ts';
import { isSimilarExcess } from './jitter.ts';
import { breaksDownLate } from './notFinite.ts';

/** Digits of the first high-precision run. */
export const PRECISE_DIGITS = 60;

/**
 * The arithmetics in which a comparison is repeated. Any three consecutive ones are of three kinds.
 *
 * One that "snaps" takes a value within rounding of a jump to be at the jump, so that 3*(1/3) >= 1 is true and
 * floor(3*(1/3)) is 1. The other two round up and down, and add a pseudorandom error to each inexact operation. If an
 * excess depends on which side of a jump a rounding error falls, or on a term that is lost as in (1 + 1e-500) - 1, the
 * three results differ, and the excess is not confirmed.
 */
const ARITHMETICS = [
  { precision: '60 digits, snapped', digits: PRECISE_DIGITS, snaps: true },
  { precision: '90 digits, rounded up', digits: 90, snaps: false },
  { precision: '120 digits, rounded down', digits: 120, snaps: false },
  { precision: '180 digits, snapped', digits: 180, snaps: true },
  { precision: '240 digits, rounded up', digits: 240, snaps: false },
] as const satisfies readonly { precision: Precision; digits: number; snaps: boolean }[];
type Arithmetic = (typeof ARITHMETICS)[number];

/**
 * An excess must be the same in this many consecutive arithmetics, up to the relative difference `AGREEMENT_TOLERANCE`.
 */
const REQUIRED_AGREEMENTS = 3;

export type Decision =
  | { outcome: 'holds' }
  | { outcome: 'violated'; violation: Violation }
  | {
      outcome: 'unknown';
      reason: string;
      isUndefined?: boolean;
      isOverflow?: boolean;
      /** Set if the only doubt is a side that is not finite. It repeats the run, and applies {@link breaksDownLate}. */
      mayBeDiscarded?: () => boolean;
      unaudited?: Violation;
    };

/**
 * A comparison that may violate the claim, with its result in each arithmetic so far. The result is missing if the
 * condition was false.
 */
interface Suspect {
  readonly record: ComparisonRecord;
  readonly history: { readonly arithmetic: Arithmetic; readonly comparison?: Comparison }[];
}

/**
 * Decides whether some comparisons of one run refute a claim. A counterexample must satisfy the written hypotheses.
 *
 * @param records - The suspicious float64 comparisons, each with its test case, run and iteration. At least one.
 * @param mode - Whether the sides are values of one run, exact expectations or exact probabilities.
 */
export function decide(
  runner: TestRunner,
  claim: Claim,
  records: readonly ComparisonRecord[],
  mode: ComparisonMode,
): Decision {
  const isClear = records.some(({ comparison }) => comparison.ratio > 1 + FLOAT_MARGIN);
  const suspects = records.map((record): Suspect => ({ record, history: [] }));
  const overflows = overflowCount();
  const finished = abortingAfter(confirmationBudget(runner.effort, isClear), () =>
    mode === 'probability' ? decideProbability(runner, claim, records) : decideExcess(runner, claim, suspects, mode),
  );
  const decision = finished?.value ?? decideOverBudget(runner, claim, suspects, mode);
  if (decision.outcome === 'holds') return decision;
  const isOverflow = overflowCount() > overflows && suspects.every(hasNoFiniteSide);
  const { entry, run } = records[0];
  const isOnlyUndefined =
    decision.outcome === 'unknown' &&
    decision.isUndefined &&
    records.every(({ comparison }) => comparison.outcome === 'undefined');
  const mayBeDiscarded = (): boolean => breaksDownLate(claim, comparisonRecords(runner, claim, entry, { run, mode }));
  const caveats = { ...(isOverflow && { isOverflow }), ...(isOnlyUndefined && { mayBeDiscarded }) };
  const [objection] = applyDoubts('any', { runner, claim, mode, precision: 'float64' }, [records[0]]).objections;
  return objection ?? { ...decision, ...caveats };
}

/**
 * Audits the test case of a decision that a search has reached. If that fails, a violation becomes `unaudited`, and
 * the outcome is 'unknown'. The audit may itself be wrong, so it explains neither an excess nor a NaN.
 */
export function auditDecision(underTest: TheoremUnderTest, testCase: TestCase, decision: Decision): Decision {
  if (decision.outcome === 'holds') return decision;
  const reason = describeFailedAudit(underTest, testCase);
  if (reason === undefined) return decision;
  if (decision.outcome === 'violated') return { outcome: 'unknown', reason, unaudited: decision.violation };
  return decision.isUndefined ? decision : { outcome: 'unknown', reason };
}

const OVER_BUDGET =
  'repeating the run in high precision needs more work than the budget has; a higher --level has more';

/**
 * Decides an excess when the budget ends before all repetitions in high precision are done.
 *
 * A comparison on which three arithmetics agree already is decided as usual. For the others only float64 is left. It
 * may show that an excess is a rounding error, unless a precise run has found the same excess. It never gives
 * `violated`, since a higher level could settle the question: the outcome is then 'unknown'.
 */
function decideOverBudget(
  runner: TestRunner,
  claim: Claim,
  suspects: readonly Suspect[],
  mode: ComparisonMode,
): Decision {
  // The doubts cost less than the runs that are done, so they are applied although the budget is spent.
  const confirmed = suspects.filter(isConfirmed);
  const ofConfirmed = confirmed.length > 0 ? decideConfirmed(runner, claim, confirmed, mode) : undefined;
  if (ofConfirmed && ofConfirmed.outcome !== 'holds') return ofConfirmed;
  noteCutShort();
  const isOpen = suspects.some((suspect) => !isConfirmed(suspect) && isRepeated(suspect));
  if (mode === 'probability' || isOpen) return { outcome: 'unknown', reason: OVER_BUDGET };
  const records = suspects.map(({ record }) => record);
  // Discard only what rounding explains, and not the usual margin of 1e-6 for inexact data. The data is exact, or high
  // precision would have refused it, and a real late excess may be a millionth of the initial gap.
  const decision = decideInFloat64(runner, claim, records, mode, new UnsupportedError(OVER_BUDGET), ACCUMULATED_ERROR);
  return decision.outcome === 'violated' ? { outcome: 'unknown', reason: OVER_BUDGET } : decision;
}

/**
 * Repeats comparisons of one run with more and more digits, until one is confirmed or none is left. A counterexample
 * has finite sides, and the same excess in three of these arithmetics. Overflow in float64 is decided here too,
 * since these arithmetics have exponents up to 9e15.
 */
function decideExcess(runner: TestRunner, claim: Claim, all: readonly Suspect[], mode: ComparisonMode): Decision {
  const { entry, run } = all[0].record;
  const unconditional = withoutFixedConditions(runner, claim);
  let suspects = all;
  let reason: string | undefined;
  for (const arithmetic of ARITHMETICS) {
    // Repeat the remaining comparisons in this arithmetic.
    const options = { run, mode, precision: arithmetic.precision, only: suspects.map(({ record }) => record) };
    const tested = { ...(arithmetic.snaps ? claim : unconditional), nonNegative: false };
    const repeated = catchUnsupported(() => comparisonRecords(runner, tested, entry, options));
    if (repeated instanceof UnsupportedError) return decideInFloat64(runner, claim, options.only, mode, repeated);
    const comparisons = new Map(repeated.map((record) => [comparisonKey(record), record.comparison]));
    const stillApplies = ({ record }: Suspect): boolean => comparisons.has(comparisonKey(record));
    // Drop the comparisons at which the condition of the claim is now false.
    if (arithmetic.snaps && !suspects.every(stillApplies)) {
      if (dependsOnRounding(runner, tested, entry, options, comparisons))
        reason ??= 'the condition of the claim is true in float64 and false with more digits';
      suspects = suspects.filter(stillApplies);
    }
    // An excess that three arithmetics agree on gets the final checks. One violation is enough.
    for (const { record, history } of suspects)
      extendHistory(history, arithmetic, comparisons.get(comparisonKey(record)));
    const confirmed = suspects.filter(isConfirmed);
    const decision = confirmed.length > 0 ? decideConfirmed(runner, claim, confirmed, mode) : undefined;
    if (decision?.outcome === 'violated') return decision;
    if (decision?.outcome === 'unknown') reason ??= decision.reason;
    // Only the undecided comparisons need more digits.
    suspects = suspects.filter((suspect) => !isConfirmed(suspect) && !isRoundingError(suspect));
    if (suspects.length === 0) return reason ? { outcome: 'unknown', reason } : { outcome: 'holds' };
  }
  return decideUnconfirmed(runner, claim, suspects[0], mode);
}

/**
 * Drops the conditions that do not depend on the run, such as eta*L <= 1. At eta = 1/L, rounding up or down would
 * decide them, so only the arithmetics that snap nearly equal numbers together test them.
 */
const withoutFixedConditions = (runner: TestRunner, claim: Claim): Claim =>
  withConditions(claim, (condition) => dependsOnRun(runner, condition));

/** Applies the final checks to the comparisons on which three arithmetics agree. */
function decideConfirmed(
  runner: TestRunner,
  claim: Claim,
  confirmed: readonly Suspect[],
  mode: ComparisonMode,
): Decision {
  return runner.underTest.theorem.checked?.isClosedForm
    ? decideClosedForm(runner, claim, confirmed[0], mode)
    : decideWithInexactData(runner, claim, withoutFixedConditions(runner, claim), confirmed, mode);
}

/** Tests whether the latest run in high precision has the same clear excess as the one in float64. */
function isRepeated({ record: { comparison: inFloat64 }, history }: Suspect): boolean {
  const precise = history.at(-1)?.comparison;
  if (precise?.outcome !== 'violated' || !(inFloat64.ratio > 1 + FLOAT_MARGIN)) return false;
  return isSimilarExcess(Math.abs(inFloat64.left - inFloat64.right), Math.abs(precise.left - precise.right));
}

/** A probability within rounding of its bound holds, because the weights of the paths may be float64 values. */
function decideProbability(runner: TestRunner, claim: Claim, records: readonly ComparisonRecord[]): Decision {
  let result: Decision = { outcome: 'holds' };
  for (const record of records) {
    const { outcome } = record.comparison;
    if (outcome !== 'violated' && outcome !== 'undefined') continue;
    const decision = catchUnsupported(() => decideEvent(runner, claim, record));
    if (decision instanceof UnsupportedError) return { outcome: 'unknown', reason: decision.message };
    if (decision.outcome === 'violated') return decision;
    if (decision.outcome === 'unknown') result = decision;
  }
  return result;
}

/** Recomputes the exact probability that a claim fails. It must exceed its bound in every direction of rounding. */
function decideEvent(runner: TestRunner, claim: Claim, record: ComparisonRecord): Decision {
  const mode = 'probability';
  const eventIn = (precision: Precision, tested: Claim) =>
    failureEvents(runner, tested, record.entry.testCase, precision).find(({ index }) => index === record.index);
  const [{ precision, digits }, ...directed] = ARITHMETICS.slice(0, REQUIRED_AGREEMENTS);
  const undecided: Decision = {
    outcome: 'unknown',
    reason: `rounding decides whether the probability ${describeLocation(record, claim)} exceeds its bound`,
  };
  // The probability must exceed its bound with 60 digits.
  const snapped = eventIn(precision, claim);
  if (!snapped) return undecided;
  const comparison = snapped.compare();
  if (comparison.outcome === 'undefined') return { outcome: 'unknown', reason: undefinedReason(record, claim) };
  if (comparison.outcome !== 'violated') return { outcome: 'holds' };
  // Conditions on the indices remain, because they select the rows of an event about all of them.
  const unconditional = withConditions(
    claim,
    (condition) => dependsOnRun(runner, condition) || usesRowIndex(condition),
  );
  // The excess must remain if only the paths count that fail in all arithmetics, and with looser constants.
  const floatEvent = eventIn('float64', claim);
  const directedEvents = directed.flatMap((arithmetic) => eventIn(arithmetic.precision, unconditional) ?? []);
  if (!floatEvent || directedEvents.length < directed.length) return undecided;
  if (!survivesRounding(floatEvent, [snapped, ...directedEvents])) return undecided;
  const comparing: Comparing = { runner, claim: unconditional, mode, precision };
  if (applyDoubts('precise excess', comparing, [{ ...record, comparison }]).objections.length > 0) return undecided;
  const sides = { measured: probabilityText(comparison), bound: comparison.rightText };
  return { outcome: 'violated', violation: { mode, record, ...sides, digits, arithmetic: 'stochastic' } };
}

/** Intervals with more digits may still show that a closed formula holds. */
function decideUnconfirmed(runner: TestRunner, claim: Claim, suspect: Suspect, mode: ComparisonMode): Decision {
  const outcome =
    runner.underTest.theorem.checked?.isClosedForm && decideWithIntervals(runner, claim, suspect.record, mode);
  if (outcome === 'holds') return { outcome };
  const { record, history } = suspect;
  const comparison = history.findLast(({ arithmetic }) => arithmetic.snaps)!.comparison!;
  if (comparison.outcome === 'undefined')
    return { outcome: 'unknown', reason: undefinedReason({ ...record, comparison }, claim), isUndefined: true };
  const reason = `the excess ${describeLocation(record, claim)} changes with the precision, so it is not a counterexample`;
  return { outcome: 'unknown', reason };
}

/** Decides the only comparison of a closed formula, after high precision has confirmed its excess. */
function decideClosedForm(
  runner: TestRunner,
  claim: Claim,
  { record, history }: Suspect,
  mode: ComparisonMode,
): Decision {
  const outcome = decideWithIntervals(runner, claim, record, mode);
  if (outcome === 'holds') return { outcome };
  if (!outcome)
    return {
      outcome: 'unknown',
      reason: 'interval arithmetic cannot confirm the excess, so it is not a counterexample',
    };
  const { arithmetic, comparison } = history.at(-REQUIRED_AGREEMENTS)!;
  return violated(record, comparison!, mode, { digits: arithmetic.digits, arithmetic: 'interval' });
}

/**
 * Tests whether a strict condition, or a condition on measured values, held only because of rounding. Other conditions
 * are left out: `c = 0.1` is false in high precision only because 0.1 has no exact float64 value.
 */
function dependsOnRounding(
  runner: TestRunner,
  claim: Claim,
  entry: ComparisonRecord['entry'],
  options: Parameters<typeof comparisonRecords>[3],
  applicable: ReadonlyMap<string, unknown>,
): boolean {
  const sensitive = withConditions(claim, (condition) => isStrict(condition) || dependsOnRun(runner, condition));
  return comparisonRecords(runner, sensitive, entry, options).some((record) => !applicable.has(comparisonKey(record)));
}

function extendHistory(history: Suspect['history'], arithmetic: Arithmetic, comparison?: Comparison): void {
  // Directed rounding may leave the domain of a function, as in sqrt(1 - eta*L): the next arithmetic is used instead.
  if (arithmetic.snaps || comparison?.outcome !== 'undefined') history.push({ arithmetic, comparison });
}

/**
 * Repeats some comparisons of a random run in three high-precision arithmetics. The excess need not be the same: it is
 * a sample, and rounding may break a tie at a nonsmooth point in either direction. If high precision is not available
 * or too expensive, float64 decides.
 *
 * @returns Whether any comparison fails, and whether high precision has decided that.
 */
export function repeatRandomRun(
  runner: TestRunner,
  claim: Claim,
  records: readonly ComparisonRecord[],
): { readonly fails: boolean; readonly isPrecise: boolean } {
  const finished = abortingAfter(confirmationBudget(runner.effort, false), () =>
    catchUnsupported(() => failsPrecisely(runner, claim, records)),
  );
  const result = finished?.value ?? new UnsupportedError(OVER_BUDGET);
  if (typeof result === 'boolean') return { fails: result, isPrecise: true };
  return {
    fails: decideInFloat64(runner, claim, records, 'every-run', result).outcome === 'violated',
    isPrecise: false,
  };
}

function failsPrecisely(runner: TestRunner, claim: Claim, records: readonly ComparisonRecord[]): boolean {
  const [{ entry, run }] = records;
  const unconditional = withConditions(claim, (condition) => dependsOnRun(runner, condition));
  let failing = records;
  for (const { precision, snaps } of ARITHMETICS.slice(0, REQUIRED_AGREEMENTS)) {
    const options = { run, mode: 'every-run', precision, only: failing } as const;
    const repeated = comparisonRecords(runner, snaps ? claim : unconditional, entry, options);
    failing = repeated.filter(({ comparison }) => comparison.outcome === 'violated');
    if (failing.length === 0) return false;
  }
  return true;
}

function isConfirmed({ history }: Suspect): boolean {
  const last = history.slice(-REQUIRED_AGREEMENTS).map(({ comparison }) => comparison);
  return last.length === REQUIRED_AGREEMENTS && haveSameExcess(last);
}

/** An excess is a rounding error if it disappears in a snapping arithmetic, or shrinks as digits are added. */
function isRoundingError({ history }: Suspect): boolean {
  const first = history[0].comparison!;
  const { arithmetic, comparison } = history.at(-1)!;
  if (!comparison || comparison.outcome === 'undefined') return false;
  if (comparison.outcome !== 'violated') return arithmetic.snaps;
  return first.outcome === 'violated' && !isAtLeast(ROUNDING_DECAY, comparison, first);
}

/**
 * Decides comparisons that high precision has confirmed. More digits do not remove the errors of a minimizer or of
 * constants that were computed in float64, so the excess must survive those errors too.
 */
function decideWithInexactData(
  runner: TestRunner,
  claim: Claim,
  unconditional: Claim,
  confirmed: readonly Suspect[],
  mode: ComparisonMode,
): Decision {
  const records = confirmed.map(({ record }) => record);
  if (!hasExactSolution(runner.underTest, records[0].entry.testCase)) {
    const cause = new UnsupportedError('the minimizer is known to float64 accuracy only');
    return decideInFloat64(runner, claim, records, mode, cause);
  }
  const agreed = confirmed.map(({ history }) => history.at(-REQUIRED_AGREEMENTS)!);
  const precise = records.map((record, i) => ({ ...record, comparison: agreed[i].comparison! }));
  const { precision } = agreed[0].arithmetic;
  const comparing: Comparing = { runner, claim: { ...unconditional, nonNegative: false }, mode, precision };
  const [survivor] = applyDoubts('precise excess', comparing, precise).survivors;
  if (!survivor) return { outcome: 'holds' };
  const i = precise.indexOf(survivor);
  return violated(records[i], survivor.comparison, mode, {
    digits: agreed[i].arithmetic.digits,
    arithmetic: 'stochastic',
  });
}

const describeLocation = ({ entry, at }: ComparisonRecord, { notation, lead }: Claim): string =>
  `on ${entry.scenario}${at.k === undefined ? '' : ` at ${iterationText(at.k, notation, lead)}`}`;

/** The reason for `inconclusive` if a side of the claim is NaN or infinite. */
function undefinedReason(record: ComparisonRecord, claim: Claim): string {
  const sides = [record.comparison.left, record.comparison.right].map((side) => Number(side.toPrecision(6)));
  return `the sides of the claim are ${sides.join(' and ')} ${describeLocation(record, claim)}, which is not a counterexample; exclude such cases with \`when\``;
}

/** Tests whether both sides are NaN or infinite in the first run in high precision. */
function hasNoFiniteSide({ history }: Suspect): boolean {
  const comparison = history.at(0)?.comparison;
  return comparison?.outcome === 'undefined' && !Number.isFinite(comparison.left) && !Number.isFinite(comparison.right);
}

/**
 * Decides a comparison that is available in float64 only. The excess must be large relative to the bound, the initial
 * values and the scale of the problem, since minimizers of real data are a few digits less accurate than float64.
 *
 * @param dataError - The error of the problem's data, relative to that scale.
 */
function decideInFloat64(
  runner: TestRunner,
  claim: Claim,
  records: readonly ComparisonRecord[],
  mode: ComparisonMode,
  cause: UnsupportedError,
  dataError = FLOAT_MARGIN,
): Decision {
  const { underTest } = runner;
  const [{ entry, run }] = records;
  const isNegligible = negligibleExcessTest(runner, claim, records[0], mode, dataError);
  const isClear = ({ ratio }: Comparison): boolean => ratio > 1 + FLOAT_MARGIN || claim.is === '=';
  // Discard the excesses that rounding, a barely true condition or inexact data can explain.
  const exceeds = (record: ComparisonRecord): boolean => record.comparison.outcome !== 'holds' && !isNegligible(record);
  let exceeding = records.filter(exceeds);
  // If a solver returns only its last iterate, the earlier ones were inferred from the points of its gradients. With
  // `only`, it is run again up to each of these iterations, so that the comparison uses what it really returns.
  if (exceeding.length > 0 && underTest.theorem.method?.external?.infersIterates?.())
    exceeding = comparisonRecords(runner, claim, entry, { run, mode, only: exceeding }).filter(exceeds);
  // No rounding error excuses a solver that returns NaN.
  const diverged = exceeding.find(
    ({ comparison }) => comparison.outcome === 'violated' && hasSolverDiverged(underTest, comparison.left),
  );
  if (diverged) return violated(diverged, diverged.comparison, mode, { digits: FLOAT_DIGITS });
  const comparing: Comparing = { runner, claim, mode, precision: 'float64' };
  const remaining = applyDoubts('excess in float64', comparing, exceeding).survivors;
  // Of the others, only a clear excess refutes the claim.
  const decisive = remaining.find(({ comparison }) => comparison.outcome === 'violated' && isClear(comparison));
  const violating = decisive ?? remaining.find(({ comparison }) => comparison.outcome === 'violated');
  const isRounding = violating && applyDoubts('best excess in float64', comparing, [violating]).objections.length > 0;
  // The margins above are for inexact data. On exact data, a solver's rounding errors are measured instead.
  const refuting =
    (!isRounding && decisive) || applyDoubts('small excess of a solver', comparing, records).survivors.at(0);
  if (refuting) return violated(refuting, refuting.comparison, mode, { digits: FLOAT_DIGITS });
  if (isRounding) return { outcome: 'holds' };
  const notFinite = remaining.find(({ comparison }) => comparison.outcome === 'undefined');
  if (notFinite) return { outcome: 'unknown', reason: undefinedReason(notFinite, claim), isUndefined: true };
  if (remaining.length === 0) return { outcome: 'holds' };
  return { outcome: 'unknown', reason: `attained to float64 rounding; not decided further: ${cause.message}` };
}

/** Squares overflow near this size. */
const LARGEST_ROOT = 1e150;

/**
 * Returns a test of whether an excess is within the float64 error on the scale of a run, however large its ratio is.
 * After the left side has reached 1e150, two more excesses are negligible: one that is NaN, and an infinite one over a
 * bound that is itself that large.
 */
function negligibleExcessTest(
  runner: TestRunner,
  claim: Claim,
  { entry, run }: ComparisonRecord,
  mode: ComparisonMode,
  dataError = FLOAT_MARGIN,
): (record: ComparisonRecord) => boolean {
  const records = comparisonRecords(runner, claim, entry, { run, mode });
  const sizes = records.map(({ comparison }) => Math.abs(comparison.left)).filter(Number.isFinite);
  const magnitude = Math.max(0, maxOf(sizes), instanceScale(runner.underTest, claim, entry.testCase));
  const dataSizes = numbersIn(entry.testCase.instance.own).map(Math.abs);
  const computationError = COMPUTATION_ERROR * Math.max(0, maxOf(dataSizes));
  // An external optimizer may compute with fewer digits, as in float32.
  const spacing = runner.underTest.theorem.method?.external?.spacing() ?? 0;
  const huge = records.find(({ comparison: { left } }) => Number.isFinite(left) && Math.abs(left) >= LARGEST_ROOT);
  return ({ comparison: { left, right, ratio }, at: { k = 0 } }) => {
    const excess = Math.abs(left - right);
    const isLost = Number.isNaN(excess) || (excess === Infinity && Math.abs(right) >= LARGEST_ROOT);
    if (isLost) return huge?.at.k !== undefined && k >= huge.at.k;
    if (excess < spacing * (EXTERNAL_ULPS * magnitude + EXTERNAL_ULPS_PER_STEP * k * Math.abs(right))) return true;
    if (claim.is === '=') return false;
    const relativeError = ratio > 1 + FLOAT_MARGIN ? dataError : ACCUMULATED_ERROR;
    return excess <= Math.max(relativeError * magnitude, computationError);
  };
}

function numbersIn(data: unknown): number[] {
  if (typeof data === 'number') return [data];
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(numbersIn) : [];
}

function violated(
  record: ComparisonRecord,
  { leftText, rightText }: Comparison,
  mode: ComparisonMode,
  confirmation: Pick<Violation, 'digits' | 'arithmetic'>,
): Decision {
  return { outcome: 'violated', violation: { mode, record, measured: leftText, bound: rightText, ...confirmation } };
}
