/**
 * Gives workers without a range the theorem's own n.
 *
 * In `x_i+ = x_i - eta*g_i(x_i); x+ = mean_i x_i+`, the index i runs over the components of the problem, whose number
 * is the built-in n. If the theorem declares `n ∈ ℕ`, and no oracle ties i to those components, the n of its bound must
 * be the number of workers. So the rule gets the line `i = 1..n`.
 */

import { COUNT, sampledComponent } from '../ir/build.ts';
import type { Expr, UpdateRule } from '../ir/nodes.ts';
import { allStatements, expressionsOf, isQuery, isVariable, subexpressions } from '../ir/traverse.ts';
import type { StatementNode } from '../syntax/ast.ts';
import { parseRule } from '../syntax/statements.ts';

const selectsComponent = (part: Expr): boolean =>
  part.op === 'oracle' &&
  (isQuery(part, 'partial') ||
    sampledComponent(part) !== undefined ||
    (part.indexCount > 0 && !isQuery(part, 'sample', 'compress', 'inexactGradient')));

/** Returns a line `i = 1..n` for each index that would run over components which the rule never uses. */
export function missingWorkerRanges({ statements }: UpdateRule, where: string): readonly StatementNode[] {
  const lines = allStatements(statements);
  const parts = lines.flatMap(expressionsOf).flatMap((expr) => subexpressions(expr));
  if (parts.some(selectsComponent)) return [];
  const isCount = (size?: Expr): boolean => size !== undefined && isVariable(size, COUNT);
  const names = new Set([
    ...lines.flatMap((line) =>
      line.kind === 'assign' && line.each && isCount(line.target.variable.axes[0].size) ? line.each.name : [],
    ),
    ...parts.flatMap((part) => (part.op === 'reduce' && isCount(part.args[1]) ? part.index.name : [])),
  ]);
  return [...names].flatMap((name) => parseRule([{ text: `${name} = 1..${COUNT.name}`, where }]).statements);
}
