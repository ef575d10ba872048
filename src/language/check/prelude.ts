/** The names that every formula about an optimization problem can use without declaring them. */

import { COUNT, COUNTER, DIMENSION, NOWHERE, oracle } from '../ir/build.ts';
import type { Notation, Type } from '../ir/nodes.ts';
import { rootScope } from './expression.ts';
import { BUILT_IN_FUNCTIONS, objectiveNamed, otherFunction } from './oracleFunctions.ts';
import type { Context, Scope } from './scope.ts';

export const DEFAULT_NOTATION: Notation = { iterate: 'x', counter: 'k', objective: 'f', horizon: 'T', first: 0 };

/**
 * Returns a scope with the oracles, the minimizer, n, d and the counter.
 *
 * @param functions - Further functions, which assumptions such as `convex@p` have introduced.
 */
export function problemScope(
  notation: Notation,
  context: Context & { readonly point: Type },
  functions: readonly string[] = [],
): Scope {
  const scope = rootScope({ objective: notation.objective, isSplit: notation.isSplit, ...context });
  const { regularizer, map, operator } = notation;
  const builtIn = BUILT_IN_FUNCTIONS.filter(({ role }) => role !== 'regularizer' || !regularizer);
  for (const entry of [...functions.map(otherFunction), ...builtIn]) scope.declareFunction(entry.name, entry);
  // Assumptions and the library call the objective f, whatever the method calls it.
  for (const name of ['f', notation.objective]) scope.declareFunction(name, objectiveNamed(name));
  if (regularizer) scope.declareFunction(regularizer, { name: regularizer, symbol: 'h', role: 'regularizer' });
  if (map) scope.declareFunction(map, { name: map, symbol: 'T', role: 'operator' });
  if (operator) scope.declareFunction(operator, { name: operator, symbol: 'A', role: 'operator' });
  scope.declare('n', { variables: [COUNT] });
  scope.declare('d', { variables: [DIMENSION] });
  scope.declare(`${notation.iterate}*`, { value: oracle('minimizer', [], { type: context.point, span: NOWHERE }) });
  scope.declare(notation.counter, context.time ? { value: context.time.now } : { variables: [COUNTER] });
  return scope.child();
}
