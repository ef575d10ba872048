/** Joins the verdicts on the parts of a theorem, which were checked separately. */

import { maxOf } from '../../common/arrays.ts';
import { STAGES, type Stage, type Theorem } from '../../model/definitions/theorem.ts';
import { counterexampleFields, counterexamplesOf, withReplayCommand } from '../testing/confirm/counterexample.ts';
import { worstOrder } from '../testing/stages/asymptoticClaims.ts';
import { largestSizes } from '../testing/stages/searchStage.ts';
import { joinSettingReports, overall, worstStage } from '../testing/verdict/summary.ts';
import type { SearchRecord, StageOutcome, Statistics, Verdict } from '../testing/verdict/verdict.ts';
import { mutationOutcome } from './mutationStage.ts';
import { summarizeProofs } from './proofStage.ts';

/** Gives the claims in the verdict on a part the indices that they have in the whole theorem. */
export function renumbered(verdict: Verdict, indices: readonly number[]): Verdict {
  const inWhole = <T extends { readonly claim: number }>(record: T): T => ({ ...record, claim: indices[record.claim] });
  const displayName = verdict.argument ?? verdict.id;
  const counterexamples = counterexamplesOf(verdict).map((found) => withReplayCommand(inWhole(found), displayName));
  return {
    ...verdict,
    claims: verdict.claims.map((claim) => ({ ...claim, index: indices[claim.index] })),
    tightness: verdict.tightness && inWhole(verdict.tightness),
    statistics: { ...verdict.statistics, intervals: verdict.statistics.intervals?.map(inWhole) },
    worstCases: verdict.worstCases.map(inWhole),
    certificates: verdict.certificates.map(inWhole),
    proofs: verdict.proofs.map(inWhole),
    ...counterexampleFields(counterexamples),
  };
}

/**
 * @param parts - The results of {@link renumbered}.
 * @param shared - The reading, and the results of the mutants and ablations that belong to no part.
 */
export function joinVerdicts(
  whole: Theorem,
  parts: readonly Verdict[],
  shared: Pick<Verdict, 'reading' | 'mutants' | 'ablations' | 'cutShort'>,
): Verdict {
  const claims = parts.flatMap((part) => part.claims).sort((a, b) => a.index - b.index);
  const mutants = [...parts, shared].flatMap((part) => part.mutants);
  const { stages, stageReasons } = joinStages(whole, parts);
  stages.mutation = mutationOutcome(mutants, shared.ablations, stageReasons);
  const found = parts.flatMap(counterexamplesOf);
  const unexpected = found.filter(({ claim }) => claims[claim].expected === 'holds');
  const joined: Verdict = {
    // A warning of any part is a warning about the theorem.
    ...(Object.assign({}, ...parts.toReversed()) as Verdict),
    reading: shared.reading,
    verdict: overall(claims, Object.values(stages)),
    expected: parts.some(({ expected }) => expected === 'violated') ? 'violated' : 'holds',
    seconds: sum(parts.map(({ seconds }) => seconds)),
    stages,
    stageReasons,
    skippedTests: union(parts.map(({ skippedTests }) => skippedTests)),
    cutShort: union([...parts, shared].map(({ cutShort }) => cutShort)),
    claims,
    order: worstOrder(claims),
    tightness: parts.flatMap(({ tightness }) => tightness ?? []).sort((a, b) => b.ratio - a.ratio)[0] ?? null,
    scenarios: joinSettingReports(parts.flatMap(({ scenarios }) => scenarios)),
    search: joinSearches(parts.flatMap(({ search }) => search ?? [])),
    testedRanges: union(parts.map(({ testedRanges }) => testedRanges)),
    mutants,
    ablations: shared.ablations,
    statistics: joinStatistics(parts.map(({ statistics }) => statistics)),
    worstCases: parts.flatMap(({ worstCases }) => worstCases),
    auxiliaryParameters: union(parts.map(({ auxiliaryParameters }) => auxiliaryParameters)),
    certificates: parts.flatMap(({ certificates }) => certificates),
    proofs: parts.flatMap(({ proofs }) => proofs),
    ...counterexampleFields(unexpected.length > 0 ? unexpected : found),
  };
  return Object.fromEntries(Object.entries(joined).filter(([, value]) => value !== undefined)) as Verdict;
}

/** Leaves out the mutation tests. A stage has the worst outcome among the parts to which it applies. */
function joinStages(whole: Theorem, parts: readonly Verdict[]) {
  const stages: Record<Stage, StageOutcome> = { ...parts[0].stages };
  const stageReasons: Partial<Record<Stage, string>> = {};
  const join = (stage: Stage): { outcome: StageOutcome; why?: string } => {
    const outcomes = parts.map((part) => part.stages[stage]).filter((outcome) => outcome !== 'not-applicable');
    const outcome = outcomes.length > 0 ? worstStage(outcomes) : 'not-applicable';
    const deciding = parts.filter((part) => part.stages[stage] === outcome);
    const reasons = new Set(deciding.flatMap((part) => part.stageReasons[stage] ?? []));
    return { outcome, why: [...reasons].join('; ') };
  };
  const proofs = parts.flatMap((part) => part.proofs);
  for (const stage of STAGES.filter((name) => name !== 'mutation')) {
    const { outcome, why } = stage === 'proof' ? summarizeProofs(whole, proofs) : join(stage);
    stages[stage] = outcome;
    if (why) stageReasons[stage] = why;
  }
  return { stages, stageReasons };
}

function joinSearches(records: readonly SearchRecord[]): SearchRecord | undefined {
  if (records.length === 0) return undefined;
  const skipped = sum(records.map((record) => record.skipped ?? 0));
  return {
    ...largestSizes(records),
    families: maxOf(records.map(({ families }) => families)),
    trials: sum(records.map(({ trials }) => trials)),
    maxRatio: largest(records.map(({ maxRatio }) => maxRatio)),
    ...(skipped > 0 && { skipped }),
  };
}

function joinStatistics(parts: readonly Statistics[]): Statistics {
  const intervals = parts.flatMap((part) => part.intervals ?? []);
  return {
    logEValue: largest(parts.map(({ logEValue }) => logEValue)),
    level: largest(parts.map(({ level }) => level)),
    runs: sum(parts.map(({ runs }) => runs)),
    ...(intervals.length > 0 && { intervals }),
  };
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function largest(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length > 0 ? maxOf(known) : null;
}

function union<T>(lists: readonly (readonly T[] | undefined)[]): T[] | undefined {
  const distinct = new Map(lists.flatMap((list) => list ?? []).map((item) => [JSON.stringify(item), item]));
  return distinct.size > 0 ? [...distinct.values()] : undefined;
}
