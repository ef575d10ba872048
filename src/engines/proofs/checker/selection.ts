/**
 * Recognizes a point that the run selects among its workers: one of them, or a mean with weights that depend on the
 * run.
 *
 *     m = argmin_i f(y_i);  z = y_m                              the candidates are the y_i
 *     w_i = |∇f(y_i)|;  z = (sum_i w_i*(y_i - x))/(sum_i w_i)    the candidates are the y_i - x
 *
 * The scores f(y_i) and the weights w_i depend on the run, so they cannot be coefficients, and are never evaluated. A
 * proof only learns that z is a convex combination of the p candidates. Their deviations from their mean sum to 0, so
 * the square of each is at most p - 1 times their variance. By convexity, the same holds for the deviation of z.
 *
 * The obvious model of y_m, a table that is read at a random index, would be wrong: the winner's noise is not unbiased.
 */

import { NOW, reference } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Statement as Line, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import { isDraw } from '../../../language/ir/randomness.ts';
import * as IR from '../../../language/ir/traverse.ts';

type Assignment = Extract<Line, { kind: 'assign' }>;

export interface Selection {
  /** The argmin, the argmax or the weighted sum over the candidates. */
  readonly over: ExprOf<'reduce'>;
  /** The candidate at the index of `over`. */
  readonly candidate: Expr;
}

/** Returns the line that sets a variable, if no other line does, not even at the start, and it is not in a loop. */
function soleLineOf(variable: Variable, { statements }: UpdateRule): Assignment | undefined {
  const setsVariable = (line: Line): boolean => IR.targetsOf(line).some((target) => target.variable === variable);
  const [line, other] = IR.allStatements(statements).filter(setsVariable);
  return !other && statements.includes(line) && line.kind === 'assign' ? line : undefined;
}

/** Replaces a number that the current iteration has computed by its formula. */
function formulaOf(expr: Expr, rule: UpdateRule): Expr {
  const isLocal = expr.op === 'variable' && expr.variable.role === 'local' && IR.isSame(IR.timeOf(expr)!, NOW);
  return (isLocal && soleLineOf(expr.variable, rule)?.value) || expr;
}

const isOverWorkers = (expr: Expr, ...kinds: readonly ExprOf<'reduce'>['by'][]): boolean =>
  expr.op === 'reduce' && kinds.includes(expr.by) && expr.index.sort !== 'iteration' && IR.isLiteral(expr.args[0], 1);

/** Tests for a line that sets a number which a proof does not evaluate. It must not hide a random draw. */
export function isScore(line: Line): boolean {
  if (line.kind !== 'assign' || line.target.variable.role !== 'local' || !IR.isScalar(line.target)) return false;
  const isOfWorkers = line.each !== undefined || isOverWorkers(line.value, 'min', 'max', 'argmin', 'argmax');
  return isOfWorkers && !IR.contains(line.value, isDraw);
}

/** Tests whether a number is nonnegative by its form alone. */
function isWeight(use: Expr, rule: UpdateRule): boolean {
  const expr = formulaOf(use, rule);
  const areWeights = (parts: readonly Expr[]): boolean => parts.every((part) => isWeight(part, rule));
  if (expr.op === 'if') return areWeights(expr.args.slice(1));
  if (isOverWorkers(expr, 'min', 'max')) return isWeight(expr.args[2], rule);
  if (IR.isApply(expr, 'add', 'multiply', 'divide', 'divideOrZero')) return areWeights(expr.args);
  return expr.op === 'norm' || (expr.op === 'literal' && Number(expr.digits) > 0) || IR.isApply(expr, 'exp');
}

/** Recognizes `y_m` after `m = argmin_i ...` or `m = argmax_i ...`. */
function bestWorkerOf(expr: Expr, rule: UpdateRule): Selection | undefined {
  if (expr.op !== 'variable' || IR.indicesOf(expr).length !== 1) return undefined;
  const over = formulaOf(expr.args[0], rule);
  if (over.op !== 'reduce' || !isOverWorkers(over, 'argmin', 'argmax')) return undefined;
  return { over, candidate: { ...expr, args: expr.args.with(0, reference(over.index)) } };
}

/** Recognizes `(sum_i w_i*y_i)/(sum_i w_i)` for w_i >= 0. */
function weightedMeanOf(expr: Expr, rule: UpdateRule): Selection | undefined {
  const [over, divisor] = IR.isApply(expr, 'divideOrZero') ? expr.args : [];
  if (over?.op !== 'reduce' || !isOverWorkers(over, 'sum') || !IR.isApply(over.args[2], 'multiply')) return undefined;
  const [weight, candidate] = over.args[2].args;
  const totalWeight = { ...over, type: weight.type, args: over.args.with(2, weight) };
  const isMean = IR.isScalar(weight) && IR.isSame(divisor, totalWeight) && isWeight(weight, rule);
  return isMean ? { over, candidate } : undefined;
}

/** Returns the selection that a vector is, unless its scores or weights contain a draw. */
export function selectionOf(expr: Expr, rule: UpdateRule): Selection | undefined {
  const selection = bestWorkerOf(expr, rule) ?? weightedMeanOf(expr, rule);
  return selection && !IR.contains(expr, isDraw) ? selection : undefined;
}

/** Tests for `argmin_i f(y_i+)` with the candidates y_i+. */
function isByNextLoss({ over, candidate }: Selection): boolean {
  const loss = over.args[2];
  const isLoss = IR.isQuery(loss, 'value') && loss.of!.role === 'objective' && loss.indexCount === 0;
  const isNext = candidate.op === 'variable' && IR.isSame(IR.timeOf(candidate)!, IR.plus(NOW, 1));
  return over.by === 'argmin' && isLoss && isNext && IR.isSame(loss.args[0], candidate);
}

/** Tests whether the workers' line has the same meaning at the iterate's line, and for one worker as for all. */
function canRepeatForLeader(workers: Assignment, iterate: Assignment, { statements }: UpdateRule): boolean {
  const between = statements.slice(statements.indexOf(workers) + 1, statements.indexOf(iterate));
  // The leader's sample is that of an unknown worker, which no other draw may name.
  const draws = IR.allStatements(statements)
    .flatMap(IR.expressionsOf)
    .flatMap((expr) => IR.subexpressions(expr))
    .filter(isDraw);
  const isOwnSample = (draw: Expr): boolean =>
    IR.isQuery(draw, 'sample') &&
    IR.isVariable(draw.args.at(-1)!, workers.each!) &&
    IR.subexpressions(workers.value).includes(draw);
  const hasSum = IR.contains(workers.value, ({ op }) => op === 'reduce');
  return between.every(isScore) && draws.every(isOwnSample) && !hasSum;
}

/**
 * For `x+ = y_m+` with `m = argmin_i f(y_i+)`, returns the line for y_i+ with x in place of y_i. All workers start at
 * x_0, so x is always one of them, and this is its step. Its index is known before its sample is drawn.
 */
export function leaderStepOf(expr: Expr, selection: Selection, rule: UpdateRule): Assignment | undefined {
  const iterate = soleLineOf(rule.iterate, rule);
  if (iterate?.value !== expr || expr.op !== 'variable' || !isByNextLoss(selection)) return undefined;
  const { variable } = expr;
  const workers = soleLineOf(variable, rule);
  if (!workers?.each || !variable.isPosition || !canRepeatForLeader(workers, iterate, rule)) return undefined;
  const worker = reference(variable, [reference(workers.each), NOW]);
  const leader = reference(rule.iterate, [NOW]);
  return { ...workers, value: IR.rewrite(workers.value, (part) => (IR.isSame(part, worker) ? leader : undefined)) };
}
