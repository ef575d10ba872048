/**
 * Rejects update rules that are well typed but cannot run as written: a value is used before it exists, or is 0
 * forever.
 */

import { COUNTER } from '../ir/build.ts';
import { GenericValues } from '../ir/genericValues.ts';
import type { Expr, Reference, Statement, UpdateRule, Variable } from '../ir/nodes.ts';
import { explicitStep, objectiveTerms } from '../ir/rewrites.ts';
import { isNonNegative } from '../ir/signs.ts';
import {
  allStatements,
  constantIndex,
  expressionsOf,
  indicesOf,
  isApply,
  isInitial,
  isQuery,
  isSame,
  isScalar,
  isVariable,
  mentions,
  offsetFrom,
  references,
  shiftOf,
  subexpressions,
  targetsOf,
  timeOf,
} from '../ir/traverse.ts';
import { bareName, type Node } from '../syntax/ast.ts';
import { adding, fail, replacing, spanText } from '../syntax/source.ts';

/** @throws {@link FormulaError} at the first such use. */
export function validateRule(rule: UpdateRule): void {
  const all = allStatements(rule.statements);
  const initial = all.filter(isInitial);
  const steps = all.filter((statement) => !isInitial(statement));
  validateInitialValues(initial, rule);
  validateOrder(steps, new Set(all.flatMap((statement) => (statement.kind === 'repeat' ? statement.body : []))));
  for (const statement of all) for (const expr of expressionsOf(statement)) rejectUnavailable(expr);
  for (const part of all.flatMap(expressionsOf).flatMap((expr) => subexpressions(expr))) rejectConcave(part);
  rejectMixedCounting(steps, rule);
  rejectZeroState(steps, initial);
  rejectMissingRecord(steps, initial);
  rejectMissingGradient(steps, initial, rule);
  rejectZeroDivisor(steps, rule);
  const condition = all.find((statement) => statement.kind === 'suppose');
  const isAboutFunction = (expr: Expr): boolean =>
    subexpressions(expr).some((part) => isQuery(part, 'value', 'gradient'));
  if (condition && !all.some(({ kind }) => kind === 'choose') && !isAboutFunction(condition.condition))
    fail(
      condition.condition.span,
      'this line is neither an assignment nor a condition on chosen vectors',
      'Write x+ = x - eta*∇f(x).',
    );
}

/**
 * Rejects a declaration outside the method that looks as if it set one of the method's variables.
 *
 * @param declared - The names of the theorem's parameters and definitions.
 */
export function rejectRedeclared({ statements, iterate, notation }: UpdateRule, declared: readonly string[]): void {
  for (const { variable, span } of allStatements(statements).flatMap(targetsOf)) {
    const { name, role } = variable;
    const names = variable === iterate ? [name] : [name, `${name}0`, `${name}${notation.first}`];
    const other = role === 'state' && names.find((name) => declared.includes(name));
    if (other)
      fail(
        span,
        `the method computes ${name}, but the theorem also declares ${other}`,
        `Rename the declaration. To set an initial value, add a line such as ${name}0 = c to the method.`,
      );
  }
}

/** Rejects the left side of a line that would restart a recursion. */
export function rejectReset(target: Node, first: number): never {
  const name = spanText(target.span);
  return fail(
    target.span,
    `this would set ${name} again in every iteration`,
    'An initial value has the index of the start, and an intermediate value has a name of its own.',
    bareName(target) ? replacing(target.span, `${name}_${first}`, 'for an initial value') : undefined,
  );
}

function validateInitialValues(initial: readonly Statement[], { iterate, notation: { first } }: UpdateRule): void {
  const start = initial.flatMap(targetsOf).find(({ variable }) => variable === iterate);
  if (start)
    fail(
      start.span,
      'the problem provides the initial point',
      `Leave this line out, and measure from the initial point: write |${iterate.name}_${first} - ${iterate.name}*| for |${iterate.name}*|. For your own function, write parameters: { x0: '...' }.`,
    );
  const pending = new Set(initial.flatMap(targetsOf).map(({ variable }) => variable));
  for (const statement of initial) {
    const early = expressionsOf(statement)
      .flatMap(references)
      .find(({ variable }) => pending.has(variable));
    if (early)
      fail(
        early.span,
        `the initial value of ${early.variable.name} is used before it is set`,
        'Move the line that sets it before this one.',
      );
    const later = expressionsOf(statement)
      .flatMap(references)
      .find((use) => use.variable.role === 'state' && (constantIndex(timeOf(use)!) ?? 1) > 0);
    if (later) fail(later.span, `"${spanText(later.span)}" does not exist before the first iteration`);
    for (const { variable } of targetsOf(statement)) pending.delete(variable);
  }
}

