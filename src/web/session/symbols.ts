/** Writes symbols and formulas as Unicode text. */

import { GREEK } from '../../common/greek.js';

/** Converts 'sigma2' to 'σ²' and 'eta' to 'η'. Other names are unchanged. */
export function symbolText(symbol: string): string {
  const [, name, index] = /^([a-zA-Z]+?)(\d*)$/.exec(symbol) ?? [];
  if (name === undefined || !Object.hasOwn(GREEK, name)) return symbol;
  const character = GREEK[name];
  return index === '2' ? `${character}²` : `${character}${index ?? ''}`;
}

/** A formula in a line of text: '(1 - 2·μ·η)^k·Δ'. */
export function formulaText(formula: string): string {
  return sentenceText(formula).replace(/ ?\* ?/g, '·');
}

/** Converts the symbols and comparisons in a sentence, as in 'h ≤ 1'. */
export function sentenceText(text: string): string {
  return text
    .replace(/\b[a-zA-Z]+\d*\b/g, (name) => symbolText(name))
    .replaceAll('<=', '≤')
    .replaceAll('>=', '≥');
}
