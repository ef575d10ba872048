/** The building blocks of the LaTeX printers: names, operators, and the brackets that their precedence requires. */

import { GREEK } from '../../common/greek.ts';
import { ownValue } from '../../common/records.ts';
import { standardSymbols, symbolInfoOf } from '../ir/symbolTable.ts';

/** An operand gets brackets if its precedence is lower than its position requires. */
export const PRECEDENCE = {
  or: 0,
  and: 1,
  relation: 2,
  mod: 3,
  sum: 4,
  negation: 5,
  product: 6,
  power: 7,
  atom: 8,
} as const;

/** The LaTeX of a subexpression. */
export interface Fragment {
  readonly text: string;
  readonly precedence: number;
  /** Whether a following factor would appear to belong to it, as after the body of a sum. */
  readonly isOpen?: boolean;
}

export const atom = (text: string): Fragment => ({ text, precedence: PRECEDENCE.atom });

/** Encloses a text in delimiters, which grow if it is tall. */
export function fenced(open: string, text: string, close: string): string {
  // Two adjacent bars would look like a double bar.
  const isTall = /\\(frac|sum|prod|sqrt|begin)(?![a-z])/.test(text) || (open.endsWith('|') && /^\\?\||\|$/.test(text));
  const space = /^\\[a-z]/.test(open) ? ' ' : '';
  return isTall ? `\\left${open} ${text} \\right${close}` : `${open}${space}${text}${space}${close}`;
}

export const bracketed = (text: string): string => fenced('(', text, ')');

const atLeast = (fragment: Fragment, precedence: number): Fragment =>
  fragment.precedence < precedence ? atom(bracketed(fragment.text)) : fragment;

/** Returns an operand, in brackets if its precedence is lower than the given one. */
export const within = (fragment: Fragment, precedence: number): string => atLeast(fragment, precedence).text;

/** Returns the same for an operand that is followed by another factor. */
function closed(fragment: Fragment, precedence: number): string {
  const { text, isOpen } = atLeast(fragment, precedence);
  return isOpen ? bracketed(text) : text;
}

export const subscript = (text: string): string => (/^\w?$/.test(text) ? text && `_${text}` : `_{${text}}`);

/** Returns 0.5, 1225 or 10^{-9}. */
export function numeral(value: number): Fragment {
  const isExtreme = value !== 0 && (Math.abs(value) < 1e-4 || value % 1e6 === 0);
  const [digits, exponent] = (isExtreme ? value.toExponential() : String(value)).split('e');
  if (exponent === undefined) return atom(digits);
  const text = `10^{${Number(exponent)}}`;
  return digits === '1'
    ? { text, precedence: PRECEDENCE.power }
    : { text: `${digits} \\cdot ${text}`, precedence: PRECEDENCE.product };
}

const SPECIAL_NAMES: Readonly<Record<string, string>> = { Infinity: '\\infty', eps: '\\varepsilon', l: '\\ell' };

const isSingleSymbol = (name: string): boolean => name.length === 1 || Object.hasOwn(GREEK, name);

/**
 * Typesets a name with its subscripts: beta1 is \beta_1, lambdaMin is \lambda_{\mathrm{min}}, and a word is upright.
 */