function validateOrder(steps: readonly Statement[], repeated: ReadonlySet<Statement>): void {
  const assigned = new Set<Variable>();
  for (const statement of steps) {
    if (statement.kind === 'choose') for (const { variable } of statement.targets) assigned.add(variable);
    const operands =
      statement.kind === 'assign'
        ? [...indicesOf(statement.target), explicitStep(statement.target, statement.value)]
        : expressionsOf(statement);
    for (const use of operands.flatMap(references)) validateUse(use, assigned);
    if (statement.kind !== 'assign') continue;
    const { target, value, each } = statement;
    if (target.variable.role === 'state' && repeated.has(statement) && !assigned.has(target.variable))
      fail(
        target.span,
        'a loop can only update a variable that was set before it',
        'Write y = x; m times: y = y - eta*∇f(y); x+ = y.',
      );
    const other =
      each &&
      references(value).find(
        (use) => use.variable === target.variable && isSame(timeOf(use)!, timeOf(target)!) && !isSame(use, target),
      );
    if (other)
      fail(
        other.span,
        `"${spanText(other.span)}" may already have been overwritten by this line`,
        'Assign the result to a new name.',
      );
    assigned.add(target.variable);
  }
}

function validateUse(use: Reference, assigned: ReadonlySet<Variable>): void {
  const { variable, span } = use;
  if (variable.role !== 'state' && variable.role !== 'local') return;
  const offset = offsetFrom(timeOf(use)!, COUNTER);
  const newest = Number(variable.role === 'state');
  if (offset !== undefined && offset > newest)
    fail(
      span,
      `"${spanText(span)}" belongs to a later iteration`,
      'Shift its index, as in u_k - u_{k-1} for u_{k+1} - u_k.',
    );
  if (offset === newest && !assigned.has(variable))
    fail(
      span,
      `"${spanText(span)}" is used before it is computed`,
      `Move the line that computes ${variable.name} before this one.`,
    );
}

/** A method may use f_i(x*), which some step sizes assume to be known, but not the minimizer itself. */
function rejectUnavailable(expr: Expr): void {
  if (isQuery(expr, 'value') && expr.indexCount === 1 && isQuery(expr.args[0], 'minimizer')) return;
  if (isQuery(expr, 'minimizer')) fail(expr.span, 'an update rule cannot use the minimizer');
  if (expr.op === 'statistic' || expr.op === 'placeholder' || isApply(expr, 'tendsTo', 'iff'))
    fail(expr.span, `an update rule cannot use "${spanText(expr.span)}"`);
  for (const arg of expr.args) rejectUnavailable(arg);
}

/** The engines find a stationary point, which need not be a minimizer if the objective has a concave part. */
function rejectConcave(expr: Expr): void {
  if (expr.op !== 'minimize') return;
  const terms = objectiveTerms(expr.args[0], expr.variable) ?? [];
  const squares = terms.filter(({ kind }) => kind === 'square');
  const subtractsFunction = terms.some(({ kind, factor }) => kind === 'function' && isNegated(factor));
  if (subtractsFunction || (squares.length > 0 && squares.every(({ factor }) => isNegated(factor))))
    fail(
      expr.span,
      'a minimum with a negative multiple of a function or of a squared distance is not supported',
      'Check the signs. A proximal step minimizes f(u) + |u - x|^2/(2*eta).',
    );
}

/** Tests whether a product has an odd number of minus signs. */
const isNegated = (factor: Expr): boolean =>
  isApply(factor, 'negate', 'multiply', 'divide', 'divideOrZero') &&
  factor.args.reduce((isOdd, arg) => isOdd !== isNegated(arg), factor.primitive === 'negate');

/** Next to `S_{k+1} = ...`, the line `x_k = x_{k-1} - ...` would make x_{-1} the initial point. */
function rejectMixedCounting(steps: readonly Statement[], { iterate, variables, notation }: UpdateRule): void {
  const hasPointAhead = variables.some(
    ({ role, isPosition, isShifted }) => role === 'state' && isPosition && !isShifted,
  );
  if (!iterate.isShifted || notation.first === 1 || hasPointAhead) return;
  const { name } = iterate;
  fail(
    steps.flatMap(targetsOf).find(({ variable }) => variable === iterate)!.span,
    `it is not clear whether the initial point is ${name}_0 or ${name}_{-1}`,
    `Let all lines compute the values of iteration ${notation.counter}, or all those of ${notation.counter} + 1.`,
  );
}

