/** Looks at the tokens of a formula that the parser may have refused. */

import { FormulaError } from '../../../common/errors.ts';
import type { Token } from '../../../language/syntax/lexer.ts';
import type { Source } from '../../../language/syntax/source.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';

export function tokensOrNone(source: Source): readonly Token[] {
  try {
    return tokenize(source, true);
  } catch (error) {
    if (error instanceof FormulaError) return [];
    throw error;
  }
}

/** Returns the position of the bracket that closes the one at a position, or -1. */
export function closingOf(tokens: readonly Token[], opening: number): number {
  let depth = 0;
  for (let i = opening; i < tokens.length; i++) {
    depth += Number(['(', '[', '{'].includes(tokens[i].text)) - Number([')', ']', '}'].includes(tokens[i].text));
    if (depth === 0) return i;
  }
  return -1;
}
