/** Collects what is known about a claim in one record, which the search, the lists and a theorem's page all show. */

import { findClaim } from '../../api/experiments/declaredExperiments.ts';
import { listPositions } from '../../api/survey/rows.ts';
import { maxOf } from '../../common/arrays.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { SurveyPosition } from '../../model/definitions/surveyPosition.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { idOf } from '../../model/library/loadTheorem.ts';
import { perClaimChanges } from '../../model/simulation/cases/applyMutant.ts';
import { placeOf } from '../../output/format/surveyGrid.ts';
import { creditOf, type Objection } from '../../output/statement/credit.ts';
import { hasNoise } from '../../output/statement/displayedParts.ts';
import { prose } from '../../output/statement/prose.ts';
import { type Stated, typesetTheorem } from '../../output/statement/typesetTheorem.ts';
import { ablationLabels } from './ablationLabels.ts';
import { CLASS_OF_COLUMN, type ClaimRecord, type FunctionClass } from './data.ts';
import { publishedOf } from './published.ts';
import { rounded } from './rounded.ts';
import { termEntries } from './statementEntry.ts';

const POSITIONS = Map.groupBy(listPositions(), ({ id }) => id);

export function claimRecord(stated: Stated, index: number, verdict: Verdict | undefined): ClaimRecord {
  const { theorem, library } = stated;
  const claim = theorem.claims[index];
  const { is, expected, quantifier, proof, summary } = claim;
  const positions = POSITIONS.get(idOf(theorem) ?? '')?.filter((at) => findClaim(at.id, at.claim) === claim) ?? [];
  // The survey tests only the claims of its cells.
  const result = verdict?.claims[index];
  const isProved = verdict?.proofs.some(({ claim, region }) => claim === index && region);
  const worstRatios = (verdict?.worstCases ?? [])
    .filter(({ claim, exactness }) => claim === index && exactness === 'exact')
    .map(({ boundOverWorst }) => (is === '>=' ? 1 / boundOverWorst : boundOverWorst));
  const loosest = maxOf(worstRatios);
  // A method such as SAGA assumes no noise, and samples its gradients itself.
  const hasMethod = theorem.method !== undefined || positions.some((position) => 'method' in position);
  const isSampled = hasMethod && theorem.claims.some(({ quantifier }) => quantifier.kind !== 'every-run');
  const isNoisy = isSampled || hasNoise(theorem.parts(claim), library);
  const isOnline = !isNoisy && theorem.assumptions.some(({ property }) => property === 'online-losses');
  return {
    index,
    is,
    expected,
    terms: termEntries(typesetTheorem(stated, claim)),
    summary: summary && prose(summary),
    credit: creditOf(stated, claim, objectionTo(index, verdict)).text,
    published: publishedOf(claim, library),
    classes: classesOf(theorem, claim, positions),
    gradients: isOnline ? ['exact', 'noisy'] : [isNoisy ? 'noisy' : 'exact'],
    places: [...new Set(positions.map(placeOf))],
    isTailBound: quantifier.kind === 'with-probability' || undefined,
    verdict: result?.verdict,
    proof: proof && (isProved ? 'checked' : 'unchecked'),
    tightness: result?.tightness == null ? null : rounded(result.tightness),
    tightAt: result?.tightAt,
    overWorstCase: Number.isFinite(loosest) ? rounded(loosest) : undefined,
    breaks: ablationsOf(theorem, index, verdict),
  };
}

export function objectionTo(index: number, verdict: Verdict | undefined): Objection | undefined {
  if (verdict?.claims[index]?.verdict === 'violated') return 'refuted';
  return verdict?.proofs.some(({ claim, why }) => claim === index && why) ? 'proof rejected' : undefined;
}

/** A counterexample, or a claim with its own problem, has no class in its assumptions, and takes that of its cell. */
function classesOf(theorem: Theorem, claim: Claim, positions: readonly SurveyPosition[]): FunctionClass[] {
  const properties = [...theorem.assumptions, ...claim.assumes].map(({ property }) => property);
  const has = (...names: string[]): boolean => names.some((name) => properties.includes(name));
  const isSmooth = has('smooth', 'sublevel-smooth', 'generalized-smooth', 'hessian-lipschitz');
  const own = (): FunctionClass[] => {
    if (has('strongly-convex', 'strongly-convex-losses', 'pl', 'quadratic-growth', 'kl')) return ['strong'];
    if (has('convex', 'online-losses')) return isSmooth ? ['convex'] : ['convex', 'kinks'];
    return isSmooth || has('weakly-convex') ? ['nonconvex'] : [];
  };
  const ofCells = positions.flatMap((position) => ('setting' in position && CLASS_OF_COLUMN[position.setting]) || []);
  return [...new Set([...own(), ...ofCells])];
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
