/** Rejects sums, products and maxima whose extent is ambiguous, such as `prod_i a_i*c` and `a/sum_j b_j*c`. */

import { type Binder, childNodes, type Node, type NodeOf } from './ast.ts';
import { fail } from './source.ts';

/** Rejects a reduction that ends with a factor whose value differs inside and outside of it. */
export function expectClearBody(reduction: NodeOf<'reduce'>): void {
  const { operator, binder } = reduction;
  const isContinuous = (operator.startsWith('arg') || binder.domain !== undefined) && !binder.upper;
  if (operator === 'sum' || operator === 'mean' || operator === 'all' || isContinuous) return;
  const commutes = (factor: Node): boolean => (operator === 'min' || operator === 'max') && isNonNegative(factor);
  rejectFactor(trailingFactors(reduction).find((factor) => !commutes(factor)));
}

/** Rejects a divisor, an exponent or a radicand that is a sum with such a factor. Returns the operand. */
export function expectClearOperand(operand: Node): Node {
  if (operand.kind === 'negate') expectClearOperand(operand.operand);
  else if (operand.kind === 'reduce') rejectFactor(trailingFactors(operand)[0]);
  else if (operand.kind === 'product') rejectFactor(operand.factors.at(-1)!.operand);
  return operand;
}

/** Tests whether a body is a parenthesis that uses an index, multiplied by factors that use none. */
export function endsAtParenthesis(body: Node, binders: readonly Binder[]): body is NodeOf<'product'> {
  if (body.kind !== 'product') return false;
  const usesIndex = (node: Node): boolean => binders.some(({ variable }) => isFreeIn(variable.name, node));
  const [first, ...others] = body.factors;
  return (
    first.operand.kind === 'group' &&
    usesIndex(first.operand) &&
    others.every(({ operator, operand }) => (operator === '*' || operator === '') && !usesIndex(operand))
  );
}

function rejectFactor(factor: Node | undefined): void {
  if (!factor) return;
  const hint = 'Write (prod_i a_i)*c if the factor is outside, or prod_i (a_i*c) if it is inside.';
  fail(factor.span, 'it is not clear whether this factor is inside the sum, product, minimum or maximum', hint);
}

/** Returns the factors at the end of a body that use none of the indices around them, the last one first. */
function trailingFactors(node: Node, indices: readonly string[] = []): Node[] {
  if (node.kind === 'reduce') return trailingFactors(node.body, [...indices, node.binder.variable.name]);
  if (node.kind !== 'product') return [];
  const operands = node.factors.map(({ operand }) => operand);
  const usesIndex = (operand: Node): boolean => indices.some((index) => isFreeIn(index, operand));
  const last = operands.at(-1)!;
  if (last.kind === 'reduce' && usesIndex(last)) return trailingFactors(last, indices);
  return operands.slice(Math.max(0, operands.findLastIndex(usesIndex)) + 1).reverse();
}

/** Tests whether a name occurs in a node outside the sums that have it as their index. */
export function isFreeIn(name: string, node: Node): boolean {
  if ((node.kind === 'name' ? node : node.kind === 'call' ? node.callee : undefined)?.name === name) return true;
  const isBound = node.kind === 'reduce' && node.binder.variable.name === name;
  return childNodes(node).some((child) => !(isBound && child === node.body) && isFreeIn(name, child));
}

const isNonNegative = (node: Node): boolean =>
  node.kind === 'number' ||
  node.kind === 'bars' ||
  (node.kind === 'reduce' && isNonNegative(node.body)) ||
  (node.kind === 'call' && ['abs', 'sqrt', 'exp'].includes(node.callee.name));
