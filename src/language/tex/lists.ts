/** Splits the list of an annotation into its items. The formula parser decides which commas are inside an item. */

import { FormulaError } from '../../common/errors.js';
import { allNodes, bareName, isCondition, type Node } from '../syntax/ast.js';
import { type Item, parseQuantified } from '../syntax/statements.js';

/** The largest number of pieces of one hypothesis. It keeps the work linear in the length of the list. */
const MAX_PIECES = 12;

/** Splits a text at the commas outside brackets. The thin space `\,` is no comma. */
export function splitAtCommas(text: string): string[] {
  const pieces = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/\\[\\,]|./gs)) {
    depth += Number('([{'.includes(token)) - Number(')]}'.includes(token));
    if (token === ',' && depth === 0) pieces.push('');
    else pieces[pieces.length - 1] += token;
  }
  return pieces.map((piece) => piece.trim()).filter(Boolean);
}

/**
 * Splits a list of hypotheses. A formula keeps its inner products and its quantifiers.
 *
 * @param expand - Expands the paper's macros in a formula.
 * @example
 * splitHypotheses('convex, <∇f(x), y> <= 1 for all x, y, minimizer', (text) => text).length; // 3
 */
export function splitHypotheses(text: string, expand: (formula: string) => string): string[] {
  const pieces = splitAtCommas(text);
  const hypotheses: string[] = [];
  while (pieces.length > 0) {
    let count = Math.min(pieces.length, MAX_PIECES);
    while (count > 1 && !isOneHypothesis(expand(pieces.slice(0, count).join(', ')))) count--;
    hypotheses.push(pieces.splice(0, count).join(', '));
  }
  return hypotheses;
}

/** Tests for one formula, with quantifiers over symbols that it uses. */
function isOneHypothesis(text: string): boolean {
  let items: Item[];
  try {
    items = parseQuantified({ text, where: 'assume' });
  } catch (error) {
    if (error instanceof FormulaError) return false;
    throw error;
  }
  const [formula, ...others] = items.filter((item) => !declaredSymbols(item));
  if (!formula || others.length > 0) return false;
  const usedSymbols = sidesOfRelation(formula).flatMap((side) => allNodes(side).map(bareName));
  const hasQuantifier = items.some(({ kind }) => kind === 'quantifier');
  return (
    usedSymbols.length > 0 &&
    (items.length === 1 || hasQuantifier) &&
    items.flatMap((item) => declaredSymbols(item) ?? []).every((name) => usedSymbols.includes(name))
  );
}

function sidesOfRelation(item: Item): Node[] {
  if (item.kind === 'assign') return [item.target, item.value];
  return item.kind === 'suppose' && isCondition(item.condition) ? [item.condition] : [];
}

/** `∀ x, y, z ∈ X` is parsed as three items, each of which declares one symbol. */
function declaredSymbols(item: Item): readonly string[] | undefined {
  if (item.kind === 'quantifier') return item.domain ? [] : item.symbols;
  if (item.kind !== 'suppose') return undefined;
  const name = bareName(item.condition.kind === 'member' ? item.condition.element : item.condition);
  return name === undefined ? undefined : [name];
}
