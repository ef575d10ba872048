/**
 * Summarizes the results of the claims for a verdict: the overall outcome, the tightness (the largest measured/bound)
 * and the statistics.
 */

import { maxOf } from '../../../common/arrays.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { Effort } from '../../../model/simulation/effort.ts';
import { type ClaimResult, verdictOf } from './claimResult.ts';
import type { ClaimVerdict, Outcome, SettingReport, StageOutcome, TightnessRecord, Verdict } from './verdict.ts';

export function worstStage(outcomes: readonly (Outcome | 'holds')[]): StageOutcome {
  if (outcomes.includes('violated')) return 'violated';
  return outcomes.includes('inconclusive') ? 'inconclusive' : 'holds';
}

/**
 * Returns the worst unexpected outcome of a claim. Without one, a stage that did not pass makes the theorem
 * inconclusive.
 */
export function overall(claims: readonly ClaimVerdict[], stages: readonly StageOutcome[]): Outcome {
  const unexpected = claims.filter(({ verdict, expected }) => verdict !== expected);
  if (unexpected.some(({ verdict }) => verdict === 'violated')) return 'violated';
  if (unexpected.some(({ verdict }) => verdict === 'inconclusive')) return 'inconclusive';
  if (unexpected.length > 0) return 'holds';
  if (stages.includes('violated') || stages.includes('inconclusive')) return 'inconclusive';
  return claims.some(({ expected }) => expected === 'violated') ? 'violated' : 'holds';
}

export function finite(x: number | undefined): number | null {
  return x === undefined || Number.isNaN(x) ? null : Math.min(x, Number.MAX_VALUE);
}

/**
 * Returns the tightness of one claim, or null if it has none.
 *
 * @param further - The counterexample, or else the comparison with the largest ratio in the search.
 */
export function tightnessOf(
  claim: Claim,
  result: ClaimResult,
  further: ComparisonRecord | undefined,
  farRatio?: number,
): number | null {
  if (claim.is === '<=>') return null;
  if (claim.is === '=') return verdictOf(result) === 'holds' ? 1 : null;
  // A failure frequency is bounded from above, whatever the relation inside the event.
  const isLowerBound = claim.is === '>=' && claim.quantifier.kind === 'in-expectation';
  const means = result.sampled?.intervals.map(({ mean }) => (isLowerBound ? 1 / mean : mean)) ?? [];
  const exact = [result.best, further].flatMap((record) => record?.comparison.ratio ?? []);
  // A tail bound is usually tightest on instances that are too large to enumerate.
  const usesSamples = exact.length === 0 || claim.quantifier.kind === 'with-probability';
  const ratios = (usesSamples ? [...exact, ...means] : exact).concat(farRatio ?? []);
  return ratios.length === 0 ? null : finite(maxOf(ratios));
}

/**
 * Returns the largest ratio of an inequality, and its test case. A sampled mean counts only if it is a counterexample.
 *
 * @param further - For each claim, as in `tightnessOf`.
 */
export function tightnessRecord(
  claims: readonly ClaimVerdict[],
  results: readonly ClaimResult[],
  further: readonly (ComparisonRecord | undefined)[],
): TightnessRecord | null {
  const candidates = results.flatMap(({ best }, claim) =>
    claims[claim].relation === '=' || claims[claim].tightness === null
      ? []
      : [best, further[claim]].flatMap((record) => (record ? [{ claim, record }] : [])),
  );
  if (candidates.length === 0) return null;
  const { claim, record } = candidates.reduce((a, b) =>
    b.record.comparison.ratio > a.record.comparison.ratio ? b : a,
  );
  const { comparison, entry, at } = record;
  const { instance, parameters: params } = entry.testCase;
  return { ratio: finite(comparison.ratio)!, claim, scenario: entry.scenario, instance, params, at };
}

export function settingReports(results: readonly ClaimResult[]): SettingReport[] {
  return joinSettingReports(
    results.flatMap(({ tallies }) => [...tallies].map(([name, tally]) => ({ ...tally, name }))),
  );
}

export function joinSettingReports(reports: readonly SettingReport[]): SettingReport[] {
  const all = new Map<string, SettingReport>();
  for (const { name, ...tally } of reports) {
    const old = all.get(name);
    all.set(name, {
      name,
      instances: Math.max(tally.instances, old?.instances ?? 0),
      runs: Math.max(tally.runs, old?.runs ?? 0),
      comparisons: tally.comparisons + (old?.comparisons ?? 0),
      maxRatio: finite(Math.max(tally.maxRatio ?? Number.NaN, old?.maxRatio ?? 0)),
    });
  }
  return [...all.values()];
}

export function statisticsOf(results: readonly ClaimResult[], { alpha }: Effort): Verdict['statistics'] {
  const sampled = results.flatMap((result, claim) => (result.sampled ? [{ ...result.sampled, claim }] : []));
  const runs = results.reduce(
    (sum, { tallies }) => sum + [...tallies.values()].reduce((n, tally) => n + tally.runs, 0),
    0,
  );
  if (sampled.length === 0) return { logEValue: null, level: null, runs };
  return {
    logEValue: finite(Math.max(-Number.MAX_VALUE, maxOf(sampled.map(({ logE }) => logE)))),
    level: alpha,
    runs,
    intervals: sampled.flatMap(({ intervals, claim }) => intervals.map((interval) => ({ ...interval, claim }))),
  };
}
