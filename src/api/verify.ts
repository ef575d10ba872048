/** The use case `verify`: checks a certificate or a proof file in exact arithmetic, without the solver. */

import { type Control, reporter } from '../common/control.ts';
import { BoundlabError, InstanceError } from '../common/errors.ts';
import { extensionOf } from '../common/lazy.ts';
import { ownValue } from '../common/records.ts';
import { listOf, text } from '../common/validateFields.ts';
import type { BoundComparison } from '../engines/pep/certificate/bound.ts';
import { type Certificate, MalformedCertificate } from '../engines/pep/certificate/certificate.ts';
import { recheck } from '../engines/pep/certificate/recheck.ts';
import { checkClaim } from '../engines/proofs/prove.ts';
import { PHRASES } from '../language/print/phrases.ts';
import type { Proof } from '../model/definitions/proof.ts';
import type { Theorem } from '../model/definitions/theorem.ts';
import { readProof } from '../model/reader/fields/proofFields.ts';
import { type TheoremJson, theoremFromJson } from '../model/reader/json.ts';
import { equivalentReadings } from '../model/reader/theorem.ts';
import type { Library } from '../model/simulation/setup/registry.ts';
import { claimStatement } from '../model/simulation/text/describe.ts';
import { library as handbook, resolveTheorem, type UserDefinitions } from './handbook.ts';
import { validateOptions } from './optionFields.ts';

const SCHEMA = 'boundlab/verification@2';

/**
 * A proof as `boundlab prove --certify` writes it. It is checked against the theorem that it names, or else its own
 * copy.
 */
export interface ProofFile {
  readonly schema: 'boundlab/proof@2';
  readonly theorem: string;
  /** The index of the claim, from 0. */
  readonly claim: number;
  /** The claim as its author wrote it. */
  readonly statement: string;
  readonly proof: Proof;
  /** The lines after "Read as". The proof is rejected for a theorem that is read differently. */
  readonly reading?: readonly string[];
  /** The theorem, unless it needs code. */
  readonly definition?: TheoremJson;
}

export const PROOF_SCHEMA: ProofFile['schema'] = 'boundlab/proof@2';

class MalformedProof extends Error {}

/** The options of {@link verify}. @experimental */
export interface VerifyOptions extends UserDefinitions {
  /** The theorem that the file is about, if it is not in the handbook. */
  readonly theorem?: Theorem;
  /** The library in which to look the theorem up, if `theorem` is not given. Default: the handbook. */
  readonly library?: Library;
  /** The name of the certificate or proof file in error messages. */
  readonly path?: string;
}

interface Verification {
  readonly schema: typeof SCHEMA;
  readonly status: 'verified' | 'not verified';
  readonly why?: string;
  /** The theorem that the file names. */
  readonly id: string;
  /** What the file claims to show. Rely on it only if `matchesTheorem` is true. */
  readonly statement: string;
  /** Whether the file was verified and is about the theorem `id`. False also if that theorem is not available. */
  readonly matchesTheorem: boolean;
}

export interface CertificateVerification extends Verification {
  readonly kind: 'certificate';
  /** The verified upper bound on the value of the SDP, as a fraction. */
  readonly upper: string;
  /** The error in the coefficients of the SDP that the certificate allows. */
  readonly tolerance: string;
  /** The comparison of `upper` with the claimed bound. */
  readonly claim?: BoundComparison;
}

export interface ProofVerification extends Verification {
  readonly kind: 'proof';
  readonly claim: number;
  /** The values of k and of the parameters that the proof covers. For the file's own theorem, first how it was read. */
  readonly shows?: readonly string[];
}

/** The result of {@link verify}, for a certificate or for a proof file. @experimental */
export type VerificationResult = (CertificateVerification | ProofVerification) & {
  /** Whether the command would exit with 0 for this result. */
  readonly passed: boolean;
};

/**
 * Checks a certificate or a proof file in exact arithmetic, and then that it is about the theorem that it names.
 *
 * @experimental
 * @param file - The text of the file, or `files.certificate` of {@link worstCase}, or `files.proof` of {@link prove}.
 * @param options - The theorem, if it is not in the handbook.
 * @param control - Can cancel before the check starts.
 * @returns The result. The theorem's claim is established only if `matchesTheorem` is true (and, for a certificate,
 *   `claim.proved`).
 * @throws {@link InstanceError} if the file is malformed.
 * @example
 * const { files } = worstCase('gd/convex-last-iterate-exact', { steps: 3, certify: true });
 * verify(files!.certificate!).matchesTheorem; // true
 */
