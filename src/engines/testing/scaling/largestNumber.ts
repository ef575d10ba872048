/** Finds the most extreme number in a theorem. Runs must be much longer than this number to show an asymptotic rate. */

import { maxOf } from '../../../common/arrays.js';
import { evaluate } from '../../../language/ir/formula.js';
import type { Expr } from '../../../language/ir/nodes.js';
import { scalarOperation } from '../../../language/ir/scalarOperations.js';
import { allStatements, expressionsOf, subexpressions } from '../../../language/ir/traverse.js';
import type { Theorem } from '../../../model/definitions/theorem.js';

/**
 * Returns the largest of c, 1/c and 1/|1 - c| for the constants c in the method, the parameters and the claims. A step
 * size of 1e-6, a momentum of 0.999999 and a delay of 1e6 iterations all give 1e6.
 */
export function largestNumber({ method, methodArguments: formulas, parameters, claims }: Theorem): number {
  const constants = [
    ...allStatements(method?.checked?.statements ?? []).flatMap(expressionsOf),
    ...Object.values(formulas),
    ...Object.values(parameters).flatMap((rule) => (rule.kind === 'formula' ? rule.formula : [])),
    ...claims.flatMap(({ right, when }) => (when ? [right, when] : right)),
  ].flatMap(constantsIn);
  const sizes = constants.flatMap((c) => [c, 1 / c, 1 / (1 - c)]).map(Math.abs);
  return Math.max(1, maxOf(sizes.filter(Number.isFinite)));
}

/** Returns the values of the largest subexpressions that consist of numbers, such as 2^(-24). */
function constantsIn(expr: Expr): number[] {
  const isConstant = subexpressions(expr).every(
    (part) => part.op === 'literal' || (part.op === 'apply' && scalarOperation(part.primitive) !== undefined),
  );
  return isConstant ? [evaluate(expr, {})] : expr.args.flatMap(constantsIn);
}