export function nameLatex(name: string, subscripts: readonly string[] = []): string {
  if (name.endsWith('*')) return `${nameLatex(name.slice(0, -1), subscripts)}^\\star`;
  const complete = (head: string, ...own: string[]): string =>
    head + subscript([...own, ...subscripts].filter(Boolean).join(','));
  const symbol = (base: string): string => ownValue(SPECIAL_NAMES, base) ?? (base.length === 1 ? base : `\\${base}`);
  if (Object.hasOwn(SPECIAL_NAMES, name)) return complete(symbol(name));
  const [, accented, accent] = /^([A-Za-z]+?)(bar|hat|tilde)$/.exec(name) ?? [];
  if (accented && isSingleSymbol(accented)) return complete(`\\${accent}{${symbol(accented)}}`);
  const [, base, suffixes, digits, primes] =
    /^([A-Za-z][a-z]*?|[A-Za-z]+?)((?:[A-Z][a-z]+)*)(\d*)('*)$/.exec(name) ?? [];
  if (base !== undefined && isSingleSymbol(base)) {
    const labels =
      suffixes
        .match(/[A-Z][a-z]+/g)
        ?.map((word) => ownValue(SPECIAL_NAMES, word) ?? `\\mathrm{${word.toLowerCase()}}`) ?? [];
    return complete(symbol(base) + primes, ...labels, digits);
  }
  const [, word, number] = /^(.*?)(\d*)$/.exec(name)!;
  return complete(`\\mathrm{${word.replaceAll('_', '\\_')}}`, number);
}

const STANDARD_NAMES: Readonly<Record<string, string | undefined>> = {
  muPL: '\\mu',
  Dinf: 'D_\\infty',
  tk: '\\lambda_k',
  ...Object.fromEntries(
    Object.entries(standardSymbols).map(([name, description]) => [name, symbolInfoOf(description).latex]),
  ),
};

/** Returns the usual LaTeX of a standard symbol whose name does not give it, such as \sigma^2 for sigma2. */
export const standardLatex = (name: string): string | undefined => ownValue(STANDARD_NAMES, name);

/** A control sequence, or any other character. */
const TOKENS = /\\[A-Za-z]+|\\.|./gs;

const OPENING = ['{', '(', '[', '\\{', '\\langle', '\\lfloor', '\\lceil'];
const CLOSING = ['}', ')', ']', '\\}', '\\rangle', '\\rfloor', '\\rceil'];

/** Returns the tokens of some LaTeX that are outside of all brackets and bars. */
function outerTokens(latex: string): string[] {
  const bars: string[] = [];
  let depth = 0;
  return (latex.match(TOKENS) ?? []).filter((token) => {
    if (token === '|' || token === '\\|') {
      if (bars.at(-1) === token) bars.pop();
      else bars.push(token);
      return false;
    }
    depth += Number(OPENING.includes(token)) - Number(CLOSING.includes(token));
    return depth === 0 && bars.length === 0;
  });
}

/** Wraps LaTeX that an author wrote by hand. Of `Q_k = ...` it keeps the left side. */
export function handWritten(latex: string, subscripts: readonly string[] = []): Fragment {
  const [text] = latex.split(',\\;')[0].split(' = ');
  const outer = outerTokens(text);
  if (subscripts.length > 0) return atom((outer.includes('_') ? `{${text}}` : text) + subscript(subscripts.join(',')));
  const operators = outer.filter((_, i) => outer[i - 1] !== '^' && outer[i - 1] !== '_');
  const has = (...tokens: string[]): boolean => operators.some((token) => tokens.includes(token));
  if (has('\\le', '\\ge', '<', '>', '\\to', '\\in', '\\ne')) return { text, precedence: PRECEDENCE.relation };
  if (has('+', '-')) return { text, precedence: PRECEDENCE.sum };
  const isOpen = has('\\sum', '\\prod') || (has('\\min', '\\max') && outer.includes('_'));
  if (isOpen || has('/', '\\frac', '\\tfrac', '\\cdot', '\\,')) return { text, precedence: PRECEDENCE.product, isOpen };
  return atom(text);
}

/** Replaces the iteration k in hand-written LaTeX, and returns undefined if it does not occur. */
export function atIteration(latex: string, iteration: string): string | undefined {
  const tokens: string[] = latex.match(/\\(?:mathrm|text|operatorname)\{[^{}]*\}|\\[A-Za-z]+|\\.|./gs) ?? [];
  if (!tokens.includes('k')) return undefined;
  const replacement = (i: number): string =>
    iteration.length > 1 && (tokens[i - 1] === '_' || tokens[i - 1] === '^') ? `{${iteration}}` : iteration;
  return tokens.map((token, i) => (token === 'k' ? replacement(i) : token)).join('');
}

const RELATIONS: Readonly<Record<string, string>> = {
  '<=': '\\le',
  '>=': '\\ge',
  '!=': '\\ne',
  '->': '\\to',
  '<=>': '\\iff',
};

export const relationSign = (sign: string): string => RELATIONS[sign] ?? sign;

export function relation(sign: string, a: Fragment, b: Fragment): Fragment {
  const [precedence, least] = sign === '<=>' ? [PRECEDENCE.or, PRECEDENCE.or] : [PRECEDENCE.relation, PRECEDENCE.mod];
  return { text: `${within(a, least)} ${relationSign(sign)} ${within(b, least)}`, precedence };
}

export const conjunction = (a: Fragment, b: Fragment): Fragment => ({
  text: `${within(a, PRECEDENCE.and)} \\text{ and } ${within(b, PRECEDENCE.relation)}`,
  precedence: PRECEDENCE.and,
});

/** Continues `a <= b` with `<= c`. */
export const chain = (first: Fragment, sign: string, last: Fragment): Fragment => ({
  text: `${first.text} ${relationSign(sign)} ${within(last, PRECEDENCE.mod)}`,
  precedence: PRECEDENCE.and,
});

export const disjunction = (a: Fragment, b: Fragment): Fragment => ({
  text: `${a.text} \\text{ or } ${within(b, PRECEDENCE.and)}`,
  precedence: PRECEDENCE.or,
});

export const complement = (a: Fragment): Fragment => ({
  text: `\\text{not } ${within(a, PRECEDENCE.atom)}`,
  precedence: PRECEDENCE.and,
});

/** @param isSmall - Whether the expression is in an exponent or a subscript. */
export function sum(a: Fragment, sign: '+' | '-', b: Fragment, isSmall: boolean): Fragment {
  const least = sign === '-' || b.precedence === PRECEDENCE.negation ? PRECEDENCE.product : PRECEDENCE.sum;
  return {
    text: `${within(a, PRECEDENCE.sum)}${isSmall ? sign : ` ${sign} `}${within(b, least)}`,
    precedence: PRECEDENCE.sum,
  };
}

export function negation(a: Fragment): Fragment {
  const { text, isOpen } = atLeast(a, PRECEDENCE.product);
  return { text: `-${text}`, precedence: PRECEDENCE.negation, isOpen };
}

const UPRIGHT = /\\mathrm\{\w{2,}\}|\\(log|exp|sin|cos|arccos|min|max|operatorname|sum|prod)(?![a-z])/;

/** Writes a product without a sign where that is readable: 4 k h, but 2 \cdot 3 and n\, \log(n). */
export function product(a: Fragment, b: Fragment, written?: string): Fragment {
  const left = closed(a, PRECEDENCE.negation);
  const { text: right, isOpen } = atLeast(b, PRECEDENCE.product);
  const sign = /^[\d.]/.test(right) ? ' \\cdot ' : UPRIGHT.test(left) || UPRIGHT.test(right) ? '\\, ' : ' ';
  return { text: left + (written ?? sign) + right, precedence: PRECEDENCE.product, isOpen };
}

export const entrywiseProduct = (a: Fragment, b: Fragment): Fragment => ({
  text: `${closed(a, PRECEDENCE.product)} \\odot ${closed(b, PRECEDENCE.product)}`,
  precedence: PRECEDENCE.negation,
  isOpen: true,
});

/** In an exponent or a subscript, a quotient has a slash. */
export const quotient = (a: Fragment, b: Fragment, isSmall: boolean): Fragment => ({
  text: isSmall ? `${closed(a, PRECEDENCE.product)}/${within(b, PRECEDENCE.power)}` : `\\frac{${a.text}}{${b.text}}`,
  precedence: PRECEDENCE.product,
  isOpen: isSmall,
});

export function raised(base: Fragment, exponent: string): Fragment {
  const text = within(base, PRECEDENCE.atom);
  const hasSuperscript = base.precedence === PRECEDENCE.atom && outerTokens(text).includes('^') && !text.endsWith(')');
  return { text: `${hasSuperscript ? bracketed(text) : text}^{${exponent}}`, precedence: PRECEDENCE.power };
}

/** @param label - The subscript of the norm, in LaTeX. */
export const norm = ({ text }: Fragment, label = ''): Fragment =>
  atom(fenced('\\|', text, '\\|') + (label && `_{${label}}`));

export const innerProduct = (a: Fragment, b: Fragment): Fragment =>
  atom(fenced('\\langle', `${a.text}, ${b.text}`, '\\rangle'));

export function cases(branches: readonly (readonly [value: Fragment, test: Fragment])[], last: Fragment): Fragment {
  const rows = branches.map(([value, test]) => `${value.text} & \\text{if } ${test.text}`);
  const text = `\\begin{cases} ${[...rows, `${last.text} & \\text{else}`].join(' \\\\ ')} \\end{cases}`;
  return { text, precedence: PRECEDENCE.mod };
}

export const matrix = (rows: readonly (readonly Fragment[])[]): Fragment =>
  atom(`\\begin{pmatrix} ${rows.map((row) => row.map(({ text }) => text).join(' & ')).join(' \\\\ ')} \\end{pmatrix}`);

/** @param range - The subscript of the operator, such as `j < k`. */
export function reduction(operator: string, range: string, body: Fragment, upper?: string): Fragment {
  if (operator === 'all') return { text: `\\forall ${range}: ${body.text}`, precedence: PRECEDENCE.or };
  const name = ['sum', 'prod', 'min', 'max'].includes(operator) ? `\\${operator}` : `\\operatorname*{${operator}}`;
  return {
    text: `${name}${subscript(range)}${upper ? `^{${upper}}` : ''} ${within(body, PRECEDENCE.negation)}`,
    precedence: PRECEDENCE.product,
    isOpen: true,
  };
}

const FUNCTION_NAMES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['exp', 'log', 'sin', 'cos', 'cosh', 'tanh', 'det'].map((name) => [name, `\\${name}`])),
  log2: '\\log_2',
  nu2: '\\nu_2',
  acos: '\\arccos',
};

