/** Finds the divisors of an update rule that are the same in all iterations, so that a test case can avoid their zeros. */

import type { Expr, UpdateRule } from '../../language/ir/nodes.js';
import { allStatements, expressionsOf, isApply, references, subexpressions } from '../../language/ir/traverse.js';
import { toTree } from '../../language/untyped/fromIr.js';
import { textOf } from '../../language/untyped/printer.js';
import { isParametric } from './scalars.js';

const known = new WeakMap<UpdateRule, readonly string[]>();

/** Returns ['L'] for `x+ = x - ∇f(x)/L`. */
export function constantDivisors(rule: UpdateRule | undefined): readonly string[] {
  if (!rule) return [];
  if (!known.has(rule)) {
    const quotients = allStatements(rule.statements)
      .flatMap(expressionsOf)
      .flatMap((expr) => subexpressions(expr))
      .filter((part) => isApply(part, 'divide'));
    const divisors = quotients
      .map(({ args }) => args[1])
      .filter((divisor) => isParametric(divisor) && !usesOtherIteration(divisor));
    known.set(rule, [...new Set(divisors.map((divisor) => textOf(toTree(divisor))))]);
  }
  return known.get(rule)!;
}

const usesOtherIteration = (expr: Expr): boolean =>
  references(expr).some((use) => use.args.some((time) => time.op !== 'variable'));
