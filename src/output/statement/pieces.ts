/** The pieces of the sentences of a typeset theorem. Their formulas are LaTeX between dollar signs. */

import { prose } from './prose.ts';

export interface Piece {
  readonly text: string;
  /** The name under which an ablation removes this piece, such as 'pl', 'h' or 'exact line search'. */
  readonly drops?: string;
}

export const textOf = (pieces: readonly Piece[]): string =>
  pieces
    .map(({ text }) => text)
    .join('')
    .trim();

/** Returns 'a, b and c'. */
export const joined = (all: readonly (readonly Piece[])[], last = ' and '): Piece[] =>
  all.flatMap((pieces, i) => (i === 0 ? pieces : [{ text: i === all.length - 1 ? last : ', ' }, ...pieces]));

/** Returns '$a$, $b$ and $c$'. */
export const listed = (formulas: readonly string[]): string =>
  textOf(joined(formulas.map((latex) => [{ text: `$${latex}$` }])));

/** Returns a sentence with a list, or nothing if the list is empty. */
export const sentence = (start: string, items: readonly Piece[], end = '. '): Piece[] =>
  items.length === 0 ? [] : [{ text: start }, ...joined(items.map((item) => [item])), { text: end }];

/** Converts the plain text of a theorem's file. Its dollar signs are wide ones, so that none starts a formula. */
export const words = (text: string): string => prose(text).replaceAll('$', '＄');

/** Converts the words and the formulas of a text separately. */
export const mapText = (
  text: string,
  ofWords: (words: string) => string,
  ofFormula: (latex: string) => string,
): string =>
  text
    .split(/\$([^$]*)\$/)
    .map((part, i) => (i % 2 === 0 ? ofWords(part) : ofFormula(part)))
    .join('');
