/** What a search for counterexamples has found. It is plain data, so any thread can compute it. */

import type { ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { Violation } from './claimResult.ts';
import type { RatioGrowth, TestedSizes } from './verdict.ts';

/** The result for one claim. A ratio is measured/bound. */
export interface ClaimSearchResult {
  readonly claim: number;
  readonly violation?: Violation;
  /** Why the claim is inconclusive: an excess was measured that could not be confirmed. */
  readonly whyUndecided?: string;
  /** For each run that may be discarded from its first value that is not finite: why it is undecided. */
  readonly brokenRuns?: readonly string[];
  /** The comparison with the largest ratio that is neither an excess nor estimated by sampling. */
  readonly highest?: ComparisonRecord;
  /** That ratio alone, from a search that keeps no comparisons. */
  readonly maxRatio?: number;
  /** The largest ratio at the horizons that are too long for performance estimation (PEP). */
  readonly lateRatio?: number;
  /** Set if the ratio keeps growing in some direction. */
  readonly whyGrowing?: string;
  readonly growth?: RatioGrowth;
  /**
   * From the unbounded ranges: the smallest and the largest tested value of each symbol, and the undecided test cases.
   */
  readonly extents?: ReadonlyMap<string, readonly [number, number]>;
  readonly skipped?: number;
}

export interface SearchResult {
  readonly claims: readonly ClaimSearchResult[];
  readonly testCaseCount: number;
  readonly sizes: readonly TestedSizes[];
  /** The names of the combinations of scenarios that the adversarial search has tried. */
  readonly families?: readonly string[];
}
