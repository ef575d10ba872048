/** Labels the horizontal axis of a theorem's figure. */

import { unicodeSymbol } from '../../common/greek.ts';
import { standardSymbol } from '../../language/ir/symbolTable.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';

/** The number of characters that fit below a figure on a phone. */
const MAX_LENGTH = 46;

/** Cuts the description of a symbol at its first subordinate clause, and to the length of an axis. */
export function shortDescription(description: string | undefined): string | undefined {
  const [first] = description?.split(/[;:]|, (?:if|where|with|in|but|of|at|here|which) /) ?? [];
  if (!first) return undefined;
  return first.length <= MAX_LENGTH ? first : `${first.slice(0, first.lastIndexOf(' ', MAX_LENGTH - 2))} …`;
}

/** Describes the index of a claim, as in 'steps k' or 'number of layers k'. */
export function axisName(index: string, { symbolInfo }: Theorem): string {
  const own = Object.hasOwn(symbolInfo, index) ? shortDescription(symbolInfo[index].description) : undefined;
  if (index === 'k') return `${own && !own.includes('steps') ? own : 'steps'} k`;
  const description = own ?? shortDescription(standardSymbol(index, symbolInfo)?.description);
  return description ? `${description} ${unicodeSymbol(index)}` : 'the comparisons, one after another';
}
