/** Typesets a stored proof for the page. */

import { mathml } from '../../common/mathml.js';
import { proofLatex } from '../../engines/proofs/latex.js';
import type { Verdict } from '../../engines/testing/verdict.js';
import type { Claim } from '../../model/definitions/claim.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import type { ProofEntry } from './data.js';
import { typesetText } from './typesetText.js';

/** Typesets the proof of a claim, with the region for which it was verified. */
export function proofEntry(
  theorem: Theorem,
  index: number,
  claim: Claim,
  verdict: Verdict | undefined,
): ProofEntry | undefined {
  if (!claim.proof) return undefined;
  const region = verdict?.proofs.find((record) => record.claim === index)?.region;
  return { region, ...shownProof(theorem, claim, claim.proof, region ?? []) };
}

/** Returns a proof as HTML paragraphs and as LaTeX. */
export function shownProof(...proved: Parameters<typeof proofLatex>): Omit<ProofEntry, 'region'> {
  const latex = proofLatex(...proved);
  const [, body] = /\\begin\{proof\}\n([\s\S]*)\n\\end\{proof\}/.exec(latex)!;
  return { lines: body.split('\n').filter(Boolean).map(typesetSentence), latex };
}

/** HTML of a sentence of LaTeX, or of a formula that has a line of its own. */
function typesetSentence(text: string): string {
  const own = /^\\\[(.*)\\\]$/.exec(text.trim())?.[1];
  if (own !== undefined) return mathml(own, { display: true });
  return typesetText(text);
}
