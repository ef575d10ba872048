/** Parses the right side of `~`. */

import { bareName, type DistributionNode, type Node } from './ast.ts';
import type { ExpressionParser } from './parser.ts';
import { parseArguments, parseInterval, parseSizes, rangeEnd } from './sets.ts';
import { fail } from './source.ts';

/** Names of the uniform distribution on a set. */
const UNIFORM = ['uniform', 'Uniform', 'Unif', 'unif', 'U', 'Ucal'];

type Support =
  | { readonly kind: 'integers'; readonly first: Node; readonly last: Node }
  | { readonly kind: 'named'; readonly name: string; readonly args: readonly Node[] };

/** Parses `1..n`, `{-1, 1}`, `normal(0, s^2)` or `U[0, 1]`, with the sizes of `normal^(n x d)`. */
export function parseDistribution(parser: ExpressionParser): DistributionNode {
  const { tokens } = parser;
  const from = tokens.start;
  const isBracketed = (offset: number): boolean => ['(', '{', '['].some((open) => tokens.is(open, offset));
  const isUniform = isBracketed(1) && UNIFORM.some((name) => tokens.take(name));
  const isPlain = !isBracketed(0);
  const support = isUniform || !isPlain || startsRange(parser) ? uniformOn(parser) : named(parser);
  // The interval of `i ~ [1, n]` may consist of integers.
  if (!isUniform && !isPlain && support.kind === 'named' && support.name === 'uniform') reject(parser);
  // 1..n^d means a vector of d integers from 1..n, and not one integer up to n^d. Ranges of parameters are read in the
  // same way.
  if (isPlain && support.kind === 'integers' && support.last.kind === 'power' && bareName(support.last.exponent))
    return { ...support, last: support.last.base, sizes: [support.last.exponent], span: tokens.spanFrom(from) };
  return { ...support, sizes: parseSizes(parser), span: tokens.spanFrom(from) };
}

const startsRange = (parser: ExpressionParser): boolean =>
  parser.tokens.lookAhead(() => rangeEnd(parser, parser.sum())) !== undefined;

function named(parser: ExpressionParser): Support {
  const { tokens } = parser;
  if (tokens.peek()?.is !== 'word') reject(parser);
  const { text } = tokens.next();
  return { kind: 'named', name: text, args: tokens.take('(') ? parseArguments(parser, ')') : [] };
}

/** Parses a range, a finite set or an interval, possibly in parentheses. */
function uniformOn(parser: ExpressionParser): Support {
  const { tokens } = parser;
  if (tokens.take('{'))
    return startsRange(parser)
      ? tokens.enclosed('}', () => uniformOn(parser))
      : { kind: 'named', name: 'values', args: parseArguments(parser, '}') };
  const isRangeInParentheses = tokens.lookAhead(
    () => tokens.take('(') && (tokens.is('{') || tokens.is('[') || startsRange(parser)),
  );
  if (isRangeInParentheses && tokens.take('(')) return tokens.enclosed(')', () => uniformOn(parser));
  if (tokens.is('(') || tokens.is('[')) {
    const set = parseInterval(parser);
    if (set.kind === 'interval') return { kind: 'named', name: 'uniform', args: [set.lower.value, set.upper.value] };
    return set.kind === 'integers' && set.last ? { ...set, last: set.last } : reject(parser);
  }
  const first = parser.sum();
  return { kind: 'integers', first, last: rangeEnd(parser, first)?.last ?? reject(parser) };
}

const reject = ({ tokens }: ExpressionParser): never =>
  fail(
    tokens.spanFrom(tokens.start),
    'expected a range or the name of a distribution',
    'Write i ~ 1..n, s ~ {-1, 1}, u ~ uniform(0, 1) or u ~ normal(0, 1).',
  );
