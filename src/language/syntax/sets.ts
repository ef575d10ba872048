/**
 * Parses the sets of `eta ∈ (0, 1/L]`, `t ∈ [T]`, `i ∈ {1, ..., n}` and `x ∈ ℝ^d`.
 *
 * `tokens.is(text, n)` looks n tokens ahead, and `tokens.take(text)` consumes the next token if it matches. A script is
 * a subscript or a superscript.
 */

import { append } from '../../common/arrays.ts';
import { ownValue } from '../../common/records.ts';
import { bareName, type Node, type NodeOf, nameNode, type SetNode } from './ast.ts';
import { fail, type Span } from './source.ts';
import type { TokenStream } from './tokenStream.ts';

/** The part of the expression parser that sets need. */
interface ExpressionParser {
  readonly tokens: TokenStream;
  sum(): Node;
  single(role: string): Node;
}

const SETS_OF_LISTS = ['subset', 'permutation'];

/** Returns undefined if what follows is an expression, as in `g ∈ ∂f(x)` and `x ∈ argmin_u f(u)`. */
export function parseSet(parser: ExpressionParser): SetNode | undefined {
  const { tokens } = parser;
  if (tokens.is('(') || tokens.is('[') || tokens.is(']')) return withDimension(parser, parseInterval(parser));
  if (tokens.take('{')) return tokens.enclosed('}', () => parseIntegers(parser));
  if (tokens.peek()?.is === 'number') return parseIntegers(parser);
  if (tokens.take('dom')) {
    parser.sum();
    return { kind: 'named', name: 'dom', sizes: [] };
  }
  const listSet = tokens.is('(', 1) && SETS_OF_LISTS.find((name) => tokens.take(name, '('));
  if (listSet) return { kind: 'named', name: listSet, sizes: [], args: parseArguments(parser, ')') };
  const isName = tokens.peek()?.is === 'word' && tokens.peek()!.upright !== 'function' && !tokens.is('(', 1);
  if (!isName || ['argmin', 'argmax'].includes(tokens.peek()!.text)) return undefined;
  const token = tokens.next();
  const name = token.text + (tokens.take("'") ? 'prime' : '');
  if (['Reals', 'Naturals', 'Integers'].includes(name)) return parseNumberSet(parser, name, tokens.spanOf(token));
  if (tokens.is('_') || (tokens.is('^') && tokens.is('{', 1) && tokens.is(',', 3)))
    return parseFunctionClass(parser, name);
  return { kind: 'named', name, sizes: parseSizes(parser) };
}

/** The meaning of the scripts that restrict a set of numbers. Authors differ on whether ℝ_+ and ℤ_+ have 0. */
const SIGN_SCRIPTS = {
  '>=0': 'from 0',
  '0': 'from 0',
  '>0': 'positive',
  '++': 'positive',
  '*': 'positive',
  '+': 'plus',
} as const;

/** Consumes a script such as `_+` or `_{>0}`. Any other script, such as the size in `ℝ^d`, stays in the stream. */
function takeSignScript(tokens: TokenStream): (typeof SIGN_SCRIPTS)[keyof typeof SIGN_SCRIPTS] | undefined {
  if (!tokens.is('_') && !tokens.is('^')) return undefined;
  const { text, length } = peekScript(tokens);
  const sign = ownValue(SIGN_SCRIPTS, text);
  if (sign) for (let i = 0; i < length; i++) tokens.next();
  return sign;
}

/** Returns the text of the next script without its braces, and its number of tokens with the `_` or `^`. */
function peekScript(tokens: TokenStream): { readonly text: string; readonly length: number } {
  if (!tokens.is('{', 1)) return { text: tokens.peek(1)?.text ?? '', length: 2 };
  let text = '';
  let offset = 2;
  for (; tokens.peek(offset) && !tokens.is('}', offset); offset++) text += tokens.peek(offset)!.text;
  return tokens.is('}', offset) ? { text, length: offset + 1 } : { text: '', length: 0 };
}

/** Parses what follows the letter of `ℝ^d`, `ℝ_+`, `ℝ_{>0}`, `ℕ_0` or `ℤ_+`. */
function parseNumberSet(parser: ExpressionParser, name: string, span: Span): SetNode {
  const { tokens } = parser;
  const leadingSign = takeSignScript(tokens);
  const sizes = parseSizes(parser);
  const sign = leadingSign ?? takeSignScript(tokens);
  const zero: Node = { kind: 'number', digits: '0', subscripts: [], span };
  if (name !== 'Reals') {
    if (sizes.length > 0) fail(span, 'a vector of integers is not supported', 'Write ℝ^d or an interval.');
    if (name === 'Integers' && !sign)
      fail(span, 'negative integers are not supported', 'Write ℕ, or ℕ_0 to include 0.');
    return sign
      ? { kind: 'integers', first: { ...zero, digits: sign === 'from 0' ? '0' : '1' } }
      : { kind: 'named', name, sizes };
  }
  if (sign !== 'positive') return { kind: 'named', name: sign ? 'NonNegativeReals' : name, sizes };
  if (sizes.length > 0) return { kind: 'named', name: 'PositiveReals', sizes };
  return {
    kind: 'interval',
    lower: { value: zero, isStrict: true },
    upper: { value: nameNode('Infinity', span), isStrict: true },
  };
}

