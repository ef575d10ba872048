/** Finds out after how many iterations all the values that an expression refers to exist. */

import { maxOf } from '../../common/arrays.ts';
import { COUNTER, HORIZON } from './build.ts';
import { valueAt } from './expand.ts';
import type { Expr, ExprOf, Reference } from './nodes.ts';
import {
  constantIndex,
  contains,
  hasTime,
  isApply,
  isVariable,
  mentions,
  offsetFrom,
  plus,
  references,
  substitute,
  timeOf,
} from './traverse.ts';

/** The latest and the earliest iterations that an expression needs. An offset is -Infinity if there is no such use. */
export interface Availability {
  /** The largest c such that the expression needs k + c iterations. */
  readonly offset: number;
  /** The smallest c such that it uses a value of iteration k + c outside of a sum. */
  readonly earliest: number;
  /** The largest c such that it needs T + c iterations. */
  readonly horizonOffset: number;
  /** The largest constant number of iterations that it needs. */
  readonly fixed: number;
  /** A use whose iteration cannot be bounded, such as x_{2*k}. */
  readonly unbounded?: Reference;
}

export const isOfRun = ({ variable: { role } }: Reference): boolean =>
  role === 'state' || role === 'local' || role === 'measure';

export function availableAfter(expr: Expr): Availability {
  const found = {
    offset: -Infinity,
    earliest: Infinity,
    horizonOffset: -Infinity,
    fixed: 0,
    unbounded: undefined as Reference | undefined,
  };
  const visit = (part: Expr, sums: readonly Expr[]): void => {
    for (const arg of part.args) visit(arg, part.op === 'reduce' && arg === part.args[2] ? [part, ...sums] : sums);
    if (part.op !== 'variable' || !isOfRun(part)) return;
    const time = timeOf(part)!;
    const latest = plus(sums.reduce(atLatest, time), Number(part.variable.role === 'local'));
    const offset = offsetFrom(latest, COUNTER);
    const horizonOffset = offsetFrom(latest, HORIZON);
    const fixed = constantIndex(latest);
    if (offset !== undefined) found.offset = Math.max(found.offset, offset);
    else if (horizonOffset !== undefined) found.horizonOffset = Math.max(found.horizonOffset, horizonOffset);
    else if (fixed !== undefined) found.fixed = Math.max(found.fixed, fixed);
    else found.unbounded ??= part;
    found.earliest = Math.min(found.earliest, offsetFrom(time, COUNTER) ?? Infinity);
  };
  visit(expr, []);
  return found;
}

const decreasesWith = (time: Expr, { index }: ExprOf<'reduce'>): boolean =>
  contains(time, (part) => isApply(part, 'subtract') && isVariable(part.args[1], index));

/** Returns each value of the run that the index of a sum selects, at the earliest iteration that the sum reaches. */
export const earliestUses = (sum: ExprOf<'reduce'>): { use: Reference; time: Expr }[] =>
  references(sum.args[2])
    .filter((use) => isOfRun(use) && mentions(timeOf(use)!, sum.index))
    .map((use) => ({
      use,
      time: substitute(timeOf(use)!, sum.index, sum.args[decreasesWith(timeOf(use)!, sum) ? 1 : 0]),
    }));

/**
 * Returns the largest c such that an expression has a definition or a step size of iteration k - c. Its formula could
 * be evaluated before the start, but the sequence has no such term. A conditional may treat the first iterations
 * separately.
 */
export function lagOfDefinitions(expr: Expr): number {
  if (expr.op === 'if') return 0;
  if (expr.op !== 'variable' || isOfRun(expr) || !hasTime(expr.variable))
    return Math.max(0, maxOf(expr.args.map(lagOfDefinitions)));
  const { equations } = expr.variable;
  const own = -(offsetFrom(timeOf(expr)!, COUNTER) ?? 0);
  return Math.max(own, equations ? lagOfDefinitions(valueAt(equations, expr.args)) : 0);
}

/** Replaces the index of a sum in an iteration by the limit at which that iteration is latest. */
function atLatest(time: Expr, sum: Expr): Expr {
  if (sum.op !== 'reduce' || !mentions(time, sum.index)) return time;
  const isDecreasing = decreasesWith(time, sum);
  const latest = substitute(time, sum.index, sum.args[isDecreasing ? 0 : 1]);
  return offsetFrom(time, sum.index) !== undefined || isDecreasing ? latest : time;
}
