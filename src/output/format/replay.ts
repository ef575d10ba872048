/** Formats the result of `replay` as text. */

import { formatNumber, formatRows, joinSections, type LabeledRow, plural } from '../../common/layout.ts';
import type { Replay } from '../../engines/testing/stages/replay.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { atText, sideRows, testCaseRows } from './counterexample.ts';
import { type ExplanationOptions, type Headline, headlineLines, INCONCLUSIVE, VIOLATED } from './explain.ts';

interface ReplayExplanationOptions extends ExplanationOptions {
  /** The claim when the counterexample was saved. */
  readonly recordedStatement?: string;
}

const HEADLINES: Readonly<Record<Replay['verdict'], Headline>> = {
  violated: VIOLATED,
  holds: { label: 'NOT VIOLATED', remark: 'on this test case only' },
  inconclusive: INCONCLUSIVE,
};

/** Formats a replay as `boundlab replay` prints it. */
export function explainReplay(result: Replay, theorem: Theorem, options: ReplayExplanationOptions = {}): string {
  const { claim, instance, description, at, verdict, reason, sides } = result;
  const { name = result.id, highlight, recordedStatement: statement = claim.statement } = options;
  const precise = sides.at(-1);
  const arithmetic = sides.length > 1 ? 'with 60-digit arithmetic' : 'in float64';
  // An asymptotic claim is not among these, and is always an upper bound.
  const relation = theorem.claims[claim.index]?.is ?? '<=';
  const rows: LabeledRow[] = [
    ...testCaseRows(instance, description),
    ...(precise ? sideRows(precise, relation, verdict === 'violated') : sampleRows(result)),
    ['note', ...(reason ? [reason] : [])],
  ];
  return joinSections([
    [
      ...headlineLines(HEADLINES[verdict], name, highlight),
      `  ${claim.statement}`,
      ...(statement === claim.statement ? [] : [`  The claim has changed; it was: ${statement}`]),
    ],
    [
      `  ${verdict === 'violated' ? 'Counterexample' : 'Test case'}${atText(at, description)} (${precise ? `recomputed ${arithmetic}` : 'statistical test, repeated'})`,
      ...formatRows(rows, 4),
    ],
  ]);
}

/** The sampled mean or failure frequency at the saved index, relative to its bound. */
function sampleRows({ sampled = [], at, claim }: Replay): LabeledRow[] {
  const interval = sampled.find((row) => Object.entries(at).every(([symbol, value]) => row.at[symbol] === value));
  if (!interval) return [];
  const mean = formatNumber(interval.mean, 4);
  const lower = formatNumber(interval.lower, 4);
  const upper = formatNumber(interval.upper, 4);
  const statistic = claim.quantifier === 'in-expectation' ? 'mean/bound' : 'failure frequency/allowed';
  return [
    ['sample', `${statistic} = ${mean} in ${plural(interval.runs, 'run')} (confidence interval ${lower} to ${upper})`],
  ];
}
