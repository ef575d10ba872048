/**
 * Computes the plot data of a claim: both of its sides along a run.
 *
 * The library of theorems is a parameter, so that the page's worker can use this file without loading the bibliography.
 */

import { confirmSuspects } from '../../engines/reproduce/rate/excess.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { claimNumber, completeTestCase, type UserTestCase } from '../../model/simulation/cases/userTestCase.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { type Recording, type RecordingOptions, recordTestCase } from './recordTestCase.ts';
import { type ByRow, type ClaimSummary, type RowSummary, summarizeRows } from './summarizeRows.ts';

interface SeriesQuery extends UserTestCase, RecordingOptions {
  /** Index of the claim; defaults to 0. */
  readonly claim?: number;
  /** The largest number of individual runs to return besides the mean or the worst run; defaults to 12. */
  readonly shownRuns?: number;
}

/**
 * Both sides of a claim along a run, as plain data for a plot. There is one entry for each row to which the claim
 * applies, ordered by the index. If several rows have the same index, the worst is used. Nonpositive and non-finite
 * values are included; a log axis omits them.
 */
export interface Series {
  readonly is: string;
  readonly quantifier: string;
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
  /** The reason why the claim does not apply to this run, if it does not. */
  readonly outside?: string;
  /** The name of the row index: usually 'k', or 'row' if the rows have no index. */
  readonly index: string;
  readonly at: readonly number[];
  /** The right side. */
  readonly bound: readonly number[];
  /** The left side, summarized over the runs. */
  readonly measured: Pick<ClaimSummary, 'statistic' | 'estimator'> & {
    readonly values: readonly number[];
    /** A confidence band of a sampled mean, pointwise at level 0.95 (for display only). */
    readonly lower?: readonly number[];
    readonly upper?: readonly number[];
  };
  /** measured/bound for '<=', bound/measured for '>=', and 1 plus the relative error for an equality. */
  readonly ratio: readonly number[];
  /** Rows that are clearly or significantly beyond the bound. Only {@link judgeExcess} makes that a violation. */
  readonly violated: readonly boolean[];
  /** At most `shownRuns` individual runs; empty if there is only one run. */
  readonly runs: readonly (readonly number[])[];
}

const DEFAULT_MAX_RUNS = 12;

/** Simulates a theorem on one test case, and returns the plot data of one claim. */
export function seriesOf(id: string, theorem: Theorem, library: Library, options: SeriesQuery): Series {
  const underTest = theoremUnderTest(id, theorem, library);
  const { claim: claimIndex = 0, seed = 1, shownRuns } = options;
  const claim = claimNumber(underTest, claimIndex);
  const recording = recordTestCase(underTest, completeTestCase(underTest, options, seed), options);
  return seriesIn(recording, claim, shownRuns);
}

/** Computes the plot data of a claim from recorded runs. */
export function seriesIn(recording: Recording, claim: Claim, maxRuns = DEFAULT_MAX_RUNS): Series {
  const { testCase } = recording;
  const { statistic, estimator, rows } = summarizeRows(recording, claim);
  const { index, positions } = chooseIndex(rows);
  const summaries = positions.map((position) => rows[position]!);
  const shownRuns = recording.runs > 1 ? Math.min(recording.runs, maxRuns) : 0;
  return {
    is: claim.is,
    quantifier: claim.quantifier.kind,
    instance: testCase.instance,
    params: testCase.parameters,
    outside: recording.brokenHypothesis,
    index,
    at: index === 'row' ? positions : summaries.map(({ at }) => at[index]),
    bound: summaries.map(({ right }) => right),
    measured: {
      statistic,
      estimator,
      values: summaries.map(({ left }) => left),
      ...(summaries[0]?.band && {
        lower: summaries.map(({ band }) => band![0]),
        upper: summaries.map(({ band }) => band![1]),
      }),
    },
    ratio: summaries.map(({ ratio }) => ratio),
    violated: summaries.map(({ violated }) => violated),
    runs: Array.from({ length: shownRuns }, (_, run) =>
      positions.map((position) => {
        const row = recording.runsOf(claim)[run][position];
        return row?.applies ? row.value : Number.NaN;
      }),
    ),
  };
}

/**
 * Tests the rows beyond the bound as the library's `run` does: they refute the claim only if the procedure of `check`
 * confirms a counterexample. Returns undefined if there are none, or if the run is outside the hypotheses.
 */
export function judgeExcess(
  { at, bound, measured, violated, index, outside }: Series,
  run: { readonly underTest: TheoremUnderTest; readonly claim: Claim; readonly testCase: TestCase },
  seed: number,
): ReturnType<typeof confirmSuspects> | undefined {
  if (outside !== undefined || !violated.includes(true)) return undefined;
  const { id, theorem, library } = run.underTest;
  const underTest = theoremUnderTest(id, { ...theorem, claims: [run.claim] }, library);
  const suspects = at.flatMap((x, i) => {
    const iteration = index === 'k' && theorem.method ? Math.max(1, x) : undefined;
    const point = { x, measured: measured.values[i], bound: bound[i] };
    return violated[i] ? { ...point, underTest, testCase: run.testCase, iteration } : [];
  });
  return confirmSuspects(suspects, index, seed);
}

/**
 * Chooses the index that distinguishes the most rows, and returns one row position for each of its values, in order.
 */
function chooseIndex(rows: ByRow<RowSummary>): { index: string; positions: number[] } {
  const applicable = [...rows.keys()].filter((position) => rows[position] !== undefined);
  const valuesOf = (symbol: string): Set<number> => new Set(applicable.map((position) => rows[position]!.at[symbol]));
  const symbols = Object.keys(rows[applicable[0]]?.at ?? {});
  if (symbols.length === 0) return { index: 'row', positions: applicable };
  const index = symbols.reduce((best, other) => (valuesOf(other).size > valuesOf(best).size ? other : best));
  const worst = new Map<number, number>();
  for (const position of applicable) {
    const { at, ratio } = rows[position]!;
    const previous = worst.get(at[index]);
    if (previous === undefined || ratio > rows[previous]!.ratio) worst.set(at[index], position);
  }
  const positions = [...worst.values()].sort((a, b) => rows[a]!.at[index] - rows[b]!.at[index]);
  return { index, positions };
}
