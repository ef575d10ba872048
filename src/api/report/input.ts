import type { ReadingOrder } from '../../simulation/readingOrder.js';
import type { Library } from '../../simulation/registry.js';
import type { Verdict } from '../../testing/verdict.js';
import type { LeanFiles, Story } from './data.js';
import type { TheoremWords } from './reasons.js';

/** What a report is made from. */
export interface ReportInput {
  readonly version: string;
  readonly seed: number;
  readonly level: string;
  readonly library: Library;
  /** Ids of the theorems shown. */
  readonly ids: readonly string[];
  /** A theorem without a verdict is shown as not judged. */
  readonly verdicts: ReadonlyMap<string, Verdict>;
  /** Orders in which to read them, by name: 'book', or the key of a survey. */
  readonly orders?: Readonly<Record<string, ReadingOrder>>;
  /** Notebooks that speak of them. */
  readonly stories?: readonly Story[];
  /** Settings and reasons in words, by id. */
  readonly reasons?: ReadonlyMap<string, TheoremWords>;
  /** Proofs that Lean has accepted. */
  readonly lean?: LeanFiles;
  /** Told of each theorem that is done. */
  readonly progress?: (id: string) => void;
}
