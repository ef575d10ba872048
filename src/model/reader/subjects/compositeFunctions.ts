/**
 * Reads the functions that a theorem's `where` builds from other functions, as in { 'f(x)': 'p(x) - q(x)' }. The
 * theorem makes assumptions about p and q, such as 'convex@p', whose "target" is the name after the @.
 */

import { checkComposite } from '../../../language/check/condition.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply, isQuery } from '../../../language/ir/traverse.ts';
import { allNodes, bareName } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import type { Requirement } from '../../problems/assumption.ts';
import type { DefinitionNodes } from '../fields/theoremSpec.ts';

/**
 * Returns, by name, the formula of each function of x in `where` that calls a function with assumptions or an earlier
 * such function.
 */
export function compositeFunctions(
  where: DefinitionNodes,
  assumes: readonly Requirement[],
  at: (field: string) => string,
): Readonly<Record<string, Expr>> {
  const names = new Set(assumes.map(({ target }) => target).filter((name) => !['', 'each', 'set'].includes(name)));
  const found: Record<string, Expr> = {};
  if (names.size === 0) return found;
  for (const [key, body] of Object.entries(where)) {
    const field = at(`where['${key}']`);
    const head = parseExpression({ text: key, where: field });
    if (head.kind !== 'call' || head.args.length > 1 || bareName(head.args[0]) !== 'x' || body.kind !== 'formula')
      continue;
    if (!allNodes(body.node).some((node) => 'callee' in node && names.has(node.callee.name))) continue;
    found[head.callee.name] = checkComposite(body.node, [...names]);
    names.add(head.callee.name);
  }
  return found;
}

/**
 * Returns the functions that are assumed to be convex, and their sums with positive weights.
 *
 * @param positive - The constants and parameters that are positive.
 */
export function convexFunctions(
  assumes: readonly Requirement[],
  composites: Readonly<Record<string, Expr>>,
  positive: ReadonlySet<string>,
): ReadonlySet<string> {
  const names = new Set(
    assumes.flatMap(({ property, target }) =>
      property === 'convex' || property === 'strongly-convex' ? target || 'f' : [],
    ),
  );
  const isPositive = (expr: Expr): boolean =>
    expr.op === 'variable'
      ? positive.has(expr.variable.name)
      : expr.op === 'literal' ||
        (isApply(expr, 'add', 'multiply', 'divide', 'divideOrZero') && expr.args.every(isPositive));
  const isConvex = (expr: Expr): boolean => {
    const [a, b] = expr.args;
    if (isApply(expr, 'add')) return isConvex(a) && isConvex(b);
    if (isApply(expr, 'multiply')) return (isPositive(a) && isConvex(b)) || (isPositive(b) && isConvex(a));
    if (isApply(expr, 'divide', 'divideOrZero')) return isConvex(a) && isPositive(b);
    return isQuery(expr, 'value') && names.has(expr.of!.symbol);
  };
  for (const [name, body] of Object.entries(composites))
    if (isConvex(body)) names.add(name);
    else names.delete(name);
  return names;
}
