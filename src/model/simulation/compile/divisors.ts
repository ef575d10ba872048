/**
 * Finds the divisors of an update rule that are the same in all iterations, so that a test case can avoid their zeros.
 */

import { mapLeaves, symbolic } from '../../../language/ir/formula.ts';
import type { Expr, UpdateRule } from '../../../language/ir/nodes.ts';
import { parameterKey } from '../../../language/ir/symbols.ts';
import {
  allStatements,
  expressionsOf,
  isApply,
  keyOf,
  references,
  subexpressions,
} from '../../../language/ir/traverse.ts';
import { isParametric } from './scalars.ts';

const cache = new WeakMap<UpdateRule, readonly Expr[]>();

/** Returns the scalar formula `L` for `x+ = x - ∇f(x)/L`. */
export function constantDivisors(rule: UpdateRule | undefined): readonly Expr[] {
  if (!rule) return [];
  return cache.getOrInsertComputed(rule, () => {
    const quotients = allStatements(rule.statements)
      .flatMap(expressionsOf)
      .flatMap((expr) => subexpressions(expr))
      .filter((part) => isApply(part, 'divide'));
    const divisors = quotients
      .map(({ args }) => args[1])
      .filter((divisor) => isParametric(divisor) && !usesOtherIteration(divisor));
    return [...new Map(divisors.map((divisor) => [keyOf(divisor), asFormula(divisor)])).values()];
  });
}

const usesOtherIteration = (expr: Expr): boolean =>
  references(expr).some((use) => use.args.some((time) => time.op !== 'variable'));

/** Removes the iteration from the parameters of the method. */
const asFormula = (divisor: Expr): Expr =>
  mapLeaves(divisor, (use) => (use.variable.role === 'schedule' ? symbolic(parameterKey(use.variable)) : undefined));
