/**
 * Interprets the update rule of an optimizer in an open loop, that is, on gradients that are fixed in advance. A rule
 * is a list of assignments such as `m+ = beta*m + g(x)`. Each variable has a time: `m` is its current value, `m+` the
 * next, `m-` the previous, and `m0` the initial one.
 */

import { ownValue } from '../../common/suggestions.js';
import type { Expr, Primitive, Reference } from '../../language/ir/nodes.js';
import { scalarOperation } from '../../language/ir/scalarOperations.js';
import { fail } from '../../language/syntax/source.js';
import { float64 } from '../../numerics/arithmetic.js';
import type { MatrixShape } from '../../numerics/spaces/blocks.js';
import { FORMATS, roundedTo } from './floatPrecision.js';
import type { RuleLine } from './ruleLines.js';
import { hasTimeOf, INITIAL, isGradient, NEXT, PREVIOUS } from './ruleLines.js';

/** Initial weights and a sequence of gradients that does not depend on the weights. */
export interface OpenRun {
  readonly start: readonly number[];
  readonly gradients: readonly (readonly number[])[];
  /** The shape of the weights, which are listed row by row. Default: a vector. */
  readonly shape?: MatrixShape;
}

/** The weights after each step. */
export type RunWeights = readonly (readonly number[])[];

/** The update rule of an optimizer, with values for its hyperparameters. */
export interface OptimizerRule {
  readonly lines: readonly RuleLine[];
  readonly settings: Readonly<Record<string, number>>;
  /** An expression that replaces the gradient in every line, such as a clipped gradient. */
  readonly gradient?: Expr;
  /** Returns the learning rates of the first `steps` steps, if the learning rate is not constant. */
  readonly rates?: (rule: OptimizerRule, steps: number) => readonly number[];
}

type Value = number | readonly number[];
/** The values of the variables in one iteration, by name. `now` also has the hyperparameters. */
interface Values {
  readonly now: Record<string, Value>;
  readonly next: Record<string, Value>;
  readonly previous: Record<string, Value>;
  readonly initial: Record<string, Value>;
  gradient: Value;
  /** The sum of all gradients so far. */
  total: Value;
}

/**
 * Returns the weights after each step. The rule is interpreted rather than compiled: a search tries tens of thousands
 * of rules, and most of them fail in their first step.
 *
 * @param until - Ends the run early if it returns true for the weights after step k.
 * @param forcedWeights - If given, each step continues from these weights instead of the computed ones.
 */
export function openRun(
  rule: OptimizerRule,
  { start, gradients }: OpenRun,
  until?: (x: readonly number[], k: number) => boolean,
  forcedWeights?: RunWeights,
): RunWeights {
  const { lines, settings, gradient } = rule;
  const rates = rule.rates?.(rule, gradients.length);
  const now: Record<string, Value> = { ...settings, x: start };
  const values: Values = { now, next: {}, previous: {}, initial: { x: start }, gradient: 0, total: 0 };
  const steps = lines.filter(({ target }) => !hasTimeOf(target, INITIAL));
  const states = steps.flatMap(({ target }) => (hasTimeOf(target, NEXT) ? target.variable : []));
  for (const { name, isPosition } of states) now[name] ??= isPosition ? start : 0;
  for (const { target, value } of lines)
    if (hasTimeOf(target, INITIAL))
      values.initial[target.variable.name] = now[target.variable.name] = evaluate(value, values);
  for (const { name } of states) values.previous[name] = now[name];
  const trajectory: (readonly number[])[] = [];
  for (let k = 0; k < gradients.length; k++) {
    now.k = k;
    if (rates) now.lr = rates[k];
    values.gradient = gradients[k];
    if (gradient) {
      values.total = broadcast(operationFor('add'), gradients[k], values.total);
      values.gradient = evaluate(gradient, values);
    }
    for (const { target, value } of steps) tableOf(target, values)[target.variable.name] = evaluate(value, values);
    for (const { name } of states) {
      values.previous[name] = now[name];
      now[name] = values.next[name];
    }
    const x = now.x as readonly number[];
    trajectory.push(x);
    if (until?.(x, k)) break;
    if (forcedWeights) now.x = forcedWeights[k];
  }
  return trajectory;
}

function tableOf({ args: [time] }: Reference, values: Values): Record<string, Value> {
  return time === NEXT
    ? values.next
    : time === PREVIOUS
      ? values.previous
      : time === INITIAL
        ? values.initial
        : values.now;
}

function evaluate(expr: Expr, values: Values): Value {
  const [a, b, c] = expr.args;
  switch (expr.op) {
    case 'literal':
      return Number(expr.digits);
    case 'variable':
      return tableOf(expr, values)[expr.variable.name];
    case 'if':
      return evaluate(evaluate(a, values) ? b : c, values);
    case 'norm':
      return Math.hypot(...[evaluate(a, values)].flat());
    case 'reduce':
      return values.total;
    case 'oracle':
      return isGradient(expr) ? values.gradient : unsupported(expr);
    case 'call':
      return broadcast((x) => roundedTo(ownValue(FORMATS, expr.callee.name)!, x), evaluate(a, values), 0);
    case 'apply': {
      const compute = operationFor(expr.primitive === 'inner' ? 'multiply' : expr.primitive);
      let result = broadcast(compute, evaluate(a, values), b ? evaluate(b, values) : 0);
      for (let i = 2; i < expr.args.length; i++) result = broadcast(compute, result, evaluate(expr.args[i], values));
      return expr.primitive === 'inner' ? [result].flat().reduce((x, y) => x + y) : result;
    }
    case 'constant':
    case 'entry':
    case 'tabulate':
    case 'list':
    case 'fill':
    case 'derivative':
    case 'minimize':
    case 'draw':
    case 'statistic':
    case 'placeholder':
      return unsupported(expr);
  }
}

const unsupported = ({ span }: Expr): never => fail(span, 'the update rule of an optimizer cannot use this');

type Operation = (a: number, b: number) => number;

const operations = new Map<Primitive, Operation>();

function operationFor(primitive: Primitive): Operation {
  let operation = operations.get(primitive);
  if (!operation) {
    // A weight without a gradient stays where it is, so 0/0 is 0.
    const compute = scalarOperation(primitive === 'divide' ? 'divideOrZero' : primitive)!;
    operations.set(primitive, (operation = (a, b) => compute(float64, a, b)));
  }
  return operation;
}

/** Applies a scalar operation entry by entry. A scalar operand is used for every entry. */
function broadcast(apply: Operation, a: Value, b: Value): Value {
  if (typeof a === 'object')
    return typeof b === 'object' ? a.map((ai, i) => apply(ai, b[i])) : a.map((ai) => apply(ai, b));
  return typeof b === 'object' ? b.map((bi) => apply(a, bi)) : apply(a, b);
}
