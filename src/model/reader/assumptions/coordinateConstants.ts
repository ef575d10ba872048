/**
 * Reads a constant for each coordinate. A bound can use their sum, which is then the constant of a named class:
 *
 *     |f(y) - f(x) - <∇f(x), y - x>| <= 1/2*sum_{i=1}^d L_i*(y_i - x_i)^2      separable-smooth(LTotal)
 *     E[(g_k[i] - ∇f(x_k)[i])^2] <= sigma_i^2, i = 1..d                        separable-variance(sigmaTotal)
 *
 * The weighted sum of squares is rewritten as `LTotal*|y - x|^2`, only to find its class by the usual matching.
 */

import { offsetOf } from '../../../language/check/targets.ts';
import { DIMENSION } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import {
  allNodes,
  bareName,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  replaceNodes,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { conditionsOf } from '../../problems/assumption.ts';
import { match } from '../../problems/conditions/matching.ts';
import { expanded, isPositive, ONE, sumKey } from '../../problems/conditions/normalForm.ts';
import type { Property } from './assumptions.ts';

export const LABEL = 'total';

/** Returns the symbol for the sum of the constants L_i. */
export const totalOf = ({ name, span }: NameNode): NameNode => nameNode(name, span, [nameNode(LABEL, span)]);

/** Tests for `L_i`. */
export const isMember = (node: Node, index: string): node is NameNode =>
  node.kind === 'name' && !node.mark && node.subscripts.length === 1 && bareName(node.subscripts[0]) === index;

/** Tests for `sum_{i=1}^d`. A sum without limits is over the components. */
export function isOverCoordinates(node: Node): node is NodeOf<'reduce'> {
  if (node.kind !== 'reduce' || node.operator !== 'sum') return false;
  const { lower, upper, except } = node.binder;
  const first = lower && !lower.isStrict ? offsetOf(lower.value) : undefined;
  const isToEnd = upper && !upper.isStrict && bareName(ungrouped(upper.value)) === DIMENSION.name;
  return Boolean(isToEnd) && first?.offset === 1 && !first.symbol && !except;
}

/** Returns the point of `y_i` or `y[i]`. */
function vectorOf(entry: Node, index: string): Node | undefined {
  if (entry.kind === 'bracket')
    return entry.args.length === 1 && bareName(entry.args[0]) === index ? entry.callee : undefined;
  return isMember(entry, index) ? nameNode(entry.name, entry.span) : undefined;
}

/** Returns the vector y - x of `(y_i - x_i)^2` or `|y[i] - x[i]|^2`. */
function squaredVector(node: Node, index: string): Node | undefined {
  if (node.kind !== 'power' || node.exponent.kind !== 'number' || node.exponent.digits !== '2') return undefined;
  const difference = ungrouped(node.base.kind === 'bars' && !node.base.subscript ? node.base.operand : node.base);
  if (difference.kind !== 'binary' || difference.operator !== '-') return undefined;
  const left = vectorOf(difference.left, index);
  const right = vectorOf(difference.right, index);
  return left && right && { ...difference, left, right };
}

/** Reads `sum_{i=1}^d L_i*(y_i - x_i)^2`, with any factors that do not depend on i. */
export function weightedSquares(node: Node): { weight: NameNode; replacement: Node } | undefined {
  if (!isOverCoordinates(node)) return undefined;
  const index = node.binder.variable.name;
  const { body } = node;
  // `L_i(y_i - x_i)^2` is parsed as the power of a call.
  const split = replaceNodes(body, (part): Node | undefined => {
    if (part.kind !== 'power' || part.base.kind !== 'call' || part.base.args.length !== 1) return undefined;
    const square = { ...part, base: part.base.args[0] };
    const factors = [part.base.callee, square].map((operand, i) => ({ operator: i ? '*' : '', operand }) as const);
    return { kind: 'product', factors, span: part.span };
  });
  const factors = numeratorsOf(split);
  const square = factors.find((factor) => squaredVector(factor, index));
  const weight = factors.find((factor) => isMember(factor, index));
  const usesOfIndex = allNodes(split).filter((part) => bareName(part) === index);
  if (square?.kind !== 'power' || !weight || usesOfIndex.length !== 3) return undefined;
  const norm: Node = { kind: 'bars', operand: squaredVector(square, index)!, span: square.span };
  const operand = replaceNodes(split, (part) =>
    part === weight ? totalOf(weight) : part === square ? { ...square, base: norm } : undefined,
  );
  return { weight, replacement: { kind: 'group', operand, span: node.span } };
}

function numeratorsOf(original: Node): Node[] {
  const node = ungrouped(original);
  if (node.kind !== 'product') return [node];
  return node.factors.flatMap(({ operator, operand }) =>
    ['/', 'mod'].includes(operator) ? [] : numeratorsOf(operand),
  );
}

/** Rewrites the only weighted sum of squares in a formula, if it has one. */
export function withWeightsAsTotal<T extends Node>(formula: T): T | undefined {
  const [sum, another] = allNodes(formula).filter(weightedSquares);
  if (!sum || another) return undefined;
  return replaceNodes(formula, (node) => (node === sum ? weightedSquares(sum)!.replacement : undefined));
}

const BREGMAN = 'f(y) - f(x) - <∇f(x), y - x>';

const SEPARABLE_FORMS = {
  'separable-smooth': `|${BREGMAN}| <= L/2*|y - x|^2`,
  'separable-curvature': `${BREGMAN} <= L/2*|y - x|^2`,
};

/** Any other constant would have a part that does not come from the weights. */
function isMultipleOfSymbol(constant: Expr): boolean {
  const sum = expanded(constant);
  const [{ powers }] = sum;
  const isLinear =
    powers.length === 1 && powers[0].atom.base.op === 'variable' && sumKey(powers[0].exponent) === sumKey(ONE);
  return sum.length === 1 && isLinear && isPositive(sum);
}

/** Returns the class of a formula that {@link withWeightsAsTotal} has rewritten. */
export function separableProperty(text: string, written: Node): Property {
  const [condition] = conditionsOf(text, undefined, written.span.source.where);
  for (const [name, form] of Object.entries(SEPARABLE_FORMS)) {
    const constants = match(condition, conditionsOf(form, undefined, name)[0]);
    if (constants && condition.constants.length === 1 && isMultipleOfSymbol(constants[0])) return { name, constants };
  }
  return fail(
    written.span,
    'only the descent inequality can have a constant for each coordinate',
    `Write ${BREGMAN} <= 1/2*sum_{i=1}^d L_i*(y_i - x_i)^2, with or without an absolute value.`,
  );
}

/** Returns the σ_i of `σ_i^2`. */
export function deviationIn(bound: Node, index: string): NameNode | undefined {
  const isSquare = bound.kind === 'power' && bound.exponent.kind === 'number' && bound.exponent.digits === '2';
  return isSquare && isMember(bound.base, index) ? bound.base : undefined;
}

/** Returns the sum of the σ_i, if the bound on the variance of coordinate i is `σ_i^2`. */
export function totalDeviation(bound: Node, index: string): NameNode | undefined {
  const deviation = deviationIn(bound, index);
  return deviation && totalOf(deviation);
}
