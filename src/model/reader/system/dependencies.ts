/** Finds what an expression of a system depends on, and from which iteration on it has a value. */

import { maxOf } from '../../../common/arrays.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { type Visited, valuesFor } from '../../../language/ir/randomness.ts';
import { constantIndex, isApply, offsetFrom, subexpressions } from '../../../language/ir/traverse.ts';

/** The range of an index is checked whenever a member is computed. */
const declaredSizes = ({ axes, equations }: Variable): Expr[] =>
  equations ? axes.flatMap(({ size, isDeclared }) => (size && isDeclared ? size : [])) : [];

/** Returns all nodes that the value of an expression may depend on. */
export function reachedBy(expr: Expr): Expr[] {
  const roots = new Set([expr]);
  const visited: Visited = new Set();
  const parts: Expr[] = [];
  for (const root of roots)
    for (const part of subexpressions(root)) {
      parts.push(part);
      if (part.op === 'variable')
        for (const value of [...valuesFor(part, visited), ...declaredSizes(part.variable)]) roots.add(value);
      if (part.op === 'call' || part.op === 'derivative') roots.add(part.callee.body);
    }
  return parts;
}

/** Returns the first iteration from `start` on in which all terms of some formulas exist. */
export function firstIterationOf(formulas: readonly Expr[], start: number): number {
  const first = Math.max(start, maxOf(formulas.map((formula) => firstValid(formula, COUNTER, start))));
  return first === start ? start : firstIterationOf(formulas, first);
}

/**
 * Returns the smallest value of an index at which all terms of an expression exist.
 *
 * @param from - The first value that is in question. A divisor that is 0 later on removes no earlier values.
 */
function firstValid(expr: Expr, index: Variable, from: number, active: ReadonlySet<Variable> = new Set()): number {
  const above = (least: number, at: Expr): number => least - (offsetFrom(at, index) ?? Infinity);
  const own = (): number[] => {
    if (isApply(expr, 'divide')) return above(0, expr.args[1]) === from ? [from + 1] : [];
    if (expr.op === 'reduce' && expr.by !== 'sum' && expr.by !== 'prod')
      return [above(constantIndex(expr.args[0]) ?? -Infinity, expr.args[1])];
    if (expr.op !== 'variable' || !expr.variable.equations || active.has(expr.variable)) return [];
    const { axes, equations } = expr.variable;
    // The line that starts an inner loop also applies in every iteration.
    return equations.flatMap(({ pattern, value }) =>
      pattern.map((bound, axis) => {
        const offset = typeof bound === 'number' ? undefined : offsetFrom(expr.args[axis], index);
        if (typeof bound === 'number' || offset === undefined) return -Infinity;
        const hasStart = equations.some((equation) => typeof equation.pattern[axis] === 'number');
        const ofRule = hasStart
          ? -Infinity
          : firstValid(value, bound.index, from + offset - bound.offset, new Set([...active, expr.variable])) +
            bound.offset;
        return above(Math.max(axes[axis].first ?? -Infinity, ofRule), expr.args[axis]);
      }),
    );
  };
  // A conditional may treat the first iterations separately.
  const args = expr.op === 'if' ? expr.args.slice(0, 1) : expr.args;
  return Math.max(-Infinity, maxOf(own()), maxOf(args.map((arg) => firstValid(arg, index, from, active))));
}
