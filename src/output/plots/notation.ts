/** Converts LaTeX formulas to the small subset of HTML that Plotly accepts in labels. */

import { GREEK } from '../../common/greek.js';

/** The text for each LaTeX command. Commands that only affect the layout are dropped. */
const SYMBOLS: Readonly<Record<string, string>> = {
  ...GREEK,
  nabla: '∇',
  partial: '∂',
  ell: 'ℓ',
  star: '*',
  infty: '∞',
  bmod: ' mod ',
  sum: '∑',
  prod: '∏',
  int: '∫',
  langle: '⟨',
  rangle: '⟩',
  lVert: '‖',
  rVert: '‖',
  lvert: '|',
  rvert: '|',
  lfloor: '⌊',
  rfloor: '⌋',
  lceil: '⌈',
  rceil: '⌉',
  '|': '‖',
  '{': '{',
  '}': '}',
  le: ' ≤ ',
  leq: ' ≤ ',
  ge: ' ≥ ',
  geq: ' ≥ ',
  neq: ' ≠ ',
  ne: ' ≠ ',
  iff: ' ⇔ ',
  wedge: ' and ',
  vee: ' or ',
  neg: 'not ',
  in: ' ∈ ',
  to: ' → ',
  cdot: '\u2009',
  times: ' × ',
  top: '⊤',
  ldots: '…',
  dots: '…',
  cdots: '⋯',
  ',': '\u2009',
  ';': ' ',
  ':': ' ',
  ' ': ' ',
  '!': '',
  quad: ' ',
  left: '',
  right: '',
  bigl: '',
  bigr: '',
  Bigl: '',
  Bigr: '',
  textstyle: '',
  displaystyle: '',
};

/** These are set upright, with a thin space before their argument. */
const FUNCTION_NAMES = new Set([
  'min',
  'max',
  'log',
  'ln',
  'exp',
  'sin',
  'cos',
  'cosh',
  'tanh',
  'mod',
  'arg',
  'sup',
  'inf',
  'Pr',
]);
/** The commands that start a factor of a product, in addition to Greek letters. */
const FACTOR_COMMANDS = new Set([
  'left',
  'bigl',
  'frac',
  'tfrac',
  'sqrt',
  'mathrm',
  'sum',
  'textstyle',
  'log',
  'ln',
  'exp',
]);
const UPRIGHT = new Set(['mathrm', 'text', 'operatorname', 'operatorname*', 'mathbf', 'mathbb', 'mathcal']);
const ACCENTS: Readonly<Record<string, string>> = { bar: '\u0304', hat: '\u0302', tilde: '\u0303' };

/**
 * Converts LaTeX to the HTML that Plotly supports: Unicode symbols, `<i>`, `<sub>` and `<sup>`. Fractions are written on one
 * line, and an unknown command keeps its name.
 *
 * @example
 * notation('\\eta_k');
 */
export function notation(latex: string): string {
  const tokens = latex.match(/\\operatorname\*|\\[a-zA-Z]+|\\.|[^\s]|\s+/g) ?? [];
  return new LatexConverter(tokens)
    .until(undefined)
    .replace(/ {2,}/g, ' ')
    .replace(/<\/i><i>/g, '')
    .trim();
}

/** Breaks a text between words into lines of at most `width` characters. */
export function wrapWords(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

class LatexConverter {
  private at = 0;

  constructor(private readonly tokens: readonly string[]) {}

  /** Converts the tokens up to a closing token, or to the end. */
  until(close: string | undefined): string {
    let text = '';
    while (this.at < this.tokens.length && this.tokens[this.at] !== close) text += this.item();
    this.at++;
    return text;
  }

  private item(): string {
    const token = this.tokens[this.at++];
    if (token === '_') return `<sub>${this.argument()}</sub>`;
    if (token === '^') {
      const raised = this.argument();
      return raised === '*' ? '*' : `<sup>${raised}</sup>`;
    }
    if (token === '{') return this.until('}');
    if (token === '-') return this.sign('−');
    if (token === '+' || token === '=') return this.sign(token);
    if (token === '<') return ' &lt; ';
    if (token === '>') return ' &gt; ';
    if (token === ',') return ',\u2009';
    if (token === '&') return '&amp;';
    if (/^\s/.test(token)) return '';
    if (!token.startsWith('\\')) return /[a-zA-Z]/.test(token) ? `<i>${token}</i>` : token;
    return this.command(token.slice(1));
  }

  /** A binary operator gets spaces around it, and a unary one does not. */
  private sign(sign: string): string {
    let before = this.at - 2;
    while (before >= 0 && /^\s/.test(this.tokens[before])) before--;
    const starts = before < 0 || ['{', '(', '[', '|', ',', '^', '_'].includes(this.tokens[before]);
    return starts ? sign : ` ${sign} `;
  }

  private command(name: string): string {
    if (/^[tdc]?frac$/.test(name)) {
      const fraction = `${parenthesize(this.argument())}/${parenthesize(this.argument(), true)}`;
      return this.factorFollows() ? `${fraction}·` : fraction;
    }
    if (name === 'sqrt') return `√${parenthesize(this.argument(), true)}`;
    if (name === 'cdot' && /^\d/.test(this.peek())) return '·';
    if (name in ACCENTS) return this.argument().replace(/(<\/i>)?$/, `${ACCENTS[name]}$1`);
    if (UPRIGHT.has(name)) return this.argument().replace(/<\/?i>/g, '');
    if (FUNCTION_NAMES.has(name)) return /^[a-zA-Z\\]/.test(this.peek()) ? `${name}\u2009` : name;
    return SYMBOLS[name] ?? name;
  }

  /** Tests whether another factor follows. A fraction then needs a dot after it, since a/b c would read as a/(b c). */
  private factorFollows(): boolean {
    const next = this.tokens.slice(this.at).find((token) => !/^\s/.test(token)) ?? '';
    const command = next.slice(1);
    return (
      /^[a-zA-Z0-9({]/.test(next) ||
      (next.startsWith('\\') && (Object.hasOwn(GREEK, command) || FACTOR_COMMANDS.has(command)))
    );
  }

  private peek(): string {
    const next = this.tokens.slice(this.at).find((token) => !/^\s/.test(token)) ?? '';
    return ['\\left', '\\bigl', '\\|'].includes(next) ? '' : next;
  }

  /** Converts the next token or group. */
  private argument(): string {
    while (/^\s/.test(this.tokens[this.at] ?? '')) this.at++;
    return this.at < this.tokens.length ? this.item() : '';
  }
}

/** Matches a number, a symbol, the root of either, or a norm, after subscripts and superscripts are removed. */
const ATOM = /^√?(\d+(\.\d+)?|\p{L}\p{M}?\*?|‖[^‖]*‖)$/u;

/** Puts parentheses around a sum. With `product`, as in a denominator, also around a product. */
function parenthesize(text: string, product = false): string {
  const bare = text.trim();
  if (isParenthesized(bare)) return bare;
  const plain = bare.replace(/<(sub|sup)>.*?<\/\1>/g, '').replace(/<[^>]*>/g, '');
  return (product ? !ATOM.test(plain) : / [+−] /.test(plain)) ? `(${bare})` : bare;
}

/** Tests whether the first character is a parenthesis that closes at the end. */
function isParenthesized(text: string): boolean {
  if (!text.startsWith('(')) return false;
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    if (text[i] === '(') depth++;
    if (text[i] === ')') depth--;
    if (depth === 0) return i === text.length - 1;
  }
  return false;
}
