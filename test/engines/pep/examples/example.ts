/** The format of PEPit's examples, restated as theorems. */

import { certify } from '../../../../src/engines/pep/certificate/certify.ts';
import { recheck } from '../../../../src/engines/pep/certificate/recheck.ts';
import type { SolvedWorstCase } from '../../../../src/engines/pep/worstCase.ts';
import type { TheoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { stated, type TestText } from '../../../support/stated.ts';

/** An example of PEPit as a theorem. If its bound is tight, the worst case equals the bound. */
export interface Example extends TestText {
  readonly steps: number;
  /** The published horizon, if it differs. */
  readonly published?: number;
  readonly at?: Readonly<Record<string, number>>;
  /**
   * The value that PEPit's solver found, if the bound is not tight. It is often for a smaller horizon than the
   * published one.
   */
  readonly found?: number;
  /** The number of published decimals of `found`, if it has fewer than six digits. */
  readonly decimals?: number;
  /** Whether the conditions are only necessary. */
  readonly isUpperBound?: true;
  /** A slightly stronger claim that must fail, for a claim whose worst-case difference is 0. */
  readonly tooStrong?: string;
  /** The dimension of the low-rank worst case. */
  readonly dimension?: number;
  /** Whether no exact certificate is expected, because the dual has no interior point. */
  readonly isUncertified?: true;
  /** Whether PEPit's SDP has extra matrix inequalities, so that the solving times are not comparable. */
  readonly isLargerThere?: true;
}

/** Returns the theorem of an example. */
export function statedExample(title: string, example: Example): TheoremUnderTest {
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

/** Tests whether a worst case has a certificate that the verifier accepts for this theorem. */
export function isCertified(underTest: TheoremUnderTest, solved: SolvedWorstCase): boolean {
  const proof = certify(underTest, solved);
  if (proof.status !== 'verified') return false;
  const library = { ...underTest.library, theorems: { [underTest.id]: underTest.theorem } };
  return recheck(JSON.stringify(proof.certificate), library).program === 'of the theorem';
}

/** Examples by their names in PEPit. */
export type Family = Readonly<Record<string, Example>>;
