/** Checks sums, products, minima and maxima, and makes both limits of their index explicit. */

import { maxOf } from '../../common/arrays.ts';
import { apply, COUNT, COUNTER, literal, reference, variable } from '../ir/build.ts';
import type { Expr, ExprOf, Variable } from '../ir/nodes.ts';
import { impliedFirst, impliedSizes, usesOf } from '../ir/ranges.ts';
import { earliestUses, isOfRun } from '../ir/time.ts';
import {
  constantIndex,
  contains,
  isApply,
  isScalar,
  mentions,
  offsetFrom,
  plus,
  references,
  subexpressions,
  substitute,
  timeOf,
} from '../ir/traverse.ts';
import {
  allNodes,
  bareName,
  childNodes,
  inclusiveLimit,
  type Limit,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  type Reduction,
  replaceNodes,
} from '../syntax/ast.ts';
import { fail, replacing, spanText } from '../syntax/source.ts';
import { integerOperands } from './integers.ts';
import { checkMinimization } from './minimization.ts';
import { describeType, expectScalar } from './operators.ts';
import { dependsOnIteration } from './references.ts';
import type { Scope } from './scope.ts';
import { sumOverSlice } from './terms.ts';

export function checkReduction(node: NodeOf<'reduce'>, scope: Scope): Expr {
  const { operator, binder, span } = node;
  const { name } = binder.variable;
  const { time, point } = scope.context;
  if (binder.set?.kind === 'named' && binder.set.subscripts)
    fail(
      span,
      `the set ${binder.set.name} is not defined`,
      `Draw a batch in the method, as in ${binder.set.name}_t ~ subset(n, b) or ${binder.set.name}_t ~ {1, ..., n}^b.`,
    );
  const other = secondIndexOf(node, scope);
  if (other) return scope.check({ ...node, binder: { variable: other }, body: node });
  if (binder.except) return scope.check(withoutException(node, binder.except));
  const overIterates = time && binder.lower && binder.upper && asReductionOverIterates(node, scope);
  if (overIterates) return overIterates;
  if (
    point &&
    !binder.upper &&
    // The s of `argmin_{s >= 0}` is a step size.
    (!binder.lower || (operator === 'argmin' && isZero(binder.lower.value))) &&
    (operator === 'min' || operator === 'argmin') &&
    !isSubscript(name, node.body)
  )
    return checkMinimization(node, scope);
  if (binder.domain)
    fail(
      span,
      `${operator} over the set ${binder.domain} is not supported`,
      `A range of integers is supported, as in ${operator}_{${name}=1}^{n}.`,
    );
  return checkOverRange(node, scope);
}

/** Checks `|g_{1:T,i}|`, given the part between the bars, as `sqrt(sum_{t=1}^{T} g_{t,i}^2)`. */
export function normOfHistory(history: Node, scope: Scope): Expr | undefined {
  const name = [...'tsjlr'].find((letter) => !scope.value(letter) && !allNodes(history).map(bareName).includes(letter));
  const node = name && sumOverSlice(history, name);
  if (!node) return undefined;
  const sum = checkOverRange(node, scope);
  // The whole vectors g_{1:T} form a matrix, which has several norms.
  if (!isScalar(sum) || sum.index.sort !== 'iteration') return undefined;
  const square = apply('power', [sum.args[2], literal(2)]);
  return apply('sqrt', [{ ...sum, args: sum.args.with(2, square) }]);
}

/** Tests for the T/2 of a limit. The claim is computed for every T, also if a hypothesis selects the even ones. */
const hasFraction = (expr: Expr): boolean =>
  isApply(expr, 'divide') ? dependsOnIteration(expr) : (integerOperands(expr)?.some(hasFraction) ?? false);

const isZero = (node: Node): boolean => node.kind === 'number' && Number(node.digits) === 0;

