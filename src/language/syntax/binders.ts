/** Converts the conditions under a sum, such as `0 <= j < k`, to its index and limits. */

import { type Binder, inclusiveLimit, type NameNode, type Node, type NodeOf } from './ast.ts';
import { expectWholeSet } from './sets.ts';
import { fail } from './source.ts';

const HINT = 'Write sum_i, sum_{i,j}, sum_{j<k}, sum_{0<=j<k} or sum_{j=1}^{k}.';

/**
 * Returns one binder for each index, the outermost first.
 *
 * @param conditions - The comma-separated parts of the subscript.
 * @param superscript - The upper limit of `sum_{j=1}^{k}`.
 */
export function bindersOf(conditions: readonly Node[], superscript?: Node): Binder[] {
  const parts = superscript ? rangesUpTo(conditions, superscript) : conditions.flatMap(limitsIn);
  const binders = new Map<string, Binder>();
  for (const binder of parts) {
    const earlier = binders.get(binder.variable.name);
    const fields = (['lower', 'upper', 'except'] as const).filter((field) => binder[field]);
    if (earlier && (fields.length === 0 || fields.some((field) => earlier[field])))
      fail(binder.variable.span, `the range of ${binder.variable.name} is given twice`, HINT);
    binders.set(binder.variable.name, { ...earlier, ...binder });
  }
  return [...binders.values()];
}

/** Reads `sum_{j=1}^{n}`, `sum_{i,j=1}^{n}` and `sum_{j=1, j != i}^{n}`. */
function rangesUpTo(conditions: readonly Node[], last: Node): Binder[] {
  const position = conditions.findIndex((condition) => condition.kind === 'binary' && condition.operator === '=');
  const start = conditions[position];
  if (start?.kind !== 'binary')
    return fail(conditions[0].span, 'an upper limit needs an index with its first value', HINT);
  const lower = inclusiveLimit(start.right);
  const upper = inclusiveLimit(last);
  return [
    ...[...conditions.slice(0, position), start.left].map((index) => ({ variable: indexOf(index), lower, upper })),
    ...conditions.slice(position + 1).flatMap(limitsIn),
  ];
}

function limitsIn(condition: Node): Binder[] {
  if (condition.kind === 'member') return [membership(condition)];
  if (condition.kind !== 'binary') return [{ variable: indexOf(condition) }];
  const { operator, left, right } = condition;
  if (operator === '!=') return [{ variable: indexOf(left), except: right }];
  if (operator !== 'and') return [limitOf(condition, left.kind === 'number' ? right : left)];
  // In a <= j < b the index is the operand that both comparisons share.
  if (right.kind === 'binary' && left.kind === 'binary' && left.operator === 'and') return chainOfTwo(left, right);
  if (left.kind !== 'binary' || right.kind !== 'binary' || left.right !== right.left)
    return fail(condition.span, 'this is not the range of an index', HINT);
  return [limitOf(left, left.right), limitOf(right, right.left)];
}

/** Reads `1 <= i < j <= n`: j runs from 2 to n, and i from 1 to below j. */
function chainOfTwo({ left: first, right: middle }: NodeOf<'binary'>, last: NodeOf<'binary'>): Binder[] {
  const isChain =
    first.kind === 'binary' &&
    middle.kind === 'binary' &&
    first.right === middle.left &&
    middle.right === last.left &&
    [first, middle, last].every(({ operator }) => operator.startsWith('<'));
  if (!isChain) return fail(last.span, 'this is not the range of an index', HINT);
  const { lower } = limitOf(first, first.right);
  return [
    { ...limitOf(last, last.left), lower: lower && { ...lower, isStrict: lower.isStrict || middle.operator === '<' } },
    { ...limitOf(middle, middle.left), lower },
  ];
}

function membership({ element, set, span }: NodeOf<'member'>): Binder {
  const variable = indexOf(element);
  if (set.kind === 'named') {
    if (!set.subscripts) expectWholeSet({ element, set, span });
    return set.name === 'Reals' ? { variable, isOverSpace: true } : { variable, domain: set.name, set };
  }
  if (set.kind === 'interval' || !set.last) return fail(span, 'this is not the range of an index', HINT);
  return { variable, lower: inclusiveLimit(set.first), upper: inclusiveLimit(set.last) };
}

function limitOf(comparison: Node, index: Node): Binder {
  if (comparison.kind !== 'binary' || !['<', '<=', '>', '>='].includes(comparison.operator))
    return fail(comparison.span, 'this is not the range of an index', HINT);
  const { operator, left, right } = comparison;
  const limit = { value: index === left ? right : left, isStrict: !operator.endsWith('=') };
  const isUpper = operator.startsWith('<') === (index === left);
  return { variable: indexOf(index), ...(isUpper ? { upper: limit } : { lower: limit }) };
}

function indexOf(node: Node): NameNode {
  const isSymbol = node.kind === 'name' && node.subscripts.length === 0 && (!node.mark || node.mark === '*');
  return isSymbol
    ? node
    : fail(node.span, 'the variable of a sum or a maximum must be a single symbol, such as i or u');
}
