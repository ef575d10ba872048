import { certify } from '../../../src/pep/certificate/certify.js';
import { recheck } from '../../../src/pep/certificate/recheck.js';
import type { SolvedWorstCase } from '../../../src/pep/worstCase.js';
import type { Subject } from '../../../src/simulation/experiment.js';
import { stated, type TestText } from '../../support/stated.js';

/** A worked example of PEPit, as a theorem. Where its bound is sharp the worst case is the bound. */
export interface Example extends TestText {
  readonly steps: number;
  /** The steps that it was published for, where these are others. */
  readonly published?: number;
  readonly at?: Readonly<Record<string, number>>;
  /** What PEPit's solver found, where the bound is not attained; mostly after fewer steps than it was published for. */
  readonly found?: number;
  /** Decimals that were published of it, where they are fewer than six digits. */
  readonly decimals?: number;
  /** Whether the conditions are only necessary. */
  readonly isUpperBound?: true;
  /** Of a claim whose sides may be negative, which holds if the worst difference is 0: one that is a little too strong. */
  readonly tooStrong?: string;
  /** Of the worst case in few dimensions that is found. */
  readonly dimension?: number;
  /** Whether exact arithmetic does not confirm what the solver found: no dual point lies in the interior. */
  readonly isUncertified?: true;
  /** Whether PEPit imposes matrix inequalities that the value does not need: times are not those of the same program. */
  readonly isLargerThere?: true;
}

/** Its theorem. */
export function statedExample(title: string, example: Example): Subject {
  const {
    steps,
    published,
    at,
    found,
    decimals,
    isUpperBound,
    tooStrong,
    dimension,
    isUncertified,
    isLargerThere,
    ...text
  } = example;
  return stated({ title, ...text });
}

/** Whether a worst case has a certificate whose text passes the verifier, as one of this theorem. */
export function isCertified(about: Subject, solved: SolvedWorstCase): boolean {
  const proof = certify(about, solved);
  if (proof.status !== 'verified') return false;
  const library = { ...about.library, theorems: { [about.id]: about.theorem } };
  return recheck(JSON.stringify(proof.certificate), library).program === 'of the theorem';
}

/** By the names that the examples have there. */
export type Family = Readonly<Record<string, Example>>;