/** Checks a sum, product, minimum or maximum over a range of integers. */
function checkOverRange(node: NodeOf<'reduce'>, scope: Scope): ExprOf<'reduce'> {
  const { operator, binder, span } = node;
  const { name } = binder.variable;
  const { time } = scope.context;
  const limit = (of: Limit | undefined, inward: number): Expr | undefined => {
    const value = of && expectScalar(scope.check(of.value));
    if (value && hasFraction(value))
      fail(
        of.value.span,
        'this limit need not be an integer',
        replacing(of.value.span, `floor(${spanText(of.value.span)})`),
      );
    return value && of.isStrict ? plus(value, inward) : value;
  };
  const lower = limit(binder.lower, 1);
  const upper = limit(binder.upper, -1);
  expectCounterRange(node, upper, scope);
  const index = variable(name, 'index', { isInteger: true, sort: time && sortOf(lower, upper) });
  const original = scope.with([index]).check(node.body);
  const body = time && name === time.counter ? atIndex(original, plus(reference(index), -time.first)) : original;
  if (
    index.sort === 'iteration' &&
    !mentions(body, index) &&
    references(body).some((use) => isOfRun(use) && mentions(use, COUNTER))
  )
    fail(body.span, `these terms do not depend on ${name}`, `Write the subscript, as in gap_${name} or x_${name}.`);
  if (operator !== 'sum' && operator !== 'mean' && !isScalar(body))
    fail(
      body.span,
      `the terms of ${operator} must be numbers, but "${spanText(body.span)}" is ${describeType(body.type)}`,
    );
  expectLinearInPartials(body, index);
  const last = upper ?? scope.context.declaredRange?.(name) ?? impliedLast(node, index, body, scope);
  const first =
    lower ??
    literal(
      index.sort === 'iteration'
        ? firstWithValues(body, index, time!.first)
        : upper
          ? impliedLower(node, index, body)
          : 1,
    );
  // Sums over iterations start at 0, so that sum_{j=1}^{k} x_j and sum_{j<k} x_{j+1} are the same.
  const shift = index.sort === 'iteration' && !operator.startsWith('arg') ? (constantIndex(first) ?? 0) : 0;
  const shifted = shift === 0 ? body : substitute(body, index, plus(reference(index), shift));
  const reduction: ExprOf<'reduce'> = {
    op: 'reduce',
    by: operator,
    index,
    args: [plus(first, -shift), plus(last, -shift), shifted],
    type: body.type,
    span,
  };
  if (time) expectAfterStart(reduction, time.first);
  return reduction;
}

/** The iteration counter can be the index of a reduction only if the upper limit is given in terms of the horizon. */
function expectCounterRange({ operator, binder }: NodeOf<'reduce'>, upper: Expr | undefined, scope: Scope): void {
  const { name } = binder.variable;
  const { time } = scope.context;
  if (time && upper?.op === 'constant' && upper.name === 'infinity')
    fail(
      binder.upper!.value.span,
      'an infinite range is not supported',
      'A range that ends at the horizon is tested for every horizon.',
      replacing(binder.upper!.value.span, ` ${time.horizon ?? 'T'}`, 'which is tested for every horizon'),
    );
  if (
    time &&
    name === time.counter &&
    !(
      upper &&
      dependsOnIteration(upper) &&
      !contains(upper, (part) => part.op === 'variable' && part.variable.role === 'counter')
    )
  )
    fail(
      binder.variable.span,
      upper ? `${name} counts the iterations, and cannot be the index here` : `the last value of ${name} is not given`,
      `In a claim or under \`where\`, the counter can run up to the horizon, as in ${operator}_{${name}=${time.first}}^{${time.horizon ?? 'T'}${time.first === 0 ? '-1' : ''}}. The iterations so far need another index, as in ${operator}_{j<${name}}.`,
    );
}

