/** Converts a typeset theorem to the HTML that the page shows. */

import { mathml } from '../../common/mathml.ts';
import type { Piece } from '../../output/statement/pieces.ts';
import { prose } from '../../output/statement/prose.ts';
import type { TypesetTheorem } from '../../output/statement/typesetTheorem.ts';
import type { SentenceEntry, StatementEntry, TermEntry } from './data.ts';
import { typesetText } from './typesetText.ts';

/** Moves a comma or a period into the piece of the formula before it, so that it cannot start a line. */
function withTiedPunctuation(pieces: readonly Piece[]): Piece[] {
  const signAfter = (i: number): string =>
    (pieces[i]?.text.endsWith('$') && /^[.,]/.exec(pieces[i + 1]?.text ?? '')?.[0]) || '';
  return pieces.map((piece, i) => ({ ...piece, text: piece.text.slice(signAfter(i - 1).length) + signAfter(i) }));
}

export const termEntries = ({ terms }: Pick<TypesetTheorem, 'terms'>): TermEntry[] =>
  terms.map(({ latex, summary }) => ({ math: mathml(latex, { display: true }), summary: summary && prose(summary) }));

/** @param ablationOf - Finds the ablation that removes a piece of a sentence. */
export function statementEntry(
  { opening, rule, premise, terms, closing, where, remarks, limits }: TypesetTheorem,
  ablationOf: (drops: string | undefined) => number | undefined = () => undefined,
): StatementEntry {
  const sentence = (pieces: readonly Piece[]): SentenceEntry[] =>
    withTiedPunctuation(pieces)
      .filter(({ text }) => text)
      .map(({ text, drops }) => ({ html: typesetText(text), without: ablationOf(drops) }));
  return {
    opening: sentence(opening),
    rule: rule.map((line) => mathml(line)),
    premise: sentence(premise),
    terms: termEntries({ terms }),
    closing: typesetText([closing, where.length > 0 && 'where'].filter(Boolean).join(', ')),
    where: where.map(({ latex, description }) => ({ math: mathml(latex), description: typesetText(description) })),
    remarks: typesetText(remarks),
    limits: typesetText(limits),
  };
}
