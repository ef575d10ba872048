/**
 * Reads a bound on the variance of each coordinate as a bound on the largest one, which needs no index:
 *
 *     E[(g_k[i] - ∇f(x_k)[i])^2] <= sigma^2, i = 1..d      becomes      |E[(g_k - ∇f(x_k))^2]|_inf <= sigma^2
 *
 * The square of a vector is entrywise. `closedFormula.ts` then decides what the two vectors are.
 */

import { offsetOf } from '../../../language/check/targets.ts';
import { DIMENSION } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply } from '../../../language/ir/traverse.ts';
import {
  allNodes,
  bareName,
  childNodes,
  isGradientEntry,
  type Node,
  nameNode,
  replaceNodes,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { fail, type Span } from '../../../language/syntax/source.ts';
import { isExpectation, type Relation, sidesOf } from '../formulas/relations.ts';
import { printed } from '../formulas/scalars.ts';
import type { Property } from './assumptions.ts';
import { isMoment } from './closedFormula.ts';
import { totalDeviation } from './coordinateConstants.ts';

const HINT = 'Assume unbiased and E[(∇f(x; ξ)[i] - ∇f(x)[i])^2] <= sigma^2, i = 1..d, or the same with sigma_i^2.';

/**
 * Returns the new left side and the range that it replaces, or undefined unless the formula is a moment of coordinates.
 * If each coordinate has its own bound σ_i^2, `total` is the symbol for the sum of the σ_i.
 *
 * @param entry - The relations in the same entry of the list.
 * @throws {@link FormulaError} for any other moment of a coordinate.
 */
export function coordinateVariance(
  formula: Relation,
  entry: readonly Relation[],
  declared: readonly string[],
): { largest: Node; range: Relation; total?: Node } | undefined {
  const range = declared.includes(DIMENSION.name) ? undefined : entry.find(coversCoordinates);
  const nodes = sidesOf(formula).flatMap((side) => allNodes(side));
  if (!nodes.some(isMoment) || !(range || nodes.some(isGradientEntry))) return undefined;

  const index = bareName(range?.left);
  const moments = index && withWholeVectors(formula.left, index);
  const total = index && 'right' in formula ? totalDeviation(formula.right, index) : undefined;
  // The two entries and their own constant must be the only uses of the index.
  if (
    !range ||
    !moments ||
    formula.kind !== 'inequality' ||
    nodes.filter((node) => bareName(node) === index).length > (total ? 3 : 2)
  )
    return fail(formula.span, 'this moment of a coordinate is not supported', HINT);
  const { span } = moments;
  return { largest: { kind: 'bars', operand: moments, subscript: nameNode('inf', span), span }, range, total };
}

const isNumeral = (node: Node, value: number): boolean => node.kind === 'number' && offsetOf(node)?.offset === value;

const coversCoordinates = (range: Relation): boolean =>
  range.kind === 'member' &&
  range.set.kind === 'integers' &&
  isNumeral(range.set.first, 1) &&
  bareName(range.set.last) === DIMENSION.name;

/** Turns `E[(a[i] - b[i])^2]` and `E[|a[i] - b[i]|^2]` into `E[(a - b)^2]`. */
function withWholeVectors(mean: Node, index: string): Node | undefined {
  const square = isExpectation(mean) && childNodes(mean).find((child) => child.kind === 'power');
  if (!square || !isNumeral(square.exponent, 2)) return undefined;
  const { base } = square;
  const difference = ungrouped(base.kind === 'bars' && !base.subscript ? base.operand : base);
  if (difference.kind !== 'binary' || difference.operator !== '-') return undefined;
  const left = vectorOf(difference.left, index);
  const right = vectorOf(difference.right, index);
  if (!left || !right) return undefined;
  const group: Node = { kind: 'group', operand: { ...difference, left, right }, span: base.span };
  return replaceNodes(mean, (node) => (node === base ? group : undefined));
}

/** Returns the vector of `g_k[i]`, `g_{k,i}`, `∇f(x)[i]` or `∇_i f(x)`. */
function vectorOf(node: Node, index: string): Node | undefined {
  switch (node.kind) {
    case 'bracket':
      return node.args.length === 1 && bareName(node.args[0]) === index ? node.callee : undefined;
    case 'name':
      return bareName(node.subscripts.at(-1)) === index
        ? { ...node, subscripts: node.subscripts.slice(0, -1) }
        : undefined;
    case 'call':
      return isGradientEntry(node) && bareName(node.args[1]) === index ? node.args[0] : undefined;
    case 'derivative':
      return bareName(node.subscript) === index ? { ...node, subscript: undefined } : undefined;
    default:
      return undefined;
  }
}

/** Returns the class of a bound with σ_i^2, which was checked with the sum of the σ_i on its right side. */
export function separableVariance(condition: Expr, span: Span): Property {
  const [largest, total] = condition.args;
  const isOfNoise = ['g(x) - ∇f(x)', '∇f(x) - g(x)'].some((noise) => printed(largest) === `|E[(${noise})^2]|_inf`);
  if (!isOfNoise || !isApply(condition, '<=')) fail(span, 'only the noise can have a bound for each coordinate', HINT);
  return { name: 'separable-variance', constants: [total] };
}
