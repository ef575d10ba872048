/**
 * The stored results of running Lean on the proofs of the built-in theorems. Each record has a hash of the exported
 * text, which shows whether the result is still current.
 */

import { UnsupportedError } from '../../../common/errors.js';
import type { Theorem } from '../../../model/definitions/theorem.js';
import { hash } from '../../../numerics/random.js';
import { leanFile, theoremText } from './file.js';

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

/** Lists the claims that have a proof. */
export const provedClaims = (theorems: Readonly<Record<string, Theorem>>): { id: string; claim: number }[] =>
  Object.entries(theorems).flatMap(([id, { claims }]) =>
    claims.flatMap(({ proof }, claim) => (proof ? { id, claim } : [])),
  );

/** Tests whether a record is about the text that the export writes now. */
export const isCurrent = (record: LeanRecord, { digest, reason }: ExportedClaim): boolean =>
  record.digest === digest && (digest !== undefined || record.reason === reason);
