/**
 * Finds and evaluates formulas within a search query. It is more lenient than the parser of theorems, since a query is
 * informal.
 */

import { GREEK } from '../../common/greek.ts';

/** Values of the symbols of a bound. */
export type SymbolValues = Readonly<Record<string, number>>;

/** For each symbol, the names that theorems and papers use for it. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  L: ['L', 'l'],
  L0: ['L0'],
  L1: ['L1'],
  mu: ['mu', 'lambda'],
  kappa: ['kappa'],
  G: ['G', 'B'],
  M: ['M'],
  D: ['D', 'R', 'diam', 'Dinf'],
  Delta: ['Delta', 'gap0'],
  k: ['k', 't', 'T', 'K', 'N'],
  n: ['n'],
  d: ['d'],
  eta: ['eta', 'gamma', 'alpha'],
  h: ['h'],
  c: ['c'],
  beta: ['beta', 'beta1'],
  rho: ['rho'],
  delta: ['delta'],
  sigma: ['sigma'],
  sigma2: ['sigma2'],
  eps: ['eps', 'epsilon', 'varepsilon'],
};
const canonicalSymbols: ReadonlyMap<string, string> = new Map(
  Object.entries(ALIASES).flatMap(([symbol, names]) => names.map((name) => [name, symbol] as const)),
);

/** Returns the standard symbol for a name, such as D for R and k for T. */
export const canonicalSymbol = (name: string): string | undefined => canonicalSymbols.get(name);

const FUNCTIONS: Readonly<Record<string, (x: number) => number>> = {
  sqrt: Math.sqrt,
  log: Math.log,
  ln: Math.log,
  exp: Math.exp,
};

const UNICODE_REPLACEMENTS: Readonly<Record<string, string>> = {
  '²': '^2',
  '³': '^3',
  '√': ' sqrt ',
  '·': '*',
  '×': '*',
  '−': '-',
  '‖': '||',
  ...Object.fromEntries(Object.entries(GREEK).map(([name, symbol]) => [symbol, ` ${name} `])),
};
const UNICODE_CHARACTER = new RegExp(`[${Object.keys(UNICODE_REPLACEMENTS).join('')}]`, 'g');

const INITIAL_POINT = 'x_?[{(]?0[})]?';
const STAR = '(?:\\^|_)?[{(]?(?:\\*|star)[})]?';
/** Removes LaTeX commands, and replaces |x_0 - x*| by D and f(x_0) - f* by Delta. */
const REWRITES: readonly (readonly [pattern: RegExp, plain: string])[] = [
  [/\\(?:left|right|[,;! ])/g, ' '],
  [/\\[dt]?frac\s*\{([^{}]*)\}\s*\{([^{}]*)\}/g, '(($1)/($2))'],
  [/\\cdot|\\times/g, '*'],
  [/\\(?=[a-zA-Z|])/g, ''],
  [new RegExp(`\\|{1,2}\\s*${INITIAL_POINT}\\s*-\\s*x${STAR}\\s*\\|{1,2}`, 'g'), ' D '],
  [new RegExp(`f\\(${INITIAL_POINT}\\)\\s*-\\s*f(?:\\(x${STAR}\\)|${STAR})`, 'g'), ' Delta '],
  [/\{/g, '('],
  [/\}/g, ')'],
  [/\*\*/g, '^'],
];

/** Converts a formula in Unicode or LaTeX to ASCII: 'L‖x_0 - x*‖²' becomes 'L D ^2'. */
export function toAscii(text: string): string {
  const ascii = text.replace(UNICODE_CHARACTER, (operator) => UNICODE_REPLACEMENTS[operator]);
  return REWRITES.reduce((all, [pattern, plain]) => all.replace(pattern, plain), ascii);
}

const longestFirst = [...Object.keys(FUNCTIONS), ...canonicalSymbols.keys()].sort((a, b) => b.length - a.length);
const TOKEN = new RegExp(`\\s*(?:(\\d+(?:\\.\\d+)?)|(${longestFirst.join('|')})(?:_[a-z0-9])?|([-+*/^()]))`, 'y');

export interface TypedFormula {
  readonly value: (at: SymbolValues) => number;
  /** Where it ends in the text. */
  readonly to: number;
}

/** Parses the longest formula that starts at the index `from` of an ASCII text, such as 'L D^2/(2k)'. */
export function formulaAt(text: string, from: number): TypedFormula | undefined {
  const tokens: { readonly text: string; readonly to: number }[] = [];
  TOKEN.lastIndex = from;
  for (let match = TOKEN.exec(text); match; match = TOKEN.exec(text))
    tokens.push({ text: match[1] ?? match[2] ?? match[3], to: TOKEN.lastIndex });
  for (; tokens.length > 1; tokens.pop()) {
    const { to } = tokens.at(-1)!;
    // A formula must not end within a word, as 'L/t' would in 'L/the'.
    if (/^[\p{L}\d]{2}/u.test(text.slice(to - 1, to + 1))) continue;
    const value = parseTokens(tokens.map((token) => token.text));
    if (value) return { value, to };
  }
  return undefined;
}

type Value = TypedFormula['value'];

const negative = (value: Value): Value => {
  return (at) => -value(at);
};

/**
 * Parses by recursive descent. An implicit product binds more tightly than a quotient, so L/2k is L/(2k). Returns
 * undefined unless the tokens are a formula with a symbol and a quotient, power or root.
 */
function parseTokens(tokens: readonly string[]): Value | undefined {
  if (!tokens.some((token) => /^(?:[/^]|sqrt)$/.test(token)) || !tokens.some((token) => canonicalSymbols.has(token)))
    return undefined;
  let next = 0;
  const accept = (...operators: readonly string[]): string | undefined =>
    operators.includes(tokens[next]) ? tokens[next++] : undefined;

  const sum = (): Value => {
    let value = accept('-') ? negative(quotient()) : quotient();
    for (let operator = accept('+', '-'); operator; operator = accept('+', '-')) {
      const a = value;
      const b = operator === '-' ? negative(quotient()) : quotient();
      value = (at) => a(at) + b(at);
    }
    return value;
  };
  const quotient = (): Value => {
    let value = product();
    for (let operator = accept('*', '/'); operator; operator = accept('*', '/')) {
      const a = value;
      const b = product();
      const exponent = operator === '*' ? 1 : -1;
      value = (at) => a(at) * b(at) ** exponent;
    }
    return value;
  };
  const product = (): Value => {
    const factors = [power()];
    while (next < tokens.length && !/^[-+*/^)]$/.test(tokens[next])) factors.push(power());
    return (at) => factors.reduce((all, factor) => all * factor(at), 1);
  };
  const power = (): Value => {
    const base = atom();
    if (!accept('^')) return base;
    const exponent = accept('-') ? negative(power()) : power();
    return (at) => base(at) ** exponent(at);
  };
  const atom = (): Value => {
    const token = tokens[next++];
    const symbol = canonicalSymbols.get(token);
    if (symbol !== undefined) return (at) => at[symbol];
    if (/^\d/.test(token)) return () => Number(token);
    if (token in FUNCTIONS) {
      const argument = atom();
      return (at) => FUNCTIONS[token](argument(at));
    }
    const inner = token === '(' ? sum() : undefined;
    if (!inner || !accept(')')) throw new SyntaxError(tokens.join(' '));
    return inner;
  };

  try {
    const value = sum();
    return next === tokens.length ? value : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
