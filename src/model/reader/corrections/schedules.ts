/**
 * Corrects a list of step sizes, which would be a vector, to a sequence. With `h = [2.9, 1.5]`:
 *
 *     h_k                    h_k = 2.9 if k = 0 else 1.5
 *     h[mod(k, 2) + 1]       h_k = 2.9 if mod(k, 2) + 1 = 1 else 1.5
 */

import type { Suggestion } from '../../../common/edits.ts';
import { replacing, type Source, wholeSpan } from '../../../language/syntax/source.ts';
import { closingOf, tokensOrNone } from './tokens.ts';

const LIST = /^\s*(\S+)\s*=\s*[[(]\s*([\d./]+(?:\s*,\s*[\d./]+)+)\s*[\])]\s*$/;

/** @param refused - The text of the error. */
export function asSchedule(entry: Source, method: readonly Source[], refused = ''): Suggestion | undefined {
  const [, letter, list] = LIST.exec(entry.text) ?? [];
  const name = letter && tokensOrNone(entry)[0]?.text;
  if (!name || !refused.includes(name)) return undefined;
  const terms = list.split(',').map((term) => term.trim());
  const definition = (counter: string, index: string, first: number): string => {
    const cases = terms.slice(0, -1).map((term, j) => `${term} if ${index} = ${first + j} else `);
    return `${name}_${counter} = ${cases.join('')}${terms.at(-1)}`;
  };
  for (const line of method) {
    const tokens = tokensOrNone(line);
    const at = tokens.findIndex(({ text }, i) => text === name && ['_', '['].includes(tokens[i + 1]?.text));
    const isCounter = ({ is, text }: (typeof tokens)[number]): boolean => is === 'word' && text.length === 1;
    const counter = at < 0 ? undefined : tokens.slice(at + 2).find(isCounter)?.text;
    if (!counter) continue;
    if (tokens[at + 1].text === '_') {
      const meaning = `if the list starts at ${counter} = 0, and its last term repeats`;
      return replacing(wholeSpan(entry), definition(counter, counter, 0), meaning);
    }
    const closing = tokens[closingOf(tokens, at + 1)];
    if (!closing) continue;
    const index = line.text.slice(tokens[at + 1].to, closing.from);
    const use = replacing({ source: line, from: tokens[at].to, to: closing.to }, `_${counter}`);
    return { edits: [...use.edits, ...replacing(wholeSpan(entry), definition(counter, index, 1)).edits] };
  }
  return undefined;
}
