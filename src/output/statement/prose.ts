/** Typesets the plain-text formulas in sentences with Unicode characters. */

import { unicodeSymbol } from '../../common/greek.ts';

const SUBSCRIPTS: Readonly<Record<string, string>> = { i: 'ᵢ', j: 'ⱼ', k: 'ₖ', t: 'ₜ', 0: '₀', 1: '₁', 2: '₂' };
const SUPERSCRIPTS: Readonly<Record<string, string>> = {
  0: '⁰',
  1: '¹',
  2: '²',
  3: '³',
  4: '⁴',
  5: '⁵',
  6: '⁶',
  7: '⁷',
  8: '⁸',
  9: '⁹',
  '-': '⁻',
  '.': '·',
  k: 'ᵏ',
  n: 'ⁿ',
};

/** The brackets touch their contents, unlike the comparisons in 'if a < 1, and if a > 1'. */
const INNER_PRODUCT = /<(?! )([^<>=]{1,40},[^<>=]{1,40})(?<! )>/g;

/** Converts, for example, 'x_k >= mu' to 'xₖ ≥ μ'. */
export function prose(text: string): string {
  return text
    .replace(INNER_PRODUCT, '⟨$1⟩')
    .replaceAll('<=>', '⟺')
    .replaceAll('->', '→')
    .replaceAll('>=', '≥')
    .replaceAll('<=', '≤')
    .replaceAll('||', '‖')
    .replace(/(?<= )-(?= )/g, '−')
    .replace(/\bsqrt\((\w)\)/g, '√$1')
    .replace(/\bsqrt\(/g, '√(')
    .replace(/(?<![\w-])[A-Za-z]+\d?(?=_[ijkt012](?![\w{])|(?![\w-]))/g, (name) =>
      name === 'grad' ? '∇' : unicodeSymbol(name),
    )
    .replace(/_([ijkt012])(?![\w{])/g, (_, index: string) => SUBSCRIPTS[index])
    .replace(/\^([kn]|-?\d+(?:\.\d+)?)(?!\w|\.\d)/g, (_, exponent: string) =>
      exponent.replace(/./g, (sign) => SUPERSCRIPTS[sign]),
    )
    .replace(/∇ (?=[a-z])/g, '∇')
    .replace(/\d+\.\d{8,}(?:e[+-]?\d+)?/g, (digits) => String(Number(Number(digits).toPrecision(6))));
}
