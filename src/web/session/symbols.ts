/** Writes formulas as Unicode text. */

import { unicodeSymbol } from '../../common/greek.ts';

/** A formula in a line of text: '(1 - 2·μ·η)^k·Δ'. */
export function formulaText(formula: string): string {
  return sentenceText(formula).replace(/ ?\* ?/g, '·');
}

/** Converts the symbols and comparisons in a sentence, as in 'h ≤ 1'. */
export function sentenceText(text: string): string {
  return text
    .replace(/\b[a-zA-Z]+\d*\b/g, (name) => unicodeSymbol(name))
    .replaceAll('<=', '≤')
    .replaceAll('>=', '≥');
}
