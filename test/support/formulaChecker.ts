/** Type-checks single formulas about data, for tests of the functions that take the IR. */

import { Definitions } from '../../src/language/check/definitions.ts';
import { rootScope } from '../../src/language/check/expression.ts';
import { reference, variable } from '../../src/language/ir/build.ts';
import type { Expr, Variable } from '../../src/language/ir/nodes.ts';
import { parseExpression } from '../../src/language/syntax/parser.ts';
import { parseDefinition } from '../../src/language/syntax/statements.ts';

const source = (text: string) => ({ text, where: 'test' });

/**
 * Returns a checker of formulas in a number c, vectors u and v with n and m entries, and the definitions in `where`.
 */
export function formulaChecker(where: Readonly<Record<string, string>>): (formula: string) => Expr {
  const n = variable('n', 'parameter', { isInteger: true });
  const m = variable('m', 'parameter', { isInteger: true });
  const vector = (name: string, size: Variable): Variable =>
    variable(name, 'parameter', { type: { kind: 'vector', size: reference(size) } });
  const scope = rootScope().with([n, m, variable('c', 'parameter'), vector('u', n), vector('v', m)]);
  const parsed = Object.entries(where).map(([key, value]) => ({
    key: parseExpression(source(key)),
    value: parseDefinition(source(value)),
  }));
  new Definitions(parsed, scope, new Set()).checkAll();
  return (formula) => scope.check(parseExpression(source(formula)));
}
