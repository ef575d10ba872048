import { GREEK } from '../../common/greek.js';

/** Numbers by the letters of bounds. */
export type LetterValues = Readonly<Record<string, number>>;

/** Names that letters of bounds go by, in theorems and on paper. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  ...{ L: ['L', 'l'], L0: ['L0'], L1: ['L1'], mu: ['mu', 'lambda'], kappa: ['kappa'], G: ['G', 'B'], M: ['M'] },
  ...{ D: ['D', 'R', 'diam', 'Dinf'], Delta: ['Delta', 'gap0'], k: ['k', 't', 'T', 'K', 'N'], n: ['n'], d: ['d'] },
  ...{ eta: ['eta', 'gamma', 'alpha'], h: ['h'], c: ['c'], beta: ['beta', 'beta1'], rho: ['rho'], delta: ['delta'] },
  ...{ sigma: ['sigma'], sigma2: ['sigma2'], eps: ['eps', 'epsilon', 'varepsilon'] },
};
const letters: ReadonlyMap<string, string> = new Map(
  Object.entries(NAMES).flatMap(([letter, names]) => names.map((name) => [name, letter] as const)),
);

/** The letter that a name stands for: D for R, k for T. */
export const letterNamed = (name: string): string | undefined => letters.get(name);

const FUNCTIONS: Readonly<Record<string, (x: number) => number>> = {
  ...{ sqrt: Math.sqrt, log: Math.log, ln: Math.log, exp: Math.exp },
};

const SIGNS: Readonly<Record<string, string>> = {
  ...{ '²': '^2', '³': '^3', '√': ' sqrt ', '·': '*', '×': '*', '−': '-', '‖': '||' },
  ...Object.fromEntries(Object.entries(GREEK).map(([name, letter]) => [letter, ` ${name} `])),
};
const SIGN = new RegExp(`[${Object.keys(SIGNS).join('')}]`, 'g');

const START = 'x_?[{(]?0[})]?';
const BEST = '(?:\\^|_)?[{(]?(?:\\*|star)[})]?';
/** LaTeX, and what has a letter here. */
const WRITTEN: readonly (readonly [pattern: RegExp, plain: string])[] = [
  [/\\(?:left|right|[,;! ])/g, ' '],
  [/\\[dt]?frac\s*\{([^{}]*)\}\s*\{([^{}]*)\}/g, '(($1)/($2))'],
  [/\\cdot|\\times/g, '*'],
  [/\\(?=[a-zA-Z|])/g, ''],
  [new RegExp(`\\|{1,2}\\s*${START}\\s*-\\s*x${BEST}\\s*\\|{1,2}`, 'g'), ' D '],
  [new RegExp(`f\\(${START}\\)\\s*-\\s*f(?:\\(x${BEST}\\)|${BEST})`, 'g'), ' Delta '],
  [/\{/g, '('],
  [/\}/g, ')'],
  [/\*\*/g, '^'],
];

/** A formula as a person types it, in plain signs: 'L‖x₀ - x*‖²' without its norm and its square sign. */
export function inPlainSigns(text: string): string {
  const signs = text.replace(SIGN, (sign) => SIGNS[sign]);
  return WRITTEN.reduce((all, [pattern, plain]) => all.replace(pattern, plain), signs);
}

const longestFirst = [...Object.keys(FUNCTIONS), ...letters.keys()].sort((a, b) => b.length - a.length);
const TOKEN = new RegExp(`\\s*(?:(\\d+(?:\\.\\d+)?)|(${longestFirst.join('|')})(?:_[a-z0-9])?|([-+*/^()]))`, 'y');

export interface TypedFormula {
  readonly value: (at: LetterValues) => number;
  /** Where it ends in the text. */
  readonly to: number;
}

/** The longest formula at a place of a text in plain signs, such as 'L D^2/(2k)'; missing where there is none. */
export function formulaAt(text: string, from: number): TypedFormula | undefined {
  const tokens: { readonly text: string; readonly to: number }[] = [];
  TOKEN.lastIndex = from;
  for (let match = TOKEN.exec(text); match; match = TOKEN.exec(text))
    tokens.push({ text: match[1] ?? match[2] ?? match[3], to: TOKEN.lastIndex });
  for (; tokens.length > 1; tokens.pop()) {
    const { to } = tokens.at(-1)!;
    // Words begin with letters too: 'L/the' ends before the t.
    if (/^[\p{L}\d]{2}/u.test(text.slice(to - 1, to + 1))) continue;
    const value = read(tokens.map((token) => token.text));
    if (value) return { value, to };
  }
  return undefined;
}

type Value = TypedFormula['value'];

const negative = (value: Value): Value => {
  return (at) => -value(at);
};

/** Products need no sign, and bind more than quotients: L/2k is L/(2k). Missing where it is no formula, or has no letter. */
function read(tokens: readonly string[]): Value | undefined {
  if (!tokens.some((token) => /^(?:[/^]|sqrt)$/.test(token)) || !tokens.some((token) => letters.has(token)))
    return undefined;
  let next = 0;
  const taken = (...signs: readonly string[]): string | undefined =>
    signs.includes(tokens[next]) ? tokens[next++] : undefined;

  const sum = (): Value => {
    let value = taken('-') ? negative(quotient()) : quotient();
    for (let sign = taken('+', '-'); sign; sign = taken('+', '-')) {
      const [a, b] = [value, sign === '-' ? negative(quotient()) : quotient()];
      value = (at) => a(at) + b(at);
    }
    return value;
  };
  const quotient = (): Value => {
    let value = product();
    for (let sign = taken('*', '/'); sign; sign = taken('*', '/')) {
      const [a, b, exponent] = [value, product(), sign === '*' ? 1 : -1];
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
    if (!taken('^')) return base;
    const exponent = taken('-') ? negative(power()) : power();
    return (at) => base(at) ** exponent(at);
  };
  const atom = (): Value => {
    const token = tokens[next++];
    const letter = letters.get(token);
    if (letter !== undefined) return (at) => at[letter];
    if (/^\d/.test(token)) return () => Number(token);
    if (token in FUNCTIONS) {
      const argument = atom();
      return (at) => FUNCTIONS[token](argument(at));
    }
    const inner = token === '(' ? sum() : undefined;
    if (!inner || !taken(')')) throw new SyntaxError(tokens.join(' '));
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
