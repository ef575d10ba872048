/** The type of a reason to doubt a violation. `doubts.ts` lists them, and `README.md` explains them. */

import type { Claim } from '../../../model/definitions/claim.ts';
import type { Precision } from '../../../model/simulation/arithmetics.ts';
import type { ComparisonMode, ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';

/** Why a failed comparison is no counterexample: something else explains the failure, or that is undecided. */
export type Objection = { outcome: 'holds' } | { outcome: 'unknown'; reason: string };

export const EXPLAINED: Objection = { outcome: 'holds' };

/** How some comparisons were made. */
export interface Comparing {
  readonly runner: TestRunner;
  readonly claim: Claim;
  readonly mode: ComparisonMode;
  readonly precision: Precision;
}

/** The evidence for a violation, which decides the doubts that it must survive. */
export type Evidence =
  /** The sides differ by more than rounding, in a run that exists in float64 only. */
  | 'excess in float64'
  /** The one of those comparisons that would be reported. Its doubts may repeat the run several times. */
  | 'best excess in float64'
  /** The user's solver exceeds the bound by an amount that the fixed margins of float64 would discard. */
  | 'small excess of a solver'
  /** Three precise arithmetics agree on the excess. */
  | 'precise excess'
  /** Any violation, and any failure that stays undecided. */
  | 'any';

/** One reason to doubt that a failed comparison is a counterexample. */
export interface Doubt {
  readonly about: Evidence;
  /**
   * Examines failed comparisons of one run, at least one, and returns the objection to each. It gets them together,
   * since most doubts repeat the run.
   */
  examine(
    comparing: Comparing,
    records: readonly ComparisonRecord[],
  ): (record: ComparisonRecord) => Objection | undefined;
}
