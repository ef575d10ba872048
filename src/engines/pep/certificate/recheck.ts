/**
 * Verifies a certificate file without the solver. The file has the semidefinite program (SDP) of a theorem's
 * performance estimation problem (PEP), and multipliers that prove an upper bound on its value.
 */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import type { Library } from '../../../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { exactProgram } from '../../../numerics/sdp/exact/exactData.ts';
import { pose } from '../formulate.ts';
import { type BoundComparison, comparison } from './bound.ts';
import { describeCertificate, MalformedCertificate, readCertificate } from './certificate.ts';
import { SEVERAL_TERMS } from './certify.ts';
import { difference } from './sameProgram.ts';
import { statementOf } from './statement.ts';
import { verify } from './verify.ts';

/** The result of verifying a certificate. */
export interface VerificationResult {
  readonly status: 'verified' | 'not verified';
  /** The reason, if it is not verified. */
  readonly why?: string;
  /** The statement of the certificate, as a sentence. */
  readonly statement: string;
  /** The id of its theorem. */
  readonly id: string;
  readonly upper: string;
  readonly tolerance: string;
  /** Set if the SDP was confirmed to be that of the theorem. It is missing if the theorem is not available. */
  readonly program?: 'of the theorem';
  readonly claim?: BoundComparison;
}

/**
 * Verifies a certificate in exact arithmetic. If the library has the theorem, it also confirms that the SDP is the
 * theorem's PEP.
 *
 * @param text - The certificate as JSON.
 * @throws {@link MalformedCertificate} with the name of the field.
 */
export function recheck(text: string, library: Library): VerificationResult {
  const { certificate, program, proof } = readCertificate(text);
  const hasTheorem = Object.hasOwn(library.theorems, certificate.id);
  // An id with spaces could smuggle a sentence into the verified statement.
  if (!hasTheorem && /\s/.test(certificate.id))
    throw new MalformedCertificate('id contains spaces, and is not the id of a known theorem');
  const { id, claim, horizon, symbols, description: stated, upper, tolerance } = certificate;
  const about = { statement: stated, id, upper, tolerance };
  const no = (why: string): VerificationResult => ({ status: 'not verified', why, ...about });
  const verification = verify(program, proof);
  if (!verification.verified) return no(verification.why);
  if (stated !== describeCertificate(certificate, proof)) return no('its statement does not match its numbers');
  if (!hasTheorem) return { status: 'verified', ...about };

  const theorem = theoremUnderTest(id, library.theorems[id], library);
  try {
    const { T: _, kappa: __, ...given } = symbols;
    const pep = pose(theorem, { horizon, claim, symbols: given });
    if (pep.terms > 1) return no(SEVERAL_TERMS);
    const differs = difference(program, exactProgram(pep.sdp), proof.tolerance);
    if (differs) return no(`its SDP differs from the SDP of ${id}: ${differs}`);
    const statement = statementOf(theorem, pep);
    const alike = (['terms', 'subgradient', 'start', 'left', 'bounds', 'classes'] as const).every(
      (field) => JSON.stringify(statement[field]) === JSON.stringify(certificate[field]),
    );
    if (!alike || describeCertificate(statement, proof) !== stated) return no(`its statement is not about ${id}`);
    return { status: 'verified', ...about, program: 'of the theorem', claim: comparison(theorem, pep, proof.upper) };
  } catch (error) {
    if (!(error instanceof UnsupportedError || error instanceof BoundlabError)) throw error;
    return no(`the SDP of ${id} cannot be formulated for comparison: ${error.message}`);
  }
}
