/** Parses the lines of an update rule, and the distributions that variables are drawn from. */

import { bareName, type DistributionNode, type Node, type StatementNode } from './ast.js';
import { ExpressionParser } from './parser.js';
import { fail, type Source } from './source.js';
import { TokenStream } from './tokenStream.js';

/**
 * Parses statements that are separated by commas, semicolons or line breaks.
 *
 * @throws {@link FormulaError} with the position of a syntax error.
 * @example
 * parseStatements({ text: 'i ~ 1..n; x+ = x - eta*∇f_i(x)', where: 'method' });
 */
export function parseStatements(source: Source): StatementNode[] {
  const parser = new ExpressionParser(new TokenStream(source, true));
  const statements = statementList(parser, [',', ';']);
  parser.tokens.finish();
  return statements;
}

/** Parses a text such as `~ normal^(n x d)`. Returns undefined if the text does not start with `~`. */
export function parseDistribution(source: Source): DistributionNode | undefined {
  const parser = new ExpressionParser(new TokenStream(source));
  if (!parser.tokens.take('~')) return undefined;
  const result = distribution(parser);
  parser.tokens.finish();
  return result;
}

function statementList(parser: ExpressionParser, separators: readonly string[]): StatementNode[] {
  const { tokens } = parser;
  const statements: StatementNode[] = [];
  const takeSeparator = (): boolean => separators.some((separator) => tokens.take(separator));
  do {
    while (takeSeparator());
    if (tokens.peek()) statements.push(tokens.nested(() => statement(parser)));
  } while (takeSeparator());
  return statements;
}

function statement(parser: ExpressionParser): StatementNode {
  const { tokens } = parser;
  const from = tokens.start;
  if (tokens.peek(1)?.is === 'word' && tokens.take('any')) return choice(parser, from);
  const left = parser.condition();
  if (tokens.take('times')) {
    tokens.expect(':', 'and the lines to repeat, as in "m times: y = y - eta*∇f(y)"');
    return { kind: 'repeat', count: left, body: statementList(parser, [',']), span: tokens.spanFrom(from) };
  }
  if (tokens.take('~'))
    return { kind: 'draw', target: left, distribution: distribution(parser), span: tokens.spanFrom(from) };
  if (left.kind !== 'binary' || left.operator !== '=' || !isTarget(left.left))
    return { kind: 'suppose', condition: left, span: left.span };
  const last = rangeEnd(parser);
  if (last) return { kind: 'range', target: left.left, first: left.right, last, span: tokens.spanFrom(from) };
  return { kind: 'assign', target: left.left, value: left.right, span: left.span };
}

/** Tests whether a node has the form of `x_{k+1}`, `x^{k+1}` or `x'`. */
const isTarget = (node: Node): boolean =>
  (node.kind === 'power' ? node.base : node.kind === 'prime' ? node.operand : node).kind === 'name';

function choice(parser: ExpressionParser, from: number): StatementNode {
  const { tokens } = parser;
  const targets = [parser.power()];
  while (tokens.take(',')) targets.push(parser.power());
  if (!tokens.peek() || tokens.is(';')) return { kind: 'choose', targets, span: tokens.spanFrom(from) };
  tokens.expect(':', 'and a condition, as in "any d: |d - ∇f(x)| <= eps"');
  return { kind: 'choose', targets, condition: parser.condition(), span: tokens.spanFrom(from) };
}

/** Parses the rest of `1..n` or `1, ..., n`. */
function rangeEnd(parser: ExpressionParser, parse = (): Node => parser.sum()): Node | undefined {
  const { tokens } = parser;
  if (!tokens.take('..') && !tokens.take(',', '..')) return undefined;
  tokens.take(',');
  return parse();
}

function distribution(parser: ExpressionParser): DistributionNode {
  const { tokens } = parser;
  const from = tokens.start;
  if (
    tokens.peek()?.is === 'word' &&
    (!tokens.peek(1) || ['^', ',', ';'].some((next) => tokens.is(next, 1))) &&
    !tokens.is('..', 2)
  ) {
    const { text } = tokens.next();
    return { kind: 'named', name: text, sizes: sizes(parser), span: tokens.spanFrom(from) };
  }
  const range = (): Pick<Extract<DistributionNode, { kind: 'integers' }>, 'first' | 'last'> => {
    const first = parser.sum();
    const last = rangeEnd(parser);
    const hint = 'Write i ~ 1..n, or u ~ normal and then sigma*u.';
    return last ? { first, last } : fail(first.span, 'expected a range or the name of a distribution', hint);
  };
  const close = tokens.take('{') ? '}' : tokens.take('(') ? ')' : undefined;
  const ends = close ? tokens.enclosed(close, range) : range();
  // 1..n^d has d entries, like the range of a parameter.
  if (!close && ends.last.kind === 'power' && bareName(ends.last.exponent))
    return {
      kind: 'integers',
      ...ends,
      last: ends.last.base,
      sizes: [ends.last.exponent],
      span: tokens.spanFrom(from),
    };
  return { kind: 'integers', ...ends, sizes: sizes(parser), span: tokens.spanFrom(from) };
}

/** Parses `^d` or `^(n x d)`. */
function sizes(parser: ExpressionParser): Node[] {
  const { tokens } = parser;
  if (!tokens.take('^')) return [];
  const close = tokens.take('(') ? ')' : tokens.take('{') ? '}' : undefined;
  if (!close) return [parser.single('a size')];
  return tokens.enclosed(close, () => {
    const all = [parser.single('a size')];
    while (tokens.take('x') || tokens.take('*')) all.push(parser.single('a size'));
    return all;
  });
}
