/** The stage `proof`: checks the proofs in a theorem, and briefly searches for those that it lacks. */
import type { Claim, Theorem } from '../../model/definitions/theorem.js';
import type { ProofRecord, StageOutcome } from './verdict.js';

/** Checks the proof of a claim in exact arithmetic. Returns the region that it covers, or why it is rejected. */
export type ProofEngine = (
  theorem: Theorem,
  claim: Claim,
) =>
  | { readonly status: 'proved'; readonly region: readonly string[] }
  | { readonly status: 'refused'; readonly why: string };

/** Searches briefly for a proof of a claim on its entire region. Returns that region if an exact check confirms one. */
export type ProofFinder = (theorem: Theorem, claim: Claim) => readonly string[] | undefined;

export interface ProofStage {
  readonly outcome: StageOutcome;
  readonly why?: string;
  readonly records: readonly ProofRecord[];
}

/**
 * Runs the stage. It holds if every claim that should hold is proved, and is violated if a proof in the theorem is
 * rejected.
 *
 * @param find - Searches for a proof of a claim that has none, given its index.
 */
export function proofStage(
  theorem: Theorem,
  engine: ProofEngine | undefined,
  find: (claim: number) => readonly string[] | undefined,
): ProofStage {
  const claims = [...theorem.claims.entries()].filter(([, { expected }]) => expected === 'holds');
  const records = claims.flatMap(([index, claim]): ProofRecord[] => {
    if (!claim.proof) {
      const region = find(index);
      return region ? [{ claim: index, region, found: true }] : [];
    }
    const checked = engine?.(theorem, claim);
    if (!checked) return [];
    return [
      checked.status === 'proved' ? { claim: index, region: checked.region } : { claim: index, why: checked.why },
    ];
  });
  return summarizeProofs(theorem, records);
}

/** The stage holds only if every asserted claim is proved. */
export function summarizeProofs(theorem: Theorem, records: readonly ProofRecord[]): ProofStage {
  const claims = theorem.claims.filter(({ expected }) => expected === 'holds');
  if (records.length === 0) return { outcome: 'not-applicable', why: 'no proof is written in the theorem', records };
  const rejected = records.filter(({ why }) => why !== undefined);
  if (rejected.length > 0) {
    const why = rejected.map(({ claim, why }) => `the proof of claim ${claim} does not check: ${why}`).join('; ');
    return { outcome: 'violated', why, records };
  }
  if (records.length === claims.length + theorem.asymptoticClaims.length) return { outcome: 'holds', records };
  const proved = records.map(({ claim }) => claim).join(', ');
  return { outcome: 'not-applicable', why: `only claims ${proved} have proofs, which check`, records };
}
