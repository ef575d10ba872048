/**
 * Decides which values depend on a random draw, and so may differ between two runs on the same problem.
 *
 * Take this method, in which g is a stochastic gradient:
 *
 *     a_0 = 1;   y = x - a*∇f(x);   x+ = y - a*g(y);   a+ = a/2
 *
 * `markRandomVariables` sets `randomFrom`, the first iteration in which a variable may be random:
 *
 *                      a           x           y
 *     at first         Infinity    Infinity    Infinity
 *     after pass 1     Infinity    1           Infinity      the line of x calls g, but x_0 is given
 *     after pass 2     Infinity    1           0             the line of y reads x
 *
 * One pass is not enough: the line of y has no draw, and x becomes random only in a later line. Afterwards `isRandom`
 * is false for x_0 and a_k, and true for x_1, x_k and y_k. It errs on the side of true: y is computed within an
 * iteration, and such a variable is marked from 0 on, although y_0 is the same in every run.
 *
 * A definition has no mark. `isRandom` follows the equations that may apply to its indices:
 *
 *     z_t ~ normal;   b_0 = 1;   b_1 = 2*b_0;   b_{t+1} = b_t + z_t
 *
 *     b_1    reads 2*b_0, then 1      false
 *     b_2    reads b_1 + z_1          true
 */

import { literal } from './build.ts';
import type { Equation, Expr, Reference, Statement, UpdateRule, Variable } from './nodes.ts';
import {
  constantIndex,
  contains,
  expressionsOf,
  isInitial,
  isQuery,
  substitute,
  targetsOf,
  timeOf,
} from './traverse.ts';

/** Tests for a draw, or for a query that an oracle may answer at random. */
export const isDraw = (expr: Expr): boolean =>
  (expr.op === 'draw' && !expr.arbitrary) ||
  isQuery(expr, 'sample', 'compress', 'inexactGradient', 'randomMixingWeight');

/** Tests whether the value of an expression depends on a draw, directly or through its variables. */
export const isRandom = (expr: Expr): boolean => contains(expr, isRandomNode);

/**
 * Tests whether a node is random even if its operands are not.
 *
 * @param visited - The equations that have been examined, since a definition may be recursive.
 */
export function isRandomNode(expr: Expr, visited: Visited = new Set()): boolean {
  const isRandomValue = (value: Expr): boolean => contains(value, (part) => isRandomNode(part, visited));
  if (expr.op === 'call' || expr.op === 'derivative') return isRandomValue(expr.callee.body);
  if (expr.op !== 'variable') return isDraw(expr);

  // A variable of a run is random from its mark on. An index that is not a constant may be any iteration.
  const { role, randomFrom } = expr.variable;
  if (role === 'state' || role === 'local' || role === 'measure') {
    // Code has no equations to read. Its first value of a local variable is computed in the first iteration.
    const first = randomFrom ?? (role === 'local' ? 0 : 1);
    const time = timeOf(expr);
    const iteration = time && constantIndex(time);
    return iteration === undefined ? first < Infinity : iteration >= first;
  }

  // A definition is random if one of its right sides is. Any other variable has none.
  return valuesFor(expr, visited).some(isRandomValue);
}

/** The right sides that have been examined: for all indices, or by their key for some fixed ones. */
export type Visited = Set<Equation | string>;

/** Fixed indices are followed this often, since a recurrence without an initial value has no end. */
const MOST_FIXED_USES = 64;

/** Returns the right sides that may give a use of a definition its value, unless they have been visited. */
export function valuesFor({ variable, args }: Reference, visited: Visited): Expr[] {
  const indices = args.map(constantIndex);
  const isFixed = indices.some((index) => index !== undefined) && visited.size < MOST_FIXED_USES;
  return equationsFor(variable.equations ?? [], args).flatMap((equation) => {
    const key = isFixed ? `${variable.id} ${variable.equations!.indexOf(equation)} ${indices}` : equation;
    if (visited.has(equation) || visited.has(key)) return [];
    visited.add(key);
    // Substitute the fixed indices: for b_2, the equation of b_{t+1} has t = 1.
    return equation.pattern.reduce<Expr>((value, bound, axis) => {
      const index = isFixed ? indices[axis] : undefined;
      return typeof bound === 'number' || index === undefined
        ? value
        : substitute(value, bound.index, literal(index - bound.offset));
    }, equation.value);
  });
}

/** Returns the equations of a definition that may apply to some indices. */
function equationsFor(equations: readonly Equation[], indices: readonly Expr[]): readonly Equation[] {
  const values = indices.map(constantIndex);
  const possible = equations.filter(({ pattern }) =>
    pattern.every((index, axis) => typeof index !== 'number' || (values[axis] ?? index) === index),
  );
  // The first equation that matches applies, so none after a certain match is needed.
  const certain = possible.findIndex(({ pattern }) =>
    pattern.every((index, axis) => typeof index !== 'number' || values[axis] === index),
  );
  return certain < 0 ? possible : possible.slice(0, certain + 1);
}

/** Sets `randomFrom` for the variables of a method, by a fixed-point iteration over its statements. */
export function markRandomVariables({ variables, statements }: UpdateRule): void {
  for (const variable of variables) variable.randomFrom = Infinity;
  let hasChanged = true;
  const mark = (variable: Variable, from: number): void => {
    if (from >= (variable.randomFrom ?? Infinity)) return;
    variable.randomFrom = from;
    hasChanged = true;
  };
  const visit = (statement: Statement, isInRandomLoop: boolean): void => {
    // An adversary may react to every earlier draw.
    const isAdaptive = statement.kind === 'choose' && !isInitial(statement);
    const dependsOnDraw = isInRandomLoop || isAdaptive || expressionsOf(statement).some(isRandom);
    if (statement.kind === 'repeat') for (const inner of statement.body) visit(inner, dependsOnDraw);
    if (!dependsOnDraw) return;
    for (const { variable } of targetsOf(statement))
      mark(variable, variable.role === 'local' || isInitial(statement) ? 0 : 1);
  };
  while (hasChanged) {
    hasChanged = false;
    for (const statement of statements) visit(statement, false);
  }
}