export function verify(file: string | Certificate, options: VerifyOptions = {}, control?: Control): VerificationResult {
  validateOptions(options, ['theorem', 'library', 'path', 'file', 'scenarios', 'assumptions']);
  const library = options.theorem ? libraryWith(options.theorem, options) : (options.library ?? handbook);
  const content = typeof file === 'string' ? file : JSON.stringify(file);
  const isProof = /"schema"\s*:\s*"boundlab\/proof@/.test(content);
  reporter(control)(`Checking the ${isProof ? 'proof' : 'certificate'}`);
  try {
    const result = isProof
      ? verifyProof(readProofFile(content), library, options.path)
      : verifyCertificate(content, library);
    return { ...result, passed: result.status === 'verified' && result.matchesTheorem };
  } catch (error) {
    if (!(error instanceof MalformedProof || error instanceof MalformedCertificate)) throw error;
    const proof = 'a proof from `boundlab prove --certify`';
    throw new InstanceError({
      where: options.path ?? 'verify',
      problem: `the file is malformed: ${error.message}`,
      advice: `Pass ${isProof ? proof : `a certificate from \`boundlab worst-case --certify\` or ${proof}`}.`,
    });
  }
}

function libraryWith(theorem: Theorem, { file, scenarios, assumptions }: UserDefinitions): Library {
  const { id, library } = resolveTheorem(theorem, { file, scenarios, assumptions }, []);
  return withTheorem(library, id, theorem);
}

function withTheorem(library: Library, id: string, theorem: Theorem): Library {
  const theorems = extensionOf(library.theorems);
  theorems[id] = theorem;
  return { ...library, theorems };
}

/** Returns the result for the theorem, or for an equivalent reading of it if only that is verified. */
function onSomeReading<Result extends Pick<Verification, 'status'>>(
  result: Result,
  theorem: Theorem | undefined,
  verifyOn: (reading: Theorem) => Result,
): Result {
  const isVerified = ({ status }: Result): boolean => status === 'verified';
  if (isVerified(result) || !theorem) return result;
  return equivalentReadings(theorem).map(verifyOn).find(isVerified) ?? result;
}

function verifyCertificate(content: string, library: Library): CertificateVerification {
  const first = recheck(content, library);
  const { program, ...result } = onSomeReading(first, ownValue(library.theorems, first.id), (reading) =>
    recheck(content, withTheorem(library, first.id, reading)),
  );
  return { schema: SCHEMA, kind: 'certificate', ...result, matchesTheorem: program !== undefined };
}

function readProofFile(content: string): ProofFile {
  try {
    const file = JSON.parse(content) as ProofFile;
    if (file.schema !== PROOF_SCHEMA) throw new MalformedProof(`its format is ${file.schema}, and not ${PROOF_SCHEMA}`);
    const hasFields =
      typeof file.theorem === 'string' && typeof file.statement === 'string' && Number.isInteger(file.claim);
    if (!hasFields) throw new MalformedProof('it must have the fields theorem, claim, statement and proof');
    if (file.reading !== undefined && listOf(text, 'a list')(file.reading))
      throw new MalformedProof('its reading must be a list of lines');
    return { ...file, proof: readProof(file.proof, 'proof') };
  } catch (error) {
    if (error instanceof SyntaxError) throw new MalformedProof('it is not JSON');
    throw error instanceof BoundlabError ? new MalformedProof(error.problem) : error;
  }
}

/** It does not matter whether a hypothesis was written or is a default. */
const withoutMarks = (reading: readonly string[]): string =>
  reading.map((line) => line.split(PHRASES.defaults)[0]).join('\n');

function verifyProof(file: ProofFile, library: Library, path = 'verify'): ProofVerification {
  const { theorem: id, definition } = file;
  const isKnown = Object.hasOwn(library.theorems, id);
  if (!isKnown && !definition)
    throw new InstanceError({
      where: path,
      problem: `the proof is about ${id}, which is not in the handbook`,
      advice: 'Pass the file of that theorem as well.',
    });
  const theorem = isKnown ? library.theorems[id] : theoremFromJson({ ...definition, standardSymbols: false });
  const verifyOn = (reading: Theorem): ProofVerification => checkProofFile(file, reading, isKnown);
  return onSomeReading(verifyOn(theorem), theorem, verifyOn);
}

function checkProofFile(
  { theorem: id, claim: index, statement, proof, reading }: ProofFile,
  theorem: Theorem,
  isKnown: boolean,
): ProofVerification {
  const claim = theorem.claims[index];
  const result = { schema: SCHEMA, kind: 'proof', id, claim: index, statement, matchesTheorem: false } as const;
  const failure = (why: string): ProofVerification => ({ ...result, status: 'not verified', why });
  if (!claim) return failure(`${id} has no claim ${index}`);
  if (claimStatement(claim) !== statement) return failure(`the statement differs from claim ${index} of ${id}`);
  const checked = checkClaim(theorem, { ...claim, proof });
  if (checked.status !== 'proved') return failure(checked.why);
  if (reading !== undefined && withoutMarks(reading) !== withoutMarks(theorem.reading()))
    return failure(`${id} is not read as the file states`);
  return {
    ...result,
    status: 'verified',
    matchesTheorem: isKnown,
    shows: [...(isKnown ? [] : theorem.reading()), `for ${checked.region.join(', ')}`],
  };
}