/** Typesets a call of any function by its name. */
export function call(name: string, args: readonly Fragment[], subscripts: readonly string[] = []): Fragment {
  const head = nameLatex(name).startsWith('\\mathrm')
    ? `\\operatorname{${name}}${subscript(subscripts.join(','))}`
    : nameLatex(name, subscripts);
  return atom(head + bracketed(args.map(({ text }) => text).join(',\\, ')));
}

/** Typesets a call of a built-in function in its usual notation. */
export function builtInCall(name: string, args: readonly Fragment[]): Fragment {
  const [a, b] = args;
  const all = args.map(({ text }) => text).join(',\\, ');
  switch (name) {
    case 'sqrt':
      return atom(`\\sqrt{${all}}`);
    case 'abs':
      return atom(fenced('|', all, '|'));
    case 'square':
      return raised(a, '2');
    case 'transpose':
      return raised(a, '\\top');
    case 'floor':
    case 'ceil':
      return atom(fenced(`\\l${name}`, all, `\\r${name}`));
    case 'min':
    case 'max':
      return atom(`\\${name}${fenced('\\{', all, '\\}')}`);
    case 'mod':
      return { text: `${within(a, PRECEDENCE.atom)} \\bmod ${within(b, PRECEDENCE.atom)}`, precedence: PRECEDENCE.mod };
    case 'prox':
      return atom(`\\operatorname{prox}_{${a.text}}${bracketed(b.text)}`);
    default:
      return Object.hasOwn(FUNCTION_NAMES, name) ? atom(FUNCTION_NAMES[name] + bracketed(all)) : call(name, args);
  }
}

/** @param condition - The subscripts of a conditional expectation. */
export function statistic(name: 'E' | 'P' | 'Var', { text }: Fragment, condition: readonly string[] = []): Fragment {
  if (name === 'Var') return atom(`\\operatorname{Var}${fenced('[', text, ']')}`);
  return atom(`\\mathbb{${name}}${subscript(condition.join(','))}${fenced('[', text, ']')}`);
}

export const nabla = (order: 1 | 2, label: string | undefined, value: Fragment): Fragment =>
  atom(`\\nabla${order === 2 ? '^2' : ''}${label ? `_{${label}}` : ''} ${value.text}`);
