/**
 * Recognizes the conditions of `any` lines that can be met in every run. Any other condition could contradict itself or
 * restrict the problem, and so prove a false claim.
 */

import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import { isDraw } from '../../../language/ir/randomness.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Environment, Evaluator } from './evaluator.ts';
import { reject } from './field.ts';

/**
 * Rejects a condition unless it is `|v - c| <= r` or its square, for a free vector v and r >= 0, so that v = c meets
 * it.
 *
 * @param free - The chosen vectors on which nothing depends yet.
 * @returns The vectors that remain free for further conditions.
 */
export function expectSatisfiable(
  condition: Expr,
  free: readonly Reference[],
  run: Evaluator,
  env: Environment,
): Reference[] {
  const [distance, radius] = IR.isApply(condition, '>=') ? condition.args.toReversed() : condition.args;
  const difference = distance.op === 'norm' ? distance.args[0] : IR.squaredNormOf(distance);
  const isBall =
    IR.isApply(condition, '<=', '>=') &&
    difference !== undefined &&
    // A draw in the condition comes after the choice, which cannot follow it.
    !IR.contains(difference, isDraw) &&
    free.some((target) => isTranslateOf(difference, target));
  if (!isBall || !isNonnegative(radius, run, env))
    return reject(
      `the condition ${run.text(condition)} is not seen to have a solution in every run; write it as |v - c| <= r with r >= 0`,
    );
  return free.filter((target) => !dependsOn(difference, target));
}

/** Tests for a use of a chosen variable, other than of its values in earlier iterations. */
function dependsOn(expr: Expr, target: Reference): boolean {
  const offsetOf = (use: Reference): number => IR.offsetFrom(IR.timeOf(use)!, COUNTER) ?? Infinity;
  return IR.references(expr).some((use) => use.variable === target.variable && offsetOf(use) >= offsetOf(target));
}

/** Tests for v + c or -v + c, where c does not depend on v. */
function isTranslateOf(expr: Expr, target: Reference): boolean {
  if (!IR.isApply(expr, 'add', 'subtract', 'negate')) return IR.isSame(expr, target);
  const terms = expr.args.filter((term) => dependsOn(term, target));
  return terms.length === 1 && isTranslateOf(terms[0], target);
}

/** The sign must hold in every run. The form of a value would only show the sign of its expectation. */
function isNonnegative(expr: Expr, run: Evaluator, env: Environment): boolean {
  if (expr.op === 'norm' || IR.squaredNormOf(expr)) return true;
  if (expr.op === 'reduce') return isNonnegative(expr.args[2], run, env);
  const keepsSign = IR.isApply(expr, 'add', 'multiply', 'divide', 'divideOrZero', 'sqrt');
  if (keepsSign && expr.args.every((operand) => isNonnegative(operand, run, env))) return true;
  return run.scalar(expr, env).number !== undefined && run.signOf(expr, env) !== undefined;
}
