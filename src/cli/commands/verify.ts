import { readFileSync } from 'node:fs';
import type { BoundComparison } from '../../pep/certificate/bound.js';
import { MalformedCertificate } from '../../pep/certificate/certificate.js';
import { recheck, type VerificationResult } from '../../pep/certificate/recheck.js';
import type { Library } from '../../simulation/registry.js';
import { open } from '../loadTheoremFiles.js';
import { stdout } from '../streams.js';
import { shortNumber } from '../table.js';
import { EXIT, FileError, systemReason } from '../usage.js';
import { isProofFile, verifyProof } from '../verifyProof.js';

/** Checks a certificate again, in exact arithmetic and without the solver. */
export async function verifyCertificate([path, ...theorems]: string[], { json }: { json?: boolean }): Promise<number> {
  const content = read(path);
  const { library, from, unreadable } = await open(theorems);
  const invalid = [...from.values()].flat().find((id) => unreadable[id]);
  if (invalid) throw unreadable[invalid];
  if (isProofFile(content)) return verifyProof(path, content, library, json);
  const checked = rechecked(path, content, library);
  stdout().write(json ? `${JSON.stringify(checked)}\n` : `${text(checked)}\n`);
  if (checked.status !== 'verified') return EXIT.wrong;
  // Of a theorem that is not known here nothing is shown but what the file says of itself.
  return checked.program ? EXIT.asExpected : EXIT.inconclusive;
}

const EXPECTED = 'a certificate of `boundlab worst-case --certify`, or a proof of `boundlab prove --out`';

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw new FileError({ where: path, expected: EXPECTED, received: systemReason(error) });
  }
}

function rechecked(path: string, content: string, library: Library): VerificationResult {
  try {
    return recheck(content, library);
  } catch (error) {
    if (!(error instanceof MalformedCertificate)) throw error;
    throw new FileError({ where: path, expected: EXPECTED, received: `something else: ${error.message}` });
  }
}

function text({ status, why, says: stated, id, tolerance, program, claim }: VerificationResult): string {
  if (status === 'not verified') return `not verified: ${why}\n(it states: ${stated})`;
  const off = tolerance === '0' ? 'coefficients as they are' : `coefficients up to ${tolerance} off`;
  return [
    `verified: ${stated}`,
    `multipliers are non-negative, function values cancel, and the slack matrix is positive semidefinite, in exact rational arithmetic (${off})`,
    program
      ? `the program is that of ${id}`
      : `${id} is no theorem known here: that the program is the worst case it speaks of was not checked; give its file as well`,
    ...(claim ? [claimLine(claim)] : []),
  ].join('\n');
}

/** How a proved upper bound compares with the bound of the claim. */
export function claimLine({ proved, within, excess, bound }: BoundComparison): string {
  const how = bound === 'exact' ? '' : ', whose formula is no rational and was evaluated in float64';
  const by = excess <= 0 ? 'the bound itself' : `the bound times 1 + ${shortNumber(excess)}`;
  return proved
    ? `the claim is proved here: the worst case is at most ${by}${how}`
    : `the claim is not proved: the proved worst case exceeds the bound by a part of ${shortNumber(excess)} of it, more than ${within}${how}`;
}
