/**
 * Reads the definitions that say what the objective is made of: `F = f + h`, `f = 1/n Σ f_i`, `F(x) = E[f(x, ξ)]` and
 * `f ∈ F_L`.
 */

import { ownValue } from '../../../common/records.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import { GenericValues } from '../../../language/ir/genericValues.ts';
import { allNodes, bareName, childNodes, type Node, ungrouped } from '../../../language/syntax/ast.ts';
import { fail, type Span } from '../../../language/syntax/source.ts';
import { isExpectation, type Relation } from '../formulas/relations.ts';
import { checkNumbers } from '../formulas/scalars.ts';
import type { Property } from './assumptions.ts';

export interface ObjectiveStructure {
  /** The relations that are left. */
  readonly others: readonly Relation[];
  readonly properties: readonly Property[];
  /** Those of the properties that come from `f ∈ F_L`. */
  readonly classes: { readonly assumption: Property; readonly span: Span }[];
  readonly composite?: { readonly name: string; readonly objective: string; readonly regularizer: string };
}

/** Returns the name of `F` or `F(x)`. */
const functionOf = (node: Node): string | undefined =>
  node.kind === 'call' && node.args.length === 1 && bareName(node.args[0]) ? bareName(node.callee) : bareName(node);

/** @param differentiated - The functions whose gradient the method takes. */
export function objectiveStructure(
  relations: readonly Relation[],
  differentiated: readonly string[],
): ObjectiveStructure {
  const properties: Property[] = [];
  const classes: ObjectiveStructure['classes'] = [];
  let composite: ObjectiveStructure['composite'];
  const others = relations.filter((relation) => {
    const ofClass = relation.kind === 'member' ? propertiesOfClass(relation, [...new Set(differentiated)]) : undefined;
    ofClass?.forEach((assumption) => {
      properties.push(assumption);
      classes.push({ assumption, span: relation.span });
    });
    if (ofClass) return false;
    const name = relation.kind === 'equation' ? functionOf(relation.left) : undefined;
    if (!name || relation.kind !== 'equation') return true;
    const right = ungrouped(relation.right);
    const parts = right.kind === 'binary' && right.operator === '+' ? [right.left, right.right].map(functionOf) : [];
    const [objective, regularizer] = differentiated.includes(parts[0]!) ? parts : parts.toReversed();
    const args = [relation.left, ...childNodes(right)].flatMap((part) =>
      part.kind === 'call' ? part.args.map(bareName) : [],
    );
    if (
      objective &&
      regularizer &&
      new Set(args).size <= 1 &&
      differentiated.includes(objective) &&
      !differentiated.includes(regularizer)
    ) {
      composite = { name, objective, regularizer };
      return false;
    }
    if (!isAtOwnPoint(relation.left, right)) return true;
    if (relation.left.kind === 'call' && isExpectedLoss(right)) return false;
    const count = componentCount(right, relation.left.kind === 'call' || differentiated.includes(name));
    if (count) properties.push({ name: 'finite-sum', constants: [checkNumbers(count)!] });
    return !count;
  });
  return { others, properties, classes, composite };
}

/** Tests whether every function on the right side of `f(x) = ...` is evaluated at x. */
const isAtOwnPoint = (left: Node, right: Node): boolean =>
  left.kind !== 'call' ||
  allNodes(right).every(
    (node) => node.kind !== 'call' || isExpectation(node) || bareName(node.args[0]) === bareName(left.args[0]),
  );

/** Tests for `E[f(x, ξ)]` and `E f(x, ξ)`, without any other term or factor. */
function isExpectedLoss(node: Node): boolean {
  const parts = childNodes(node);
  const isJuxtaposed = node.kind === 'product' && parts.length === 2 && isExpectation(parts[0]);
  const loss = isJuxtaposed || isExpectation(node) ? ungrouped(parts.at(-1) ?? node) : undefined;
  return loss?.kind === 'call' && loss.args.length === 2;
}

/** Returns the n of `1/n Σ_{i=1}^n f_i(x)` or `1/n Σ_{i=1}^n f(x; i)`. */
function componentCount(value: Node, isFunction: boolean): Node | undefined {
  const factors = value.kind === 'product' ? value.factors : [{ operator: '' as const, operand: value }];
  const sum = factors.at(-1)!.operand;
  if (!isFunction || sum.kind !== 'reduce' || sum.operator !== 'sum' || !sum.binder.upper) return undefined;
  const component = sum.body.kind === 'call' ? sum.body.callee : sum.body;
  if (component.kind !== 'name') return undefined;
  const index = sum.body.kind === 'call' && bareName(component) ? sum.body.args[1] : component.subscripts[0];
  if (bareName(index) !== sum.binder.variable.name) return undefined;
  const count = ungrouped(sum.binder.upper.value);
  const total = checkNumbers({
    kind: 'product',
    factors: factors.with(-1, { operator: '*', operand: count }),
    span: value.span,
  });
  const isFromOne = !sum.binder.lower || offsetOf(sum.binder.lower.value)?.offset === 1;
  if (factors.length === 1 || !isFromOne || !total || Math.abs(new GenericValues().of(total) - 1) > 1e-9)
    fail(
      value.span,
      'only the plain mean of the components is supported as an objective',
      'Write f(x) = 1/n*sum_{i=1}^{n} f_i(x).',
    );
  return count;
}

/** The properties of the classes in Nesterov's notation, by the name of the class and the number of its subscripts. */
const CLASSES: Readonly<Record<string, readonly string[]>> = {
  C1: ['smooth'],
  F1: ['convex', 'smooth'],
  F2: ['strongly-convex', 'smooth'],
  S1: ['strongly-convex'],
  S2: ['strongly-convex', 'smooth'],
};

/** Reads `f ∈ F_{μ,L}` and `f ∈ C_L^{1,1}`. A constant 0 or ∞ is no restriction. */
function propertiesOfClass(
  { left, set, span }: Extract<Relation, { kind: 'member' }>,
  functions: readonly string[],
): Property[] | undefined {
  if (set.kind !== 'named' || !set.subscripts || !bareName(left)) return undefined;
  const { name, subscripts, sizes: orders } = set;
  const names = ownValue(CLASSES, name.replace(/cal$/, '') + subscripts.length);
  // The superscripts are the number of derivatives, and the order of the one that is Lipschitz continuous.
  if (
    !names ||
    (orders[0]?.kind === 'number' && Number(orders[0].digits) === 0) ||
    (orders[1] && offsetOf(orders[1])?.offset !== 1) ||
    functions.some((name) => name !== bareName(left))
  )
    return fail(
      span,
      'this class of functions is not supported here',
      'List its properties, such as convex and L-smooth.',
    );
  return names.flatMap((property, i) => {
    const constant = subscripts[i + subscripts.length - names.length];
    if (bareName(constant) === 'Infinity') return [];
    if (!constant || (constant.kind === 'number' && Number(constant.digits) === 0))
      return { name: 'convex', constants: [] };
    return { name: property, constants: [checkNumbers(constant) ?? fail(constant.span, 'this is not a number')] };
  });
}
