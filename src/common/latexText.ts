/** Converts plain text to LaTeX that pdfLaTeX compiles without further packages. */

import { GREEK } from './greek.ts';

const TEXT: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...'#$%&_{}'].map((sign) => [sign, `\\${sign}`])),
  '＄': '\\$',
  '\\': '\\textbackslash{}',
  '^': '\\^{}',
  '~': '\\~{}',
  '’': "'",
  '‘': '`',
  '“': '``',
  '”': "''",
  '–': '--',
  '—': '---',
  '…': '\\dots{}',
};

const scripts = (mark: string, signs: string, plain: string): [string, string][] =>
  [...signs].map((sign, i) => [sign, `${mark}{${plain[i]}}`]);

const MATH: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.entries(GREEK).map(([name, letter]) => [letter, `\\${name} `])),
  ...Object.fromEntries(scripts('_', '₀₁₂₃₄₅₆₇₈₉ᵢⱼₖₜ', '0123456789ijkt')),
  ...Object.fromEntries(scripts('^', '⁰¹²³⁴⁵⁶⁷⁸⁹⁻⁺ᵏⁿ', '0123456789-+kn')),
  ...Object.fromEntries([...'<>|'].map((sign) => [sign, sign])),
  '≤': '\\le ',
  '≥': '\\ge ',
  '≠': '\\ne ',
  '≈': '\\approx ',
  '−': '-',
  '±': '\\pm ',
  '×': '\\times ',
  '·': '\\cdot ',
  '√': '\\surd ',
  '∇': '\\nabla ',
  '∞': '\\infty ',
  '∈': '\\in ',
  '→': '\\to ',
  '⟺': '\\iff ',
  '‖': '\\|',
  '⟨': '\\langle ',
  '⟩': '\\rangle ',
  ℓ: '\\ell ',
  ℝ: '\\mathbb{R}',
  ᵀ: '^{\\top}',
  '′': "{}'",
};

const FORMULA = new RegExp(`[${Object.keys(MATH).join('')}]+`, 'gu');

/** Letters with accents stay as they are. Any other sign that LaTeX may lack is written as its code point. */
function signLatex(sign: string): string {
  const code = sign.codePointAt(0)!;
  return TEXT[sign] ?? (code < 0x180 ? sign : `[U+${code.toString(16).toUpperCase()}]`);
}

/**
 * @example
 * latexText('β₁ ≤ 50%'); // '$\\beta _{1}$ $\\le $ 50\\%'
 */
export function latexText(text: string): string {
  // Two subscripts in a row need a base each.
  const formula = (signs: string): string =>
    `$${[...signs]
      .map((sign) => MATH[sign])
      .join('')
      .replace(/\}(?=[_^])/g, '}{}')}$`;
  const between = text.split(FORMULA).map((words) => [...words].map(signLatex).join(''));
  const formulas = text.match(FORMULA) ?? [];
  return between.map((words, i) => words + (formulas[i] ? formula(formulas[i]) : '')).join('');
}
