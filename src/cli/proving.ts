import { UnsupportedError } from '../common/errors.js';
import { type Covering, coverPart, joined } from '../proofs/search/cover.js';
import { type ProofOutcome, prove } from '../proofs/search/prove.js';
import { provedClaim } from '../proofs/verify.js';
import type { Claim, Proof, Theorem } from '../simulation/theorem.js';

/** What is known of a claim: its proof, or why there is none. */
export type Proving =
  | (Omit<Extract<ProofOutcome, { status: 'proved' }>, 'proof'> & {
      readonly proof: Proof | readonly Proof[];
      /** The theorem's file has it. */
      readonly written?: true;
    })
  | Exclude<ProofOutcome, { status: 'proved' }>;

/** It as a line of JSON; fields may be added, never renamed or dropped. */
export type ProvingRecord = {
  readonly schema: 'boundlab/prove@1';
  readonly id: string;
  readonly claim: number;
  readonly seconds: number;
} & Proving;

export type ProvedRecord = Extract<ProvingRecord, { readonly status: 'proved' }>;

/** What came of a part of a claim's region. */
export type CoveringRecord = {
  readonly schema: 'boundlab/covering@1';
  readonly id: string;
  readonly claim: number;
  readonly seconds: number;
} & (Covering | { readonly why: string });

/** One of several equal parts of a region, to be covered by cells. */
export interface CellsAsked {
  readonly cells: number;
  readonly cell: number;
}

export function coveringOf(id: string, theorem: Theorem, claim: number, { cells, cell }: CellsAsked): CoveringRecord {
  const started = performance.now();
  const found = refusable<Covering>(() => coverPart(theorem, theorem.claims[claim], cells, cell));
  return { schema: 'boundlab/covering@1', id, claim, seconds: (performance.now() - started) / 1000, ...found };
}

/** What all parts of a region come to. */
export function joinedOf(theorem: Theorem | undefined, parts: readonly CoveringRecord[]): ProvingRecord {
  const [{ id, claim }] = parts;
  const about = {
    schema: 'boundlab/prove@1',
    id,
    claim,
    seconds: parts.reduce((sum, one) => sum + one.seconds, 0),
  } as const;
  const refused = parts.find((part) => 'why' in part);
  if (refused && 'why' in refused) return { ...about, status: 'not found', why: refused.why, solves: 0 };
  if (!theorem)
    return { ...about, status: 'not found', why: 'its file is not given, and cells are checked again', solves: 0 };
  const found = joined(theorem, theorem.claims[claim], parts as readonly Covering[]);
  if (found) return { ...about, ...found };
  const why = 'no part of its region is covered by cells: nowhere in it the claim leaves a potential room';
  return { ...about, status: 'not found', why, solves: 0 };
}

function refusable<T>(work: () => T): T | { readonly why: string } {
  try {
    return work();
  } catch (error) {
    if (error instanceof UnsupportedError) return { why: error.reason };
    throw error;
  }
}

/** What is known of a claim, and how long it took to know. */
export function provingOf(id: string, theorem: Theorem, claim: number, report?: (line: string) => void): ProvingRecord {
  const started = performance.now();
  const proving = proofOf(theorem, theorem.claims[claim], report);
  return { schema: 'boundlab/prove@1', id, claim, seconds: (performance.now() - started) / 1000, ...proving };
}

/** The proof that stands in the theorem's file, checked, or one that is looked for. */
export function proofOf(theorem: Theorem, claim: Claim, report?: (line: string) => void): Proving {
  return known(theorem, claim) ?? searched(theorem, claim, report);
}

/** A proof in the file that does not check is a fault of the file. */
function known(theorem: Theorem, claim: Claim): Proving | undefined {
  if (!claim.proof) return undefined;
  const found = provedClaim(theorem, claim);
  if (found.status === 'proved')
    return { status: 'proved', proof: claim.proof, region: found.region, solves: 0, written: true };
  return { status: 'not found', why: `the proof in the file does not check: ${found.why}`, solves: 0 };
}

function searched(theorem: Theorem, claim: Claim, report?: (line: string) => void): Proving {
  const found = refusable(() => prove(theorem, claim, { report }));
  return 'status' in found ? found : { status: 'not found', why: found.why, solves: 0 };
}
