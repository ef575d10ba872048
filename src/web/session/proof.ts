/**
 * Typesets a proof when its page is opened. That takes as long as checking it, which is too long for a whole report.
 */

import { mathml } from '../../common/mathml.ts';
import type { Line } from '../../engines/proofs/print/formulas.ts';
import { printProof, proofLatex } from '../../engines/proofs/print/latex.ts';
import { checkClaim } from '../../engines/proofs/prove.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { typesetText } from '../data/typesetText.ts';
import type { TypesetProof } from './protocol.ts';

function lineHtml(line: Line): string {
  if (typeof line === 'string') return `<p>${typesetText(line)}</p>`;
  if ('heading' in line) return `<h3>${typesetText(line.heading)}</h3>`;
  return `<p class="line">${mathml(line.formula, { display: true })}</p>`;
}

/** Returns the proposition and the proof of a claim as HTML and as LaTeX, if the checker accepts the proof. */
export function typesetProof(theorem: Theorem, index: number): TypesetProof | undefined {
  const claim = theorem.claims[index];
  const checked = checkClaim(theorem, claim);
  if (checked.status !== 'proved') return undefined;
  const printed = printProof(theorem, claim, claim.proof!, checked.region);
  const lines = [{ heading: 'Proposition.' }, ...printed.proposition, { heading: 'Proof.' }, ...printed.proof];
  return { html: lines.map(lineHtml).join(''), latex: proofLatex(printed) };
}
