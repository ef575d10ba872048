/**
 * Generates the small changes to one line of an update rule that implementations make by mistake or by choice. A line
 * is an assignment such as `m+ = beta*m + g(x)`. Each variable in it has a time: NOW for `m`, NEXT for `m+`, and
 * INITIAL for `m0`.
 */

import { COUNTER, conditional, literal, NOW } from '../../language/ir/build.js';
import { operation, symbolic } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { hasSameShape } from '../../language/ir/shape.js';
import { isApply, isScalar, isVariable } from '../../language/ir/traverse.js';
import type { OptimizerRule } from './openRun.js';
import type { RuleLine } from './ruleLines.js';
import {
  atTime,
  GRADIENT,
  hasTimeOf,
  INITIAL,
  isGradient,
  isMagnitude,
  isNamed,
  NEXT,
  nodesOf,
  operandsOf,
} from './ruleLines.js';

/** The operands that an edit can put into a line. */
interface Operands {
  readonly vectors: readonly Expr[];
  readonly numbers: readonly Expr[];
  /** The constant that keeps a divisor away from 0. */
  readonly eps: Expr;
}

/** Yields each line with one change, and the position of the line. */
export function* editedLines({
  lines,
  settings,
}: OptimizerRule): Generator<{ readonly at: number; readonly by: RuleLine }> {
  const states = lines.flatMap(({ target }) =>
    hasTimeOf(target, NOW) ? [] : [[target.variable.name, target] as const],
  );
  const variables: Expr[] = [...new Map(states).values()].map((state) => atTime(state, NOW));
  variables.push(GRADIENT);
  for (const [at, line] of lines.entries()) {
    const { target, value } = line;
    const operands: Operands = {
      vectors: variables.filter((one) => !isScalar(one)),
      numbers: [...Object.keys(settings).map(symbolic), ...variables.filter(isScalar)],
      eps: 'eps' in settings ? symbolic('eps') : literal(1e-8),
    };
    const values = [...renamings(value, operands), ...edits(value, operands)];
    if (hasTimeOf(target, NEXT) && !isNamed(target, 'x') && !isScalar(target))
      for (const first of [GRADIENT, operation('power', GRADIENT, 2)])
        values.push(conditional(operation('=', NOW, 0), first, value));
    for (const edited of values) yield { at, by: { ...line, value: edited } };
    if (!hasTimeOf(target, INITIAL)) variables.push(target);
  }
}

/** Replaces an operand that occurs more than once by another one, everywhere in the line. */
function* renamings(expr: Expr, { vectors, numbers }: Operands): Generator<Expr> {
  const nodes = nodesOf(expr);
  for (const candidates of [vectors, numbers])
    for (const one of candidates) {
      if (nodes.filter((part) => hasSameShape(part, one)).length < 2) continue;
      for (const other of candidates) if (other !== one) yield replaceAll(expr, one, other);
    }
}

function replaceAll(expr: Expr, old: Expr, replacement: Expr): Expr {
  if (hasSameShape(expr, old)) return replacement;
  return operandsOf(expr).length > 0
    ? { ...expr, args: expr.args.map((arg) => replaceAll(arg, old, replacement)) }
    : expr;
}

/** Yields every expression that is one edit away. */
function* edits(expr: Expr, operands: Operands): Generator<Expr> {
  if (expr.op === 'literal') {
    const value = Number(expr.digits);
    for (const other of [value + 1, value - 1, 2 * value, value / 2]) if (other >= 0) yield literal(other);
    return;
  }
  if (expr.op === 'variable' || isGradient(expr)) return yield* operandEdits(expr, operands);
  yield* operatorEdits(expr, operands.eps);
  for (const [i, arg] of expr.args.entries()) {
    const withArgument = (other: Expr): Expr => ({ ...expr, args: expr.args.with(i, other) });
    if (isApply(expr, 'max', 'sqrt')) yield withArgument(operation('add', arg, operands.eps));
    if (isApply(expr, 'max') && !isScalar(arg)) yield withArgument(literal(0));
    for (const other of edits(arg, operands)) yield withArgument(other);
  }
}

function* operandEdits(operand: Expr, { vectors, numbers }: Operands): Generator<Expr> {
  if (isVariable(operand, COUNTER)) return yield operation('add', operand, 1);
  if (operand.op === 'variable' && operand.variable.name.startsWith('beta')) yield operation('subtract', 1, operand);
  if (hasTimeOf(operand, INITIAL)) return;
  for (const other of isScalar(operand) ? numbers : vectors) if (!hasSameShape(other, operand)) yield other;
}

function* operatorEdits(expr: Expr, eps: Expr): Generator<Expr> {
  const [a, b, c] = expr.args;
  const isQuotient = isApply(expr, 'divide', 'divideOrZero');
  if (isQuotient || isApply(expr, 'add', 'subtract', 'multiply')) yield* [a, b];
  if (isApply(expr, 'power')) yield a;
  if (isApply(expr, 'add')) yield* sumEdits(a, b);
  if (isApply(expr, 'subtract')) yield* [operation('add', a, b), operation('negate', b)];
  if (isApply(expr, 'multiply')) yield operation('divide', a, b);
  if (isQuotient) yield operation('multiply', a, b);
  // Keras and TensorFlow.js guard a division with 1e-7.
  if (isQuotient && hasTimeOf(b, NEXT))
    for (const guard of [eps, 1e-7]) yield operation('divide', a, operation('add', b, guard));
  if (expr.op === 'apply' && !b && !isMagnitude(expr)) yield a;
  if (isApply(expr, 'sqrt') && isApply(a, 'add')) yield operation('add', operation('sqrt', a.args[0]), a.args[1]);
  if (expr.op === 'if') yield* [b, c];
  if (isMagnitude(expr))
    for (const floor of [eps, 1e-6]) yield* [operation('max', expr, floor), operation('add', expr, floor)];
  if (isApply(expr, 'max') && !c) yield operation('add', a, b);
}

/** Includes sqrt(v + eps) for sqrt(v) + eps, and (sqrt(v) + eps)/sqrt(c) for sqrt(v/c) + eps. */
function* sumEdits(a: Expr, b: Expr): Generator<Expr> {
  yield operation('subtract', a, b);
  if (isNamed(b, 'eps')) yield operation('max', a, b);
  if (!isApply(a, 'sqrt')) return;
  const [radicand] = a.args;
  yield operation('sqrt', operation('add', radicand, b));
  yield operation('sqrt', operation('add', radicand, operation('power', b, 2)));
  if (!isApply(radicand, 'divide', 'divideOrZero')) return;
  const [numerator, denominator] = radicand.args.map((part) => operation('sqrt', part));
  yield operation('divide', operation('add', numerator, b), denominator);
}