/** `z+ = z/2` without an initial value is most likely meant as a vector. */
function rejectZeroState(steps: readonly Statement[], initial: readonly Statement[]): void {
  const updates = steps.filter((step) => step.kind === 'assign');
  for (const { target, value } of updates) {
    const { variable } = target;
    const writes = [...initial, ...updates].flatMap(targetsOf).filter((other) => other.variable === variable);
    if (variable.role !== 'state' || !isScalar(target) || writes.length > 1) continue;
    const values = new GenericValues();
    values.set(variable, 0);
    const initialValue = `${variable.name}${indicesOf(target).length > 0 ? '_i' : ''}0`;
    if (values.of(value) === 0)
      fail(
        target.span,
        `${variable.name} would start at 0 and stay there`,
        'A line of the method can give an initial value.',
        adding('method', `${initialValue} = 1`),
        adding('method', `${initialValue} = x0`),
      );
  }
}

/** The default 0 would be one of the values in a running minimum, or in the maximum of numbers that can be negative. */
function rejectMissingRecord(steps: readonly Statement[], initial: readonly Statement[]): void {
  const started = initial.flatMap(targetsOf).map(({ variable }) => variable);
  for (const { target, value } of steps.filter((step) => step.kind === 'assign')) {
    const { variable, span } = target;
    if (variable.role !== 'state' || !isScalar(target) || started.includes(variable)) continue;
    const values = new GenericValues();
    values.set(variable, 0);
    const isOld = (operand: Expr): boolean => mentions(operand, variable) && values.of(operand) === 0;
    const isSelection = (part: Expr): boolean =>
      isApply(part, 'min', '<', '<=', '>', '>=') || (isApply(part, 'max') && !isNonNegative(part));
    if (subexpressions(value).some((part) => isSelection(part) && part.args.some(isOld)))
      fail(
        span,
        `${variable.name} needs an initial value`,
        'A line of the method can give it. For the best value so far, write min_{j<=k} f(x_j).',
      );
  }
}

/** A state that keeps the gradient at the iterate could start at 0 as well as at the first gradient. */
function rejectMissingGradient(
  steps: readonly Statement[],
  initial: readonly Statement[],
  { iterate, notation: { first, objective } }: UpdateRule,
): void {
  const uses = steps.flatMap(expressionsOf).flatMap(references);
  for (const { target, value } of steps.filter((step) => step.kind === 'assign')) {
    const { variable } = target;
    if (!isQuery(value, 'gradient', 'sample') || variable.role !== 'state' || variable.axes.length > 1) continue;
    const [point] = value.args;
    const isAtNext = point.op === 'variable' && point.variable === iterate && offsetFrom(timeOf(point)!, COUNTER) === 1;
    const old = uses.find((use) => use.variable === variable && offsetFrom(timeOf(use)!, COUNTER) === 0);
    const hasStart = initial.flatMap(targetsOf).some((target) => target.variable === variable);
    if (!old || hasStart || !(isAtNext || variable.isShifted)) continue;
    const start = `${variable.name}_{${first - shiftOf(variable)}}`;
    fail(
      old.span,
      `"${spanText(old.span)}" has no value in the first iteration`,
      'A line of the method can give an initial value.',
      adding('method', `${start} = ∇${objective}(${iterate.name}_${first})`),
      adding('method', `${start} = 0`),
    );
  }
}

/** Rejects a step size such as 1/k, which is infinite in the first iteration. */
function rejectZeroDivisor(steps: readonly Statement[], { iterate, notation }: UpdateRule): void {
  const assignments = steps.filter((step) => step.kind === 'assign');
  const valuesOf = (expr: Expr): Expr[] => {
    const writes =
      expr.op === 'variable' && expr.variable.role === 'local' && isVariable(timeOf(expr)!, COUNTER)
        ? assignments.filter(({ target }) => target.variable === expr.variable)
        : [];
    return writes.length === 1 ? [writes[0].value] : [];
  };
  // A conditional, a minimum or a second division can absorb an infinity, so the search stops there.
  const divisors = (expr: Expr): Expr[] => {
    if (isApply(expr, 'divide', 'divideOrZero')) return [...divisors(expr.args[0]), expr.args[1]];
    return (isApply(expr, 'add', 'subtract', 'multiply', 'negate') ? expr.args : valuesOf(expr)).flatMap(divisors);
  };
  const isZeroAtStart = (expr: Expr): boolean => {
    if (isApply(expr, 'multiply', 'sqrt')) return expr.args.some(isZeroAtStart);
    if (isApply(expr, 'power'))
      return expr.args[1].op === 'literal' && Number(expr.args[1].digits) > 0 && isZeroAtStart(expr.args[0]);
    return isVariable(expr, COUNTER) || valuesOf(expr).some(isZeroAtStart);
  };
  const zero = assignments
    .filter(({ target }) => target.variable === iterate)
    .flatMap(({ value }) => divisors(value))
    .find(isZeroAtStart);
  if (zero)
    fail(
      zero.span,
      `the divisor "${spanText(zero.span)}" is 0 in the first iteration`,
      'Iterations are counted from 0, unless the theorem has notation: { first: 1 }.',
      adding('method', `${notation.counter} >= 1`, 'if your source counts from 1'),
    );
}