/** Returns the j of `sum_{i<j}` or `sum_{i != j}` if nothing else defines it. The sum is then over pairs. */
function secondIndexOf({ operator, binder, body }: NodeOf<'reduce'>, scope: Scope): NameNode | undefined {
  const other = binder.except ?? (binder.lower ? undefined : binder.upper?.value);
  if (other?.kind !== 'name' || !bareName(other) || !['sum', 'prod'].includes(operator)) return undefined;
  const isDefined = scope.value(other.name) || scope.context.isDeclared?.(other.name);
  return !isDefined && isSubscript(other.name, body) ? other : undefined;
}

/** Rewrites `sum_{i != j} a_i` as `sum_i (a_i if i != j else 0)`. */
function withoutException(node: NodeOf<'reduce'>, except: Node): Node {
  const { operator, binder, body, span } = node;
  const number = (digits: string): Node => ({ kind: 'number', digits, subscripts: [], span });
  const infinity = nameNode('Infinity', span);
  const neutral: Partial<Record<Reduction, Node>> = {
    sum: number('0'),
    prod: number('1'),
    min: infinity,
    max: { kind: 'negate', operand: infinity, span },
  };
  const no = neutral[operator] ?? fail(except.span, `${operator} cannot leave out an index`, 'Write it with a sum.');
  const test: Node = { kind: 'binary', operator: '!=', left: binder.variable, right: except, span };
  return {
    ...node,
    binder: { ...binder, except: undefined },
    body: { kind: 'if', test, yes: body, no, span: body.span },
  };
}

/**
 * Checks `min_{x ∈ {x_0, ..., x_T}} f(x)`. The argmin is then an iterate. Returns undefined if the limits are numbers.
 */
function asReductionOverIterates(node: NodeOf<'reduce'>, scope: Scope): Expr | undefined {
  const { operator, binder, body, span } = node;
  const first = binder.lower!.value;
  const last = binder.upper!.value;
  if (first.kind !== 'name' || last.kind !== 'name' || first.name !== last.name) return undefined;
  if ([first, last].some((end) => end.subscripts.length !== 1 || isScalar(scope.check(end)))) return undefined;
  const usedNames = allNodes(node).map(bareName);
  const unused = [...'jisr'].find((name) => !usedNames.includes(name) && !scope.value(name));
  const index = nameNode(unused ?? "j'", binder.variable.span);
  const lower = inclusiveLimit(first.subscripts[0]);
  const upper = inclusiveLimit(last.subscripts[0]);
  const term = replaceNodes(body, (part) =>
    bareName(part) === binder.variable.name ? nameNode(first.name, part.span, [index]) : undefined,
  );
  const overTime: Node = { ...node, binder: { variable: index, lower, upper }, body: term };
  return scope.check(operator.startsWith('arg') ? nameNode(first.name, span, [overTime]) : overTime);
}

/** Returns the first index at which a term refers to no value before the start. */
const firstWithValues = (term: Expr, index: Variable, first: number): number =>
  Math.max(first, maxOf(references(term).map((use) => (isOfRun(use) ? -(offsetFrom(timeOf(use)!, index) ?? 0) : 0))));

/** In a sum over the counter itself, `gap` and `x+` refer to the iteration of the term. */
function atIndex(body: Expr, iteration: Expr): Expr {
  const call = subexpressions(body).find((part) => part.op === 'call' && mentions(part.callee.body, COUNTER));
  if (call) fail(call.span, 'this function depends on the counter, which is the index here', 'Choose another index.');
  return substitute(body, COUNTER, iteration);
}

