/** Finds out while a theorem is read whether the simulator of update rules can run it. */

import { DefinitionError } from '../../common/errors.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { constantIndex, isApply, isQuery, subexpressions } from '../../language/ir/traverse.ts';
import { fail } from '../../language/syntax/source.ts';
import type { Theorem } from '../definitions/theorem.ts';
import { unsupported } from '../simulation/compile/context.ts';
import { HESSIAN_HINT } from '../simulation/compile/coordinates.ts';
import { compiledRule } from '../simulation/compile/method.ts';
import { consequencesOf } from './assumptions/assumptions.ts';
import { partsOf } from './assumptions/implied.ts';
import type { FieldName } from './subjects/subject.ts';

/** Returns a Hessian among the operands of a node, unless the node applies it or its inverse to a vector. */
function hessianAsMatrix(expr: Expr): Expr | undefined {
  const isProduct = isApply(expr, 'matmul') && expr.type.kind === 'vector';
  if (isProduct ? expr.args[1].type.kind === 'vector' : isInverse(expr)) return undefined;
  return expr.args.map((arg) => (isInverse(arg) ? arg.args[0] : arg)).find((arg) => isQuery(arg, 'hessian'));
}

const isInverse = (expr: Expr): boolean => isApply(expr, 'matrixPower') && constantIndex(expr.args[1]) === -1;

/**
 * @throws {@link CompileError} at a formula that needs the evaluator of systems.
 * @throws {@link DefinitionError} for a claim about the long run on problems other than quadratics.
 */
export function expectRunnable({ method, iterated, measures, assumptions, problem }: Theorem, at: FieldName): void {
  const rule = (method ?? iterated?.method)?.checked;
  if (!rule) return;
  compiledRule(rule);
  const ofClaims = measures.flatMap(({ expression }) => (expression ? subexpressions(expression) : []));
  const isOperator = (part: Expr): boolean => part.op === 'oracle' && part.of?.role === 'operator';
  const call = partsOf(rule).some(isOperator) ? undefined : ofClaims.find(isOperator);
  if (call) fail(call.span, 'the method has no such operator', 'A product needs a *, or a \\cdot in LaTeX.');
  const facts = consequencesOf(assumptions.map(({ property }) => ({ name: property, constants: [] })));
  if (problem) return;
  // Only a system limits the dimension of its problems, which a whole Hessian needs.
  const matrix = [...partsOf(rule), ...ofClaims].map(hessianAsMatrix).find(Boolean);
  if (matrix) unsupported(matrix, HESSIAN_HINT);
  if (facts.has('quadratic')) return;
  if (iterated && partsOf(rule).some((part) => isQuery(part, 'gradient', 'sample')))
    throw new DefinitionError({
      where: at('claim'),
      problem: 'the behavior in the long run is decided only on quadratics',
      advice: 'Assume quadratic, or state a rate, such as |x - x*|^2 = O(1/k).',
    });
  // Only the Hessian of a quadratic can be multiplied with a vector.
  const product = [...partsOf(rule), ...ofClaims].find(
    (part) => isApply(part, 'matmul') && isQuery(part.args[0], 'hessian'),
  );
  if (product) unsupported(product, 'Assume quadratic, or give every term its index, as in x_k.');
}
