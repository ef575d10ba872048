/** Finds the expressions that are never negative. */

import { apply } from './build.ts';
import type { Expr, Statement, Variable } from './nodes.ts';
import { allStatements, isApply, isLiteral, isQuery, isSame } from './traverse.ts';

export interface KnownSigns {
  /** The functions that are assumed to be convex. */
  readonly convex: ReadonlySet<string>;
  /** The constants and parameters that are positive. */
  readonly positive: ReadonlySet<string>;
  readonly statements: readonly Statement[];
}

/**
 * Returns true only if the form of an expression shows that it is never negative.
 *
 * @param signs - What is known about the symbols. Without it, every symbol is taken to be positive.
 * @param assumed - States that are nonnegative by induction.
 */
export function isNonNegative(expr: Expr, signs?: KnownSigns, assumed: ReadonlySet<Variable> = new Set()): boolean {
  const areAll = (all: readonly Expr[], known = assumed): boolean =>
    all.every((operand) => isNonNegative(operand, signs, known));
  if (expr.op === 'norm' || expr.op === 'literal' || expr.op === 'constant' || isApply(expr, 'abs', 'square', 'exp'))
    return true;
  if (expr.op === 'variable') {
    if (!signs) return true;
    const { variable } = expr;
    if (variable.role !== 'state' && variable.role !== 'local') return signs.positive.has(variable.name);
    const values = allStatements(signs.statements).flatMap((statement) =>
      statement.kind === 'assign' && statement.target.variable === variable ? statement.value : [],
    );
    return assumed.has(variable) || (values.length > 0 && areAll(values, new Set([...assumed, variable])));
  }
  if (expr.op === 'reduce') return areAll([expr.args[2]]);
  if (isApply(expr, 'power')) return isLiteral(expr.args[1], 2) || areAll(expr.args.slice(0, 1));
  if (isApply(expr, 'subtract')) return signs?.convex.has(divergenceIn(expr) ?? '') ?? false;
  return (
    isApply(expr, 'add', 'multiply', 'divide', 'divideOrZero', 'sqrt', 'min', 'max', 'floor', 'ceil') &&
    areAll(expr.args)
  );
}

/** Returns the p of a Bregman divergence p(a) - p(b) - <∇p(b), a - b>, which is nonnegative if p is convex. */
function divergenceIn({ args: [values, slope] }: Expr): string | undefined {
  if (!isApply(values, 'subtract') || !isApply(slope, 'inner')) return undefined;
  const [above, below] = values.args;
  if (!isQuery(above, 'value') || !isQuery(below, 'value') || above.indexCount > 0) return undefined;
  const [a] = above.args;
  const [b] = below.args;
  const isDivergence =
    isSame(below, { ...above, args: [b] }) &&
    isSame(slope.args[0], { ...below, query: 'gradient' }) &&
    isSame(slope.args[1], apply('subtract', [a, b]));
  return isDivergence ? above.of!.symbol : undefined;
}
