/**
 * Corrects a supremum over points, which no formula can compute, to the assumption that bounds it:
 *
 *     R = max_{x,y ∈ X} |x - y|                |x - y| <= R, ∀ x,y ∈ X
 *     sup_x |∇f(x)| <= G                       |∇f(x)| <= G, ∀ x
 *     R = max_{f(x) <= f(x_0)} |x - x*|        sublevel-radius(R)
 */

import type { Suggestion } from '../../../common/edits.ts';
import type { Token } from '../../../language/syntax/lexer.ts';
import { adding, replacing, type Source, wholeSpan } from '../../../language/syntax/source.ts';
import { closingOf, tokensOrNone } from './tokens.ts';

/** Matches the tokens of a formula without braces and spaces. */
const SUBLEVEL_SET = /^(?:\w:)?f\(\w\)<=f\(\w[_^]?\(?0\)?\)$/;
const DISTANCE = /^[|‖]\w-\w\^?[*⋆][|‖](?:_2)?$/;

const compact = (tokens: readonly Token[]): string =>
  tokens
    .map(({ text }) => text)
    .join('')
    .replace(/[{}]/g, '');

export function withoutSupremum(source: Source): Suggestion | undefined {
  const tokens = tokensOrNone(source);
  const at = tokens.findIndex(({ text }, i) => ['max', 'sup'].includes(text) && tokens[i + 1]?.text === '_');
  const isDefinition = tokens[at - 1]?.text === '=';
  const isBraced = tokens[at + 2]?.text === '{';
  const end = isBraced ? closingOf(tokens, at + 2) : at + 2;
  if (!(isDefinition || at === 0) || end < 0 || !tokens[end + 1]) return undefined;
  const binder = isBraced ? tokens.slice(at + 3, end) : [tokens[end]];
  if (binder.length === 0) return undefined;
  const { text } = source;
  const constant = isDefinition ? text.slice(0, tokens[at - 1].from).trim() : '';
  const body = text.slice(tokens[end + 1].from).trim();
  const points = text.slice(binder[0].from, binder.at(-1)!.to);
  if (!isDefinition) return replacing(wholeSpan(source), `${body}, ∀ ${points}`);
  const isRadius = SUBLEVEL_SET.test(compact(binder)) && DISTANCE.test(compact(tokens.slice(end + 1)));
  const assumption = isRadius ? `sublevel-radius(${constant})` : `${body} <= ${constant}, ∀ ${points}`;
  return {
    edits: [...replacing(wholeSpan(source), '').edits, ...adding('assumes', assumption).edits],
    condition: `if the claim is also meant for any larger ${constant}`,
  };
}
