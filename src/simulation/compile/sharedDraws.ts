/** Keeps one random draw for g(x) inside a case of a conditional and g(x) elsewhere in the iteration. */

import { COUNTER } from '../../language/ir/build.js';
import type { Expr } from '../../language/ir/nodes.js';
import { freeVariables, isApply, isQuery, keyOf, subexpressions } from '../../language/ir/traverse.js';
import { fail } from '../../language/syntax/source.js';
import { isRandomQuery } from './builder.js';
import type { Compiler } from './context.js';

interface Use {
  readonly query: Expr;
  /** For each conditional around the query, the position of the case that contains it. */
  readonly cases: ReadonlyMap<Expr, number>;
}

function findUses(expr: Expr, cases: Use['cases']): Use[] {
  const isConditional = expr.op === 'if' || isApply(expr, 'and', 'or');
  const inner = expr.args.flatMap((arg, i) =>
    findUses(arg, isConditional && i > 0 ? new Map(cases).set(expr, i) : cases),
  );
  return isRandomQuery(expr) ? [...inner, { query: expr, cases }] : inner;
}

/** A sample is the same at all points, so only its subscript identifies it. */
const drawKey = ({ query }: Use): string =>
  (isQuery(query, 'sample') ? query.args.slice(1) : [query]).map(keyOf).join();

/** Tests whether `other` is outside a case of `use`, and can run in the same iteration. */
function isOutside(other: Use, use: Use): boolean {
  const difference = [...use.cases].find(([conditional, position]) => other.cases.get(conditional) !== position);
  return difference !== undefined && !other.cases.has(difference[0]);
}

/** Returns the keys of the random queries inside a case whose draw is also used outside that case. */
export function findSharedDraws(formulas: readonly Expr[]): Set<string> {
  const uses = formulas.flatMap((formula) => findUses(formula, new Map()));
  const shared = uses.filter((use) => uses.some((other) => drawKey(other) === drawKey(use) && isOutside(other, use)));
  return new Set(shared.map(({ query }) => keyOf(query)));
}

/** Evaluates the shared queries of a case ahead of it, because later code cannot see what a case computes. */
export function drawBeforeCase(c: Compiler, value: Expr): void {
  if (c.sharedDraws.size === 0) return;
  for (const query of subexpressions(value).filter(isRandomQuery)) {
    const hasIndices = [...freeVariables(query)].every(
      (free) => free.role !== 'index' || free === COUNTER || c.indices.has(free),
    );
    if (hasIndices && c.sharedDraws.has(keyOf(query))) c.vector(query);
  }
}

/** The samples of a loop over j are not stored, so a second loop over j would draw others. */
export function expectFirstDraw({ builder }: Compiler, query: Expr, subscript: Expr): void {
  const name = subscript.op === 'variable' ? subscript.variable.name : keyOf(subscript);
  if (builder.sampleSubscripts.includes(name))
    fail(
      query.span,
      'using the same samples in two sums or two lines is not supported',
      'Store the gradients once, as in d_j = g_j(x), or use one sum, as in mean_j (g_j(x) - g_j(y)).',
    );
  builder.sampleSubscripts = [...builder.sampleSubscripts, name];
}
