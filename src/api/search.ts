/** The long adversarial search of `check --budget`, in independent rounds that threads or cluster nodes can share. */

import { type Control, reporter } from '../common/control.ts';
import { type Exploration, explore } from '../engines/testing/search/explore.ts';
import { targets } from '../engines/testing/search/search.ts';
import { overall } from '../engines/testing/verdict/summary.ts';
import type { ClaimVerdict, Verdict } from '../engines/testing/verdict/verdict.ts';
import { partsOf, resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';
import { withReachableRanges } from './reachableRanges.ts';

/** The largest measured/bound that one round found. */
export type SearchRound = Exploration;

export interface SearchOptions extends UserDefinitions {
  /** The random seed. Default 1. */
  readonly seed?: number;
  /** The number of the round, from 0. Different rounds start from different test cases. */
  readonly round?: number;
  /** The number of test cases to evaluate. Default 500. */
  readonly evaluations?: number;
}

/**
 * Runs one round of the search for the largest measured/bound.
 *
 * @throws {@link InstanceError} if the theorem has no inequality that can be evaluated without sampling.
 * @example
 * searchRound('gd/pl-linear', { round: 3 }).best?.ratio;
 */
export function searchRound(theorem: TheoremInput, options: SearchOptions = {}, control?: Control): SearchRound {
  const loaded = withReachableRanges(resolveTheorem(theorem, options, ['seed', 'round', 'evaluations']));
  const { seed, round = 0, evaluations } = options;
  reporter(control)(`adversarial search, round ${round + 1}`);
  const settings = { seed, round, evaluations, displayName: loaded.displayName };
  const parts = partsOf(loaded).filter((part) => targets(part.theorem.claims).length > 0);
  const results = parts.map((part): SearchRound => {
    const result = explore(loaded.id, part.theorem, loaded.library, settings);
    const { best, counterexample } = result;
    return {
      ...result,
      best: best && { ...best, claim: part.indices[best.claim] },
      ...(counterexample && { counterexample: { ...counterexample, claim: part.indices[counterexample.claim] } }),
    };
  });
  return bestRound(results) ?? explore(loaded.id, loaded.theorem, loaded.library, settings);
}

/**
 * Selects the worst verdict, then the largest ratio, then the earliest round, so the order of completion does not
 * matter.
 */
export function bestRound(rounds: readonly SearchRound[]): SearchRound | undefined {
  const severity = ({ verdict }: SearchRound): number => ['holds', 'inconclusive', 'violated'].indexOf(verdict);
  const ratio = ({ best }: SearchRound): number => best?.ratio ?? -1;
  return rounds.toSorted((a, b) => severity(b) - severity(a) || ratio(b) - ratio(a) || a.round - b.round)[0];
}

/** Returns whether more search could change a verdict: the search applies, and no asserted claim is violated yet. */
export const canSearchFurther = ({ stages, claims, search }: Verdict): boolean =>
  search !== undefined &&
  stages.search === 'holds' &&
  !claims.some(({ verdict, expected }) => verdict === 'violated' && expected === 'holds');

/** Returns a verdict that includes the results of further search rounds. */
export function addSearchRounds(verdict: Verdict, rounds: readonly SearchRound[]): Verdict {
  const result = bestRound(rounds);
  if (!result || !verdict.search) return verdict;
  const { best, counterexample, reason } = result;
  const claims = verdict.claims.map((claim) => (claim.index === best?.claim ? updateClaim(claim, result) : claim));
  const stages = { ...verdict.stages, search: result.verdict };
  const isLarger = best !== null && best.ratio > (verdict.tightness?.ratio ?? 0);
  return {
    ...verdict,
    verdict: overall(claims, Object.values(stages)),
    stages,
    stageReasons: { ...verdict.stageReasons, ...(reason && { search: reason }) },
    claims,
    tightness: isLarger ? best : verdict.tightness,
    search: {
      ...verdict.search,
      trials: rounds.reduce((sum, { evaluations }) => sum + evaluations, verdict.search.trials),
      maxRatio: best && !counterexample ? Math.max(best.ratio, verdict.search.maxRatio ?? 0) : verdict.search.maxRatio,
    },
    ...(counterexample && { counterexample }),
  };
}

function updateClaim(claim: ClaimVerdict, { best, verdict }: SearchRound): ClaimVerdict {
  const tightness = Math.max(claim.tightness ?? 0, best?.ratio ?? 0);
  if (verdict !== 'violated') return { ...claim, tightness };
  return {
    ...claim,
    tightness,
    verdict,
    reason: undefined,
    vacuous: undefined,
    leftSideIsZero: undefined,
    zeroTerms: undefined,
    insensitiveConstants: undefined,
  };
}
