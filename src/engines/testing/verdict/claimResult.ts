/** The result of testing one claim on a list of test cases. */

import type { ComparisonMode, ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { LabeledTestCase } from '../../../model/simulation/run/testRunner.ts';
import type { ClaimVerdict, Counterexample, Outcome, SampledInterval } from './verdict.ts';

/** The significant digits of float64, in which runs are sampled. */
export const FLOAT_DIGITS = 16;

/** The amount of testing on one combination of scenarios. */
export interface ScenarioTally {
  instances: number;
  runs: number;
  comparisons: number;
  maxRatio: number;
}

/**
 * Why the tests did not decide a claim.
 *
 * - `excess`: an excess or a NaN was seen, and neither confirmed, explained nor outweighed. No caller may discard this
 *   result.
 * - `heavy tail`: a sample mean rests on a few runs, so rare large values may hide a violation.
 * - `imprecise`: the samples are too small, or cannot be compared. Nothing in them speaks against the claim.
 * - `negligible`: the sampled values are far too small, relative to the bound, to test it.
 * - `inapplicable`: the claim applies to no test case.
 * - `undecidable`: more runs would not help, as for a limit, or for an excess that rounding errors explain.
 */
export type Undecided = 'excess' | 'heavy tail' | 'imprecise' | 'negligible' | 'inapplicable' | 'undecidable';

/** The outcome of testing a claim. The `reason` of 'holds by proof' says why the tests did not decide it. */
export type ClaimOutcome =
  | { readonly outcome: 'holds'; readonly violation?: undefined; readonly reason?: undefined }
  | { readonly outcome: 'violated'; readonly violation: Violation; readonly reason?: undefined }
  | { readonly outcome: Undecided | 'holds by proof'; readonly violation?: undefined; readonly reason: string };

/** The outcome of testing a claim, with the evidence for it. */
export type ClaimResult = ClaimOutcome & ClaimEvidence;

/** Reduces an outcome to the verdict that the user sees. */
export function verdictOf({ outcome }: ClaimOutcome): Outcome {
  if (outcome === 'holds' || outcome === 'holds by proof') return 'holds';
  return outcome === 'violated' ? 'violated' : 'inconclusive';
}

/** Tests whether a claim is undecided only for lack of runs. Exact expectations may then decide it. */
export const lacksRuns = ({ outcome }: ClaimOutcome): boolean =>
  outcome === 'heavy tail' || outcome === 'imprecise' || outcome === 'negligible';

/** Tests whether a claim is undecided only for lack of a test case that could refute it. Others may then decide it. */
export const lacksTestCase = ({ outcome }: ClaimOutcome): boolean =>
  outcome === 'inapplicable' || outcome === 'negligible';

/** What was compared and sampled, for the report. */
export interface ClaimEvidence extends Pick<ClaimVerdict, 'randomProblems' | 'discardedRuns'> {
  /** The methods of comparison, such as 'every run' or 'sampled mean'. */
  readonly testMethods: readonly string[];
  /** The comparison with the largest ratio, among those that were made without sampling. */
  readonly best?: ComparisonRecord;
  readonly flags: readonly string[];
  /** The number of sampled comparisons that decided nothing. */
  readonly discarded?: ClaimVerdict['undecided'];
  readonly tallies: ReadonlyMap<string, ScenarioTally>;
  /** Whether a side was NaN in a sampled run. */
  readonly hasNaN?: boolean;
  readonly sampled?: {
    readonly logE: number;
    readonly runs: number;
    /** Whether an estimate is so far beyond its bound that more runs might refute the claim. */
    readonly isSuspect: boolean;
    readonly intervals: readonly Omit<SampledInterval, 'claim'>[];
  };
}

/** A confirmed violation of a claim. */
export interface Violation {
  /**
   * What was compared: one run, an exact expectation or probability, or (`sampled`) a mean or a frequency over many
   * runs.
   */
  readonly mode: ComparisonMode | 'sampled';
  readonly record: ComparisonRecord;
  readonly measured: string;
  readonly bound: string;
  readonly digits: number;
  readonly arithmetic?: Counterexample['arithmetic'];
  /** Whether the search that found the test case has made it as small as is affordable. */
  readonly isShrunk?: boolean;
}

/** The reason for `inconclusive` if a test cannot finish within its budget. */
export const OUT_OF_WORK = 'the budget of work is spent; a higher --level has more';

/** The outcome for a claim that applies to none of the test cases. */
export const INAPPLICABLE = {
  outcome: 'inapplicable',
  reason: 'nothing was tested: in every test case the condition of the claim is false, or its bound is infinite',
} as const;

export function tallyFor(tallies: Map<string, ScenarioTally>, { scenario: name }: LabeledTestCase): ScenarioTally {
  return tallies.getOrInsertComputed(name, () => ({ instances: 0, runs: 0, comparisons: 0, maxRatio: 0 }));
}

/** A ratio that is visibly above 1. */
export const VISIBLE = 1.05;
