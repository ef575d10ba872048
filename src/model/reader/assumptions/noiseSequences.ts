/**
 * Reads a bound on the noise that changes with the iteration, as for a growing batch or a summable error.
 *
 * Noise with the variance sigma^2/b_k is noise with the variance sigma^2, times 1/sqrt(b_k), and conversely. So the
 * factors with the counter move from the assumption into the method:
 *
 *     written     x+ = x - eta*g(x)                                     bounded-variance(sigma^2/b_k)
 *     read as     x+ = x - eta*(∇f(x) + (g(x) - ∇f(x))/sqrt(b_k))       bounded-variance(sigma^2)
 *
 * This is the same theorem, and its constant no longer depends on k. The tests, the worst cases and the prover
 * therefore need to know nothing of it.
 */

import { offsetOf } from '../../../language/check/targets.ts';
import { allNodes, bareName, type Factor, type Node, ungrouped } from '../../../language/syntax/ast.ts';
import { fail, type Span } from '../../../language/syntax/source.ts';
import { callNode } from '../formulas/nodes.ts';
import { numeral } from '../formulas/relations.ts';

/** The factor of the noise in each iteration. */
export interface NoiseScale {
  readonly factor: Node;
  /** Whether the assumption writes the gradient as the method does, so that its counter is that of the same line. */
  readonly isOfCall?: boolean;
}

/** The assumptions that only bound the size of g(x) - ∇f(x), each with the power of that size in its last constant. */
export const POWERS_OF_NOISE: Readonly<Record<string, number>> = {
  'bounded-variance': 2,
  'bounded-noise': 1,
  'absolute-error': 1,
  'noise-moment': 1,
};

export const rejectSchedule = (span: Span): never =>
  fail(
    span,
    'this constant of an assumption cannot depend on the iteration',
    'Only the size of the noise can, if the assumption itself has the counter, as in bounded-variance(sigma^2/(k + 1)) or |e_k| <= eps_k. To select the iterations of a claim, solve the condition for k.',
  );

export const hasCounter = (node: Node, counter: string): boolean => allNodes(node).map(bareName).includes(counter);

/** Lists the factors of a product, also inside parentheses: sigma^2/(b*k) has sigma^2, 1/b and 1/k. */
function factorsOf(node: Node, isDivisor = false): Factor[] {
  const inner = ungrouped(node);
  if (inner.kind !== 'product' || inner.factors.some(({ operator }) => operator === 'mod'))
    return [{ operator: isDivisor ? '/' : '*', operand: node }];
  const firstDivisor = inner.factors.findIndex(({ operator }) => operator === '/');
  // In a/b c, only the type checker knows whether c divides.
  if (firstDivisor >= 0 && inner.factors.slice(firstDivisor).some(({ operator }) => operator === ''))
    return [{ operator: isDivisor ? '/' : '*', operand: { kind: 'group', operand: inner, span: node.span } }];
  return inner.factors.flatMap(({ operator, operand }) => factorsOf(operand, isDivisor !== (operator === '/')));
}

function productOf(factors: readonly Factor[], span: Span): Node {
  const one: Factor = { operator: '*', operand: numeral(1, span) };
  const [first, ...others] = factors[0]?.operator === '*' ? factors : [one, ...factors];
  if (others.length === 0) return first.operand;
  return { kind: 'product', factors: [{ operator: '', operand: first.operand }, ...others], span };
}

/** The square root of sigma_k^2 is written as sigma_k, so that the prover meets no root. */
function rootOf(node: Node, power: number): Node {
  if (power === 1) return node;
  const inner = ungrouped(node);
  const exponent = inner.kind === 'power' ? offsetOf(ungrouped(inner.exponent)) : undefined;
  const isSquare = inner.kind === 'power' && exponent?.offset === 2 && !exponent.symbol;
  return isSquare ? inner.base : callNode('sqrt', [node], node.span);
}

/**
 * Splits a bound on the first or second power of the noise into its constant factors, and the root of the others.
 *
 * @example
 * // sigma^2/(k + 1) with the power 2 gives sigma^2 and 1/sqrt(k + 1).
 */
export function splitBound(bound: Node, counter: string, power: number): { constant: Node; factor: Node } {
  if (power !== 1 && power !== 2) rejectSchedule(bound.span);
  const factors = factorsOf(bound);
  const changing = factors.filter(({ operand }) => hasCounter(operand, counter));
  const constant = factors.filter((factor) => !changing.includes(factor));
  const roots = changing.map(({ operator, operand }) => ({ operator, operand: rootOf(operand, power) }));
  return { constant: productOf(constant, bound.span), factor: productOf(roots, bound.span) };
}