/** Parses the scripts and the domain of `F_{mu,L}^{1,1}(ℝ^n)`, or of another set such as the mini-batch `B_t`. */
function parseFunctionClass(parser: ExpressionParser, name: string): SetNode {
  const { tokens } = parser;
  const subscripts: Node[] = [];
  const superscripts: Node[] = [];
  while (true) {
    if (tokens.take('_')) append(subscripts, parseScript(parser));
    else if (tokens.take('^')) append(superscripts, parseScript(parser));
    else break;
  }
  if (tokens.is('Reals', 1) && tokens.take('(')) tokens.enclosed(')', () => parseSet(parser));
  return { kind: 'named', name, sizes: superscripts, subscripts };
}

/** Parses what follows `_` or `^`: one symbol, or a list in braces. */
function parseScript(parser: ExpressionParser): Node[] {
  const { tokens } = parser;
  if (!tokens.take('{')) return [parser.single('a symbol')];
  return tokens.enclosed('}', () => {
    const entries = [parser.sum()];
    while (tokens.take(',')) entries.push(parser.sum());
    return entries;
  });
}

/** Parses the power of `(0, ∞)^d`, if there is one. */
function withDimension(parser: ExpressionParser, set: SetNode): SetNode {
  if (set.kind !== 'interval' || !parser.tokens.is('^')) return set;
  const { value: first, isStrict } = set.lower;
  if (first.kind !== 'number' || Number(first.digits) !== 0 || bareName(set.upper.value) !== 'Infinity')
    fail(
      first.span,
      'only (0, ∞) and [0, ∞) can have a dimension here',
      'Write a ∈ ℝ^d, and limit its entries, as in 0 <= a_i <= 1.',
    );
  return { kind: 'named', name: isStrict ? 'PositiveReals' : 'NonNegativeReals', sizes: parseSizes(parser) };
}

/** Parses `(a, b]` or `[n]`, without a power. */
export function parseInterval(parser: ExpressionParser): SetNode {
  const { tokens } = parser;
  const opening = tokens.next();
  const first = parser.sum();
  if (opening.text === '[' && tokens.take(']'))
    return { kind: 'integers', first: { kind: 'number', digits: '1', subscripts: [], span: first.span }, last: first };
  tokens.expect(',', 'between the ends of an interval');
  tokens.take('+');
  const last = tokens.inInterval(() => parser.sum());
  const closing = [']', ')', '['].find((sign) => tokens.take(sign)) ?? tokens.unexpected('the end of the interval');
  return {
    kind: 'interval',
    lower: { value: first, isStrict: opening.text !== '[' },
    upper: { value: last, isStrict: closing !== ']' },
  };
}

/** Parses `1..n`, `1, ..., n` or `0, 1, 2, ...`. */
function parseIntegers(parser: ExpressionParser): Extract<SetNode, { kind: 'integers' }> {
  const first = parser.sum();
  const hint = 'Write 1..n or {1, ..., n}. Other finite sets are not supported here.';
  return { kind: 'integers', first, ...(rangeEnd(parser, first) ?? fail(first.span, 'expected a range', hint)) };
}

/**
 * Parses what follows the first member of a range. Returns undefined if no range follows, and no `last` if it is
 * endless.
 */
export function rangeEnd(parser: ExpressionParser, first: Node): { last?: Node } | undefined {
  const { tokens } = parser;
  let lookahead = 0;
  while (tokens.is(',', lookahead) && tokens.peek(lookahead + 1)?.is === 'number') lookahead += 2;
  if (tokens.is(',', lookahead)) lookahead++;
  if (!tokens.is('..', lookahead)) return undefined;
  for (let count = 1; !tokens.take('..') && !tokens.take(',', '..'); count++) {
    tokens.take(',');
    const next = tokens.next();
    if (first.kind !== 'number' || Number(next.text) !== Number(first.digits) + count)
      fail(tokens.spanOf(next), 'a range can only have consecutive integers');
  }
  tokens.take(',');
  return tokens.startsOperand() ? { last: parser.sum() } : {};
}

/** Parses a list of formulas, each of which may have a + before it, and its closing bracket. */
export function parseArguments(parser: ExpressionParser, close: string): Node[] {
  const { tokens } = parser;
  return tokens.enclosed(close, () => {
    const args: Node[] = [];
    do {
      tokens.take('+');
      args.push(parser.sum());
    } while (tokens.take(','));
    return args;
  });
}

/** Parses `^d` or `^(n x d)`. */
export function parseSizes(parser: ExpressionParser): Node[] {
  const { tokens } = parser;
  if (!tokens.take('^')) return [];
  let close: string;
  if (tokens.take('(')) close = ')';
  else if (tokens.take('{')) close = '}';
  else return [parser.single('a size')];
  return tokens.enclosed(close, () => {
    const sizes: Node[] = [];
    do {
      const operand = parser.single('a size');
      sizes.push(tokens.take("'") ? { kind: 'prime', operand, span: tokens.spanFrom(operand.span.from) } : operand);
    } while (tokens.take('x') || tokens.take('*'));
    return sizes;
  });
}

/** Rejects a condition such as `x_0 ∈ X*` or `u ∈ ℝ_+^d`. Only the space and the feasible set go without saying. */
export function expectWholeSet({ element, set, span }: Omit<NodeOf<'member'>, 'kind'>): void {
  if (set.kind !== 'named' || (element.kind === 'name' && element.mark === '*')) return;
  const isProperSubset =
    set.subscripts ||
    (['NonNegativeReals', 'PositiveReals'].includes(set.name) && set.sizes.length > 0) ||
    set.sizes.some((size) => bareName(size) === '*');
  if (isProperSubset)
    fail(
      span,
      'a point can only be assumed to lie in the space or in the feasible set',
      'Write ℝ^d, or X for the feasible set.',
    );
}
