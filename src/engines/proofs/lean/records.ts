/**
 * The stored results of running Lean on the proofs of the built-in theorems. Each record has a hash of the exported
 * text, which shows whether the result is still current.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Query } from '../../../language/ir/nodes.ts';
import { isQuery } from '../../../language/ir/traverse.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Proof } from '../../../model/definitions/proof.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { hash } from '../../../numerics/random.ts';
import { casesOf } from '../checker/check.ts';
import { nodesOf } from '../checker/run.ts';
import { canonicalKey, readStatement } from '../checker/statement.ts';
import { printerOf } from '../notation.ts';
import { leanFile, theoremText } from './file.ts';

/** An entry of `scenarios/survey/results/lean.json`. */
export interface LeanRecord {
  readonly id: string;
  /** The index of the claim, from 0. */
  readonly claim: number;
  readonly status: 'accepted' | 'rejected' | 'unfinished' | 'not exported';
  /** Lean's first error, or what the export does not translate. */
  readonly reason?: string;
  /** Lean's processor time, without the prelude. */
  readonly seconds?: number;
  /** The {@link leanDigest} of the standalone file. */
  readonly digest?: string;
}

/** The text that the export writes for a stored proof now, or why it writes none. */
export type ExportedClaim = Pick<LeanRecord, 'id' | 'claim' | 'reason' | 'digest'> & { readonly text?: string };

/** Returns 16 hexadecimal digits that identify a Lean text, apart from its block comments and the theorem's name. */
export function leanDigest(text: string): string {
  const code = text.replace(/\/-[\s\S]*?-\/|«[^»]*\/[^»]*»/g, '').replace(/\s*\n/g, '\n');
  return [0, 1].map((half) => (hash(half, code, half) >>> 0).toString(16).padStart(8, '0')).join('');
}

/** Exports the proof that a claim has. */
export function exportClaim(id: string, theorem: Theorem, claim: number): ExportedClaim {
  try {
    const text = theoremText(id, theorem, claim, theorem.claims[claim].proof!);
    return { id, claim, text, digest: leanDigest(leanFile(text, true)) };
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    return { id, claim, reason: error.reason };
  }
}

/**
 * Says what the exported statement is restricted to, if it is weaker than the claim.
 *
 * @returns Words such as 'only for mu < L and noise with finitely many outcomes'.
 */
export function leanRestriction(theorem: Theorem, claim: Claim, proof: Proof): string | undefined {
  if (theorem.training) return 'only as a bound on the distance of two coupled runs';
  const statement = readStatement(theorem, claim);
  const { assumptions, hypotheses, rule, inExpectation } = statement;
  const calls = (...queries: Query[]): boolean => nodesOf(rule).some((node) => isQuery(node, ...queries));
  const excluded = casesOf(statement, proof).cases.flatMap(({ setting }) => setting.assuming);
  const stated = [...hypotheses, ...assumptions.domain].map(canonicalKey);
  const added = excluded.filter((condition) => !stated.includes(canonicalKey(condition)));
  const hasNoise = calls('compress', 'inexactGradient') || (calls('sample') && !assumptions.has('uniform-sampling'));
  const restrictions = [
    ...new Set(added.map(printerOf(statement))),
    ...(inExpectation && hasNoise ? ['noise with finitely many outcomes'] : []),
    ...(assumptions.has('convex@h') && !assumptions.has('feasible-set') ? ['a real-valued h'] : []),
    ...(assumptions.has('zero') && calls('prox') ? ['single-valued operators'] : []),
  ];
  return restrictions.length > 0 ? `only for ${restrictions.join(' and ')}` : undefined;
}

/** Lists the claims that have a proof. */
export const provedClaims = (theorems: Readonly<Record<string, Theorem>>): { id: string; claim: number }[] =>
  Object.entries(theorems).flatMap(([id, { claims }]) =>
    claims.flatMap(({ proof }, claim) => (proof ? { id, claim } : [])),
  );

/** Tests whether a record is about the text that the export writes now. */
export const isCurrent = (record: LeanRecord, { digest, reason }: ExportedClaim): boolean =>
  record.digest === digest && (digest !== undefined || record.reason === reason);
