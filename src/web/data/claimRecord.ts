/** Collects the results about each claim in one record, which the search, the lists and a theorem's page all show. */

import { maxOf } from '../../common/arrays.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { perClaimChanges } from '../../model/simulation/cases/applyMutant.ts';
import { ablationLabels } from './ablationLabels.ts';
import type { ClaimRecord } from './data.ts';
import { rounded } from './rounded.ts';

export function claimRecord(theorem: Theorem, index: number, verdict: Verdict | undefined): ClaimRecord {
  const { is, expected, quantifier, proof } = theorem.claims[index];
  // The survey tests only the claims of its cells.
  const result = verdict?.claims[index];
  const isProved = verdict?.proofs.some(({ claim, region }) => claim === index && region);
  const worstRatios = (verdict?.worstCases ?? [])
    .filter(({ claim, exactness }) => claim === index && exactness === 'exact')
    .map(({ boundOverWorst }) => (is === '>=' ? 1 / boundOverWorst : boundOverWorst));
  const loosest = maxOf(worstRatios);
  return {
    index,
    is,
    expected,
    isTailBound: quantifier.kind === 'with-probability' || undefined,
    verdict: result?.verdict,
    proof: proof && (isProved ? 'checked' : 'unchecked'),
    tightness: result?.tightness == null ? null : rounded(result.tightness),
    tightAt: result?.tightAt,
    overWorstCase: Number.isFinite(loosest) ? rounded(loosest) : undefined,
    breaks: ablationsOf(theorem, index, verdict),
  };
}

/** Lists the ablations that concern a claim. Those that concern it alone come first. */
function ablationsOf(theorem: Theorem, index: number, verdict: Verdict | undefined): ClaimRecord['breaks'] {
  const labels = ablationLabels(theorem);
  return theorem.ablations
    .flatMap((ablation, i) => {
      const claims = perClaimChanges(theorem, ablation).map(({ claim = 0 }) => claim);
      if (!claims.includes(index) || verdict?.ablations[i]?.verdict === 'holds') return [];
      return { ablation: i, label: labels[i], isShared: claims.length > 1 || undefined };
    })
    .sort((a, b) => Number(!!a.isShared) - Number(!!b.isShared));
}
