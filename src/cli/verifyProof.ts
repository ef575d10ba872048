import { BoundlabError, UnsupportedError } from '../common/errors.js';
import { ruleOf } from '../language/check/parameters.js';
import { spannedBy } from '../proofs/cell.js';
import { type Checked, checkProofFile } from '../proofs/checker/checkProofFile.js';
import { Malformed } from '../proofs/checker/formula.js';
import { type ProofFile, readProofFile } from '../proofs/checker/read.js';
import { proofFile, proofsIn } from '../proofs/proofFile.js';
import { verify } from '../proofs/verify.js';
import { claimText } from '../simulation/describe.js';
import type { Library } from '../simulation/registry.js';
import type { Proof } from '../simulation/theorem.js';
import { stdout } from './streams.js';
import { EXIT, FileError } from './usage.js';

/** What is checked of a proof file: the proof itself, and that the theorem says the same. */
type Verified =
  | (Extract<Checked, { status: 'proved' }> & {
      /** Whether the theorem that it names, written to a file now, gives the same one; nothing where that could not be done. */
      readonly sameTheorem?: true;
    })
  | Extract<Checked, { status: 'not proved' }>;

/** It as a line of JSON. */
export type VerifiedProof = Verified & {
  readonly schema: 'boundlab/verified-proof@1';
  /** The theorem that the file names. */
  readonly id: string;
  readonly claim: number;
  readonly says: string;
};

export const isProofFile = (content: string): boolean => /"schema"\s*:\s*"boundlab\/proof@/.test(content);

/** Checks a proof file without the code that found the proof, then compares it with the theorem that it names. */
export function verifyProof(path: string, content: string, library: Library, json?: boolean): number {
  const { file, checked } = read(path, content);
  const verified = checked.status === 'proved' ? compared(file, checked, library) : checked;
  const { theorem: id, claim, says } = file;
  const output: VerifiedProof = { schema: 'boundlab/verified-proof@1', id, claim, says, ...verified };
  stdout().write(json ? `${JSON.stringify(output)}\n` : `${text(file, verified)}\n`);
  if (verified.status !== 'proved') return EXIT.wrong;
  return verified.sameTheorem ? EXIT.asExpected : EXIT.inconclusive;
}

function read(path: string, content: string): { file: ProofFile; checked: Checked } {
  try {
    const file = readProofFile(content);
    return { file, checked: checkProofFile(file) };
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    const expected = 'a proof that `boundlab prove --out` wrote';
    throw new FileError({ where: path, expected, received: `something else: ${error.message}` });
  }
}

/** The file must be what its theorem gives now, with the proof that the theorem has, or else with that of the file. */
function compared(file: ProofFile, checked: Extract<Checked, { status: 'proved' }>, library: Library): Verified {
  const { theorem: id, claim: index, says } = file;
  const theorem = Object.hasOwn(library.theorems, id) ? library.theorems[id] : undefined;
  if (!theorem) return checked;
  const claim = theorem.claims[index];
  if (!claim) return { status: 'not proved', why: `it proves something, but ${id} has no claim ${index}` };
  const isGivenBy = (proofs: readonly Proof[]): boolean =>
    verify(theorem, claim, proofs, spannedBy(proofs)).status === 'proved' &&
    says === claimText(claim) &&
    JSON.stringify(proofFile({ id, theorem, index, says }, proofs)) === JSON.stringify(file);
  try {
    if (claim.proof && isGivenBy([claim.proof].flat())) return { ...checked, sameTheorem: true };
    if (isGivenBy(proofsIn(file, (range) => ruleOf(range, 'piece')))) return { ...checked, sameTheorem: true };
  } catch (error) {
    if (!(error instanceof BoundlabError || error instanceof UnsupportedError)) throw error;
  }
  return { status: 'not proved', why: `it proves something, but not claim ${index} of ${id} as it is known here` };
}

function text({ theorem: id, claim, says }: ProofFile, verified: Verified): string {
  if (verified.status === 'not proved')
    return `not proved: ${verified.why}\n(it names claim ${claim} of ${id}: ${says})`;
  // What a file says of itself is worth something only where its theorem says the same.
  return [
    ...(verified.sameTheorem ? [`proved: ${says}`] : ['proved, of the method that the file describes:']),
    ...verified.shows.map((shown) => `  ${shown}`),
    'multipliers are non-negative, function values cancel, and what is left is a sum of squares, in exact arithmetic',
    verified.sameTheorem
      ? `statement and method are those of ${id}`
      : `the file calls it claim ${claim} of ${id}, "${says}"; no such theorem is known here, so that was not checked: give its file as well`,
  ].join('\n');
}