/** `∇_i f(x)` is a multiple of a unit vector, so `sum_i (∇_i f(x))^2` would be a vector and not the squared norm. */
function expectLinearInPartials(body: Expr, index: Variable): void {
  const isPartial = (expr: Expr): boolean =>
    expr.op === 'apply'
      ? !isScalar(expr) && expr.args.some(isPartial)
      : expr.op === 'oracle' && expr.query === 'partial' && !isScalar(expr) && mentions(expr.args[1], index);
  const isLinear = (expr: Expr): boolean =>
    isApply(expr, 'add', 'subtract', 'negate') ||
    (isApply(expr, 'multiply') && !expr.args.every(isPartial)) ||
    (isApply(expr, 'divide') && !isPartial(expr.args[1]));
  const nonlinear = subexpressions(body).find((part) => part.op === 'apply' && isPartial(part) && !isLinear(part));
  if (nonlinear)
    fail(
      nonlinear.span,
      'it is not clear whether this partial derivative is a number or a multiple of a unit vector',
      'An entry of the gradient, as in ∇f(x)[i], is a number.',
      ...nonlinear.args
        .filter(isPartial)
        .map(({ span }) => replacing(span, `|${spanText(span)}|`, 'for its absolute value')),
    );
}

/** Rejects a sum that needs a value before the start, other than the x_0 of `x_0 = x_1` and the conventional x_{-1}. */
function expectAfterStart(sum: ExprOf<'reduce'>, first: number): void {
  const early = earliestUses(sum).find(
    ({ use, time }) => (constantIndex(time) ?? 0) < (use.variable.repeats ? -1 : first - 1),
  )?.use;
  if (early)
    fail(
      early.span,
      `in one of the terms "${spanText(early.span)}" is before the start`,
      `The initial value has the index ${first}.`,
    );
}

/** An index counts iterations if a limit does, or if it starts at 0. */
function sortOf(lower: Expr | undefined, upper: Expr | undefined): Variable['sort'] {
  if (!upper) return 'component';
  if (dependsOnIteration(upper) || (lower && (dependsOnIteration(lower) || constantIndex(lower) === 0)))
    return 'iteration';
  return contains(upper, (part) => part.op === 'variable' && part.variable.sort === 'component')
    ? 'component'
    : undefined;
}

/** Suggests both limits for a sum, a minimum or a similar reduction. */
function withLimits(
  { operator, binder, body, span }: NodeOf<'reduce'>,
  first: number,
  last: string,
  condition?: string,
) {
  const head = { ...span, to: body.span.from };
  return replacing(head, `${operator}_{${spanText(binder.variable.span)}=${first}}^{${last}} `, condition);
}

function impliedLast(node: NodeOf<'reduce'>, index: Variable, body: Expr, scope: Scope): Expr {
  const { binder, span } = node;
  const { name } = binder.variable;
  const uses = usesOf(index, [body]);
  const sizes = impliedSizes(uses);
  if (sizes.length === 1) return sizes[0];
  // Workers that only draw samples or compress are as many as the problem has components.
  if (sizes.length === 0 && scope.context.point && uses.length > 0 && mentions(body, index)) return reference(COUNT);
  const problem =
    sizes.length > 1 ? `${name} selects from objects of different sizes` : `the range of ${name} cannot be inferred`;
  return fail(span, problem, 'Give the first and the last index.', withLimits(node, 1, 'n', 'if there are n terms'));
}

function impliedLower(node: NodeOf<'reduce'>, index: Variable, body: Expr): number {
  const { binder, span } = node;
  const last = `${spanText(binder.upper!.value.span)}${binder.upper!.isStrict ? ' - 1' : ''}`;
  return (
    impliedFirst(usesOf(index, [body])) ??
    fail(
      span,
      `it is not clear whether ${binder.variable.name} starts at 0 or at 1`,
      'Give the first and the last index.',
      withLimits(node, 0, last),
      withLimits(node, 1, last),
    )
  );
}

function isSubscript(name: string, body: Node): boolean {
  const subscripts = allNodes(body).flatMap((node) => {
    if (node.kind === 'bracket' || node.kind === 'name') return childNodes(node);
    return node.kind === 'call' || node.kind === 'derivative' ? childNodes(node).slice(0, -node.args.length) : [];
  });
  return subscripts.some((subscript) => allNodes(subscript).some((node) => bareName(node) === name));
}
