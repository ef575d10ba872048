/** Exact worst cases and their certificates. Theorems are given as such, or by their ids in the handbook. */

import { extensionOf } from '../common/lazy.js';
import type { Answer } from '../inference/answer.js';
import { type AnswerOptions, answersTo } from '../inference/answers.js';
import type { Certificate } from '../pep/certificate/certificate.js';
import { type Certified, certify as certifyIn } from '../pep/certificate/certify.js';
import { recheck, type VerificationResult } from '../pep/certificate/recheck.js';
import { pose } from '../pep/formulate.js';
import { toSdpa as writeSdpa } from '../pep/gram/sdpa.js';
import { type Minimized, minimize as minimizeIn } from '../pep/minimize.js';
import type { WorstCaseQuery } from '../pep/query/query.js';
import { answer } from '../pep/worstCase.js';
import { subject } from '../simulation/experiment.js';
import type { Theorem } from '../simulation/theorem.js';
import { library, subjectOf, type UserDefinitions } from './handbook.js';

export { InstanceError, UnsupportedError } from '../common/errors.js';
export type { Answer } from '../inference/answer.js';
export type { AnswerOptions } from '../inference/answers.js';
export type { BoundComparison } from '../pep/certificate/bound.js';
export { type Certificate, MalformedCertificate } from '../pep/certificate/certificate.js';
export type { Certified } from '../pep/certificate/certify.js';
export type { VerificationResult } from '../pep/certificate/recheck.js';
export type { Minimized } from '../pep/minimize.js';
export type { WorstCaseQuery } from '../pep/query/query.js';
export type { Draw, Symbols } from '../pep/query/symbols.js';
export type { WorstCase, WorstCaseOptions } from '../pep/worstCase.js';
export type { OracleQuery, WorstPoints } from '../pep/worstCaseFunction/coordinates.js';
export type { WorstFunction } from '../pep/worstCaseFunction/worstFunction.js';
export { type UserDefinitions, worstCase } from './handbook.js';

/**
 * An upper bound of a worst case that is verified in exact rational arithmetic, or why there is none.
 *
 * @throws Refusal        where the worst case can't be expressed, with the reason
 * @throws InstanceError  for a horizon or symbols that are out of range
 */
export function certify(theorem: string | Theorem, question: WorstCaseQuery & UserDefinitions): Certified {
  const about = aboutOf(theorem, question);
  return certifyIn(about, answer(about, question));
}

/**
 * Checks a certificate again, in exact arithmetic and with none of the solver's code; for a theorem of one's own, `theorem`
 * is needed to see that the certificate is about it.
 *
 * @param certificate            as `certify` made it, or the text of a file
 * @throws MalformedCertificate  naming the field that can't be read
 */
export function verify(
  certificate: Certificate | string,
  theorem?: Theorem,
  own: UserDefinitions = {},
): VerificationResult {
  const text = typeof certificate === 'string' ? certificate : JSON.stringify(certificate);
  return recheck(text, libraryWith(theorem, own));
}

/**
 * The best constant value of a parameter for the exact worst case at a horizon.
 *
 * @param parameter       its name, or that of one that is computed from it
 * @throws Refusal        where the worst case can't be expressed, with the reason
 * @throws InstanceError  for a name that is no parameter to be chosen, with those that are
 */
export function minimize(
  theorem: string | Theorem,
  question: WorstCaseQuery & UserDefinitions,
  parameter: string,
): Minimized {
  return minimizeIn(aboutOf(theorem, question), question, parameter);
}

/**
 * Answers each ? of a theorem with the sharp formula, from exact worst cases; of a theorem without, whether its bound can be better.
 * `ask(theorem)[0].found` is 'gap <= L*D^2/(4*k + 2)'.
 *
 * @throws Refusal  where worst cases can't be expressed, with the reason
 */
export function ask(theorem: string | Theorem, options: AnswerOptions & UserDefinitions = {}): Answer[] {
  return answersTo(aboutOf(theorem, options), options);
}

/**
 * The semidefinite program of a worst case in SDPA's sparse format, `.dat-s`, for other solvers. Its optimum is the worst
 * case, or its square where the claim is about a root, or minus it where the claim is a lower bound.
 *
 * @throws Refusal        where the worst case can't be expressed, with the reason
 * @throws InstanceError  for a horizon or symbols that are out of range
 */
export function toSdpa(theorem: string | Theorem, question: WorstCaseQuery & UserDefinitions): string {
  const about = aboutOf(theorem, question);
  const posed = pose(about, question);
  return writeSdpa(posed.sdp, `${about.id}, claim ${posed.claim}, ${question.horizon} steps`);
}

function aboutOf(theorem: string | Theorem, own: UserDefinitions): ReturnType<typeof subject> {
  const { id, leaf, joined } = subjectOf(theorem, own);
  return subject(id, leaf, joined);
}

function libraryWith(theorem: Theorem | undefined, own: UserDefinitions): ReturnType<typeof subjectOf>['joined'] {
  if (!theorem) return library;
  const { id, leaf, joined } = subjectOf(theorem, own);
  const theorems = extensionOf(joined.theorems);
  theorems[id] = leaf;
  return { ...joined, theorems };
}
