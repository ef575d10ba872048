/** Writes a claim as LaTeX that a reader can copy into a paper. */

import { latexText } from '../../common/latexText.ts';
import type { Claim, WorstCaseClaim } from '../../model/definitions/claim.ts';
import { idOf } from '../../model/library/loadTheorem.ts';
import { wholeLatex } from './claimTerms.ts';
import { creditOf, type Objection } from './credit.ts';
import { mapText, textOf, words } from './pieces.ts';
import { type Stated, typesetTheorem } from './typesetTheorem.ts';

const withFormulas = (text: string): string => mapText(text, latexText, (latex) => `$${latex}$`);

/** A claim with more characters than this has two lines. */
const MAX_CLAIM_LENGTH = 220;

/** Only a theorem is in the environment `theorem`. A conjecture or a false claim says so in its first words. */
export function theoremLatex(stated: Stated, claim: Claim | WorstCaseClaim, objection?: Objection): string {
  const { opening, rule, premise, terms, closing, where, remarks, limits } = typesetTheorem(stated, claim);
  const { kind, text } = creditOf(stated, claim, objection);
  const id = idOf(stated.theorem);
  // In the reader's own paper, "ours" alone would mean the reader's.
  const credit = latexText(text.replace(/^ours/, 'ours (boundlab)'));
  const formula = wholeLatex(terms);
  const entries = where.map(({ latex, description }) => `$${latex}$${description && ` (${description})`}`);
  const ending = [closing, entries.length > 0 && `where ${entries.join(';\n')}`].filter(Boolean).join(', ');
  const stop = ending ? '' : '.';
  const lines = terms.map(({ latex }) => latex).join(' \\\\\n  ');
  return [
    `% ${latexText(words(stated.theorem.title).replace(/\s+/g, ' '))} (boundlab${id ? `, ${id}` : ''})`,
    `% Needs amsmath and amssymb${kind === 'Theorem' ? ', and \\newtheorem{theorem}{Theorem}' : ''}.`,
    kind === 'Theorem' ? `\\begin{theorem}[{${credit}}]` : `\\begin{quote}\n\\textbf{${kind}} (${credit}).`,
    withFormulas(textOf(opening)),
    rule.length > 0 && `\\begin{gather*}\n  {${rule.join('} \\\\\n  {')}}\n\\end{gather*}`,
    withFormulas(textOf(premise)),
    formula.length > MAX_CLAIM_LENGTH
      ? `\\begin{multline*}\n  ${lines}${stop}\n\\end{multline*}`
      : `\\[ ${formula}${stop} \\]`,
    ending && `${withFormulas(ending)}.`,
    withFormulas([remarks, limits].filter(Boolean).join(' ')),
    kind === 'Theorem' ? '\\end{theorem}' : '\\end{quote}',
  ]
    .filter(Boolean)
    .join('\n');
}
