/**
 * Reads the prime of `|∇f(W) - ∇f(W')| <= L*|W - W'|` as part of a name. No function is evaluated at a transposed
 * point, so a primed letter that is the whole argument of one is a second point.
 */

import type { Token } from '../../../language/syntax/lexer.ts';
import type { Source } from '../../../language/syntax/source.ts';
import { PRIMED, tokenize } from '../../../language/syntax/tokenStream.ts';

const OBJECTIVES = ['f', 'F', 'l'];

const isPrimed = (tokens: readonly Token[], i: number): boolean =>
  tokens[i].is === 'word' && tokens[i + 1]?.text === "'" && !tokens[i + 2]?.text.startsWith("'");

/** Returns the W of `∇f(W')` and of `f_i(W'; ξ)`. */
function primedArguments(source: Source): string[] {
  const tokens = tokenize(source);
  return tokens.flatMap(({ text }, i) => {
    const isArgument =
      isPrimed(tokens, i) && tokens[i - 1]?.text === '(' && [')', ';', ','].includes(tokens[i + 2]?.text);
    const head = tokens[i - 3]?.text === '_' ? i - 4 : i - 2;
    return isArgument && (tokens[head - 1]?.text === '∇' || OBJECTIVES.includes(tokens[head]?.text)) ? text : [];
  });
}

/** @param evidence - The formulas in which a primed point is an argument. */
export function withPrimedPoints(source: Source, evidence: readonly Source[] = [source]): Source {
  const letters = evidence.flatMap(primedArguments);
  if (letters.length === 0) return source;
  const tokens = tokenize(source);
  const points = tokens.filter(({ text }, i) => letters.includes(text) && isPrimed(tokens, i));
  const names = points.map(({ from, text }) => [from, text + PRIMED] as const);
  return { ...source, symbols: new Map([...(source.symbols ?? []), ...names]) };
}
