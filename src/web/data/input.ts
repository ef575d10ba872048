/** The input from which a report is built. */

import type { ReadingOrder } from '../../definitions/readingOrder.js';
import type { Library } from '../../simulation/registry.js';
import type { Verdict } from '../../testing/verdict.js';
import type { LeanFiles } from './data.js';

/** The theorems of a report, with their verdicts and related texts. */
export interface ReportInput {
  readonly version: string;
  readonly seed: number;
  readonly level: string;
  readonly library: Library;
  /** Ids of the theorems shown. */
  readonly ids: readonly string[];
  /** A theorem without a verdict is shown as not checked. */
  readonly verdicts: ReadonlyMap<string, Verdict>;
  /** The order in which to read them. */
  readonly book?: ReadingOrder;
  /** Proofs that Lean has accepted. */
  readonly lean?: LeanFiles;
  /** Called after each theorem. */
  readonly progress?: (id: string) => void;
}
