/**
 * Replaces the sums of an update rule over past iterations, such as that of AdaGrad, by variables that accumulate them.
 */

import { apply, COUNTER, conditional, literal, NOW, reference, TIME, variable } from './build.ts';
import type { Expr, ExprOf, Statement, Variable } from './nodes.ts';
import { isOfRun } from './time.ts';
import {
  constantIndex,
  freeVariables,
  isInitial,
  keyOf,
  mapExpressions,
  offsetFrom,
  plus,
  references,
  rewrite,
  substitute,
} from './traverse.ts';

const OPERATIONS = { sum: 'add', mean: 'add', min: 'min', max: 'max' } as const;

/** A reduction of another form stays as it is. */
export function withRunningTotals(original: readonly Statement[]): { statements: Statement[]; totals: Variable[] } {
  const totals = new Map<string, Variable>();
  const statements: Statement[] = [];
  const atEnd: Statement[] = [];
  const accumulated = (part: Expr): Expr | undefined => {
    const count = part.op === 'reduce' ? initialTermCount(part) : undefined;
    if (part.op !== 'reduce' || count === undefined) return undefined;
    const isNew = !totals.has(keyOf(part));
    const total = totals.getOrInsertComputed(keyOf(part), () =>
      variable(`total${totals.size || ''}`, 'state', { axes: [TIME], type: part.type }),
    );
    const old = reference(total, [plus(NOW, 0)], part.span);
    const updated = reference(total, [plus(NOW, 1)], part.span);
    // A sum that is empty in the first iteration gets its next term after all other lines.
    const term = substitute(part.args[2], part.index, plus(part.args[1], 1 - count));
    const operation = OPERATIONS[part.by as keyof typeof OPERATIONS];
    const combined = apply(operation, [old, term]);
    const value = operation === 'add' ? combined : conditional(apply('=', [NOW, literal(0)]), term, combined);
    if (isNew) (count === 0 ? atEnd : statements).push({ kind: 'assign', target: updated, value });
    return count === 0 ? old : part.by === 'mean' ? apply('divide', [updated, plus(NOW, 1)]) : updated;
  };
  for (const statement of original) {
    const isStep = statement.kind === 'assign' && !isInitial(statement);
    statements.push(isStep ? mapExpressions(statement, (expr) => rewrite(expr, accumulated)) : statement);
  }
  return { statements: [...statements, ...atEnd], totals: [...totals.values()] };
}

/** Returns the number of terms in the first iteration, if the reduction is over the run and gains one term in each. */
function initialTermCount({ by, index, args: [first, last, body] }: ExprOf<'reduce'>): 0 | 1 | undefined {
  const from = constantIndex(first);
  const to = offsetFrom(last, COUNTER);
  if (!(by in OPERATIONS) || from === undefined || to === undefined) return undefined;
  const isOverRun = references(body).some((use) => isOfRun(use) && freeVariables(use).has(index));
  // A parameter without a subscript has the counter, because it may change between iterations.
  const hasOtherIndex = [...freeVariables(body)].some(
    (variable) =>
      variable === COUNTER || (variable !== index && (variable.role === 'index' || variable.role === 'argument')),
  );
  const count = to - from + 1;
  return isOverRun && !hasOtherIndex && (count === 1 || (count === 0 && by === 'sum')) ? count : undefined;
}
