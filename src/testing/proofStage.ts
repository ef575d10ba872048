import type { Claim, Theorem } from '../simulation/theorem.js';
import type { ProofRecord, StageOutcome } from './verdict.js';

/** Checks the proof of a claim in exact arithmetic: the region it shows it on, or why it does not. */
export type ProofEngine = (
  theorem: Theorem,
  claim: Claim,
) =>
  | { readonly status: 'proved'; readonly region: readonly string[] }
  | { readonly status: 'refused'; readonly why: string };

/** The stage holds where every claim that ought to hold has a proof that checks; one that does not check violates it. */
export function proofStage(
  theorem: Theorem,
  engine: ProofEngine | undefined,
): { readonly outcome: StageOutcome; readonly why?: string; readonly records: readonly ProofRecord[] } {
  const claims = [...theorem.claims.entries()].filter(([, { expected }]) => expected === 'holds');
  const written = claims.filter(([, { proof }]) => proof);
  if (!engine || written.length === 0)
    return { outcome: 'not-applicable', why: 'no proof is written in the theorem', records: [] };
  const records = written.map(([claim, one]): ProofRecord => {
    const found = engine(theorem, one);
    return found.status === 'proved' ? { claim, region: found.region } : { claim, why: found.why };
  });
  const failed = records.filter(({ why }) => why !== undefined);
  if (failed.length > 0)
    return {
      outcome: 'violated',
      why: failed.map(({ claim, why }) => `the proof of claim ${claim} does not check: ${why}`).join('; '),
      records,
    };
  if (written.length < claims.length) {
    const proved = written.map(([claim]) => claim).join(', ');
    return { outcome: 'not-applicable', why: `only claims ${proved} have proofs, which check`, records };
  }
  return { outcome: 'holds', records };
}
