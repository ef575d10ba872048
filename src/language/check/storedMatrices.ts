/**
 * Checks formulas whose points are matrices, but have the type of the vectors that store their entries row by row.
 * Assumptions are checked in this way, and the claims about a method in code.
 *
 * Sums, multiples and inner products are the same for a matrix and its entries. A norm must say which one it is. Any
 * other operation is refused: `G^T G` would be a number for the vector, but is a matrix.
 */

import { SCALAR } from '../ir/build.ts';
import type { Expr, Norm } from '../ir/nodes.ts';
import { isApply, isScalar, subexpressions } from '../ir/traverse.ts';
import { fail, type Span } from '../syntax/source.ts';
import { matrixNorm } from './operators.ts';

/** Types `|a|` for a vector that stores a matrix. */
export const storedNorm = (of: Expr, label: string | undefined, span: Span): Expr => ({
  op: 'norm',
  norm: matrixNorm(label, span),
  args: [of],
  type: SCALAR,
  span,
});

/** Tests for the spectral or the nuclear norm of the matrix that a vector stores. */
export const isStoredNorm = (expr: Expr): boolean =>
  expr.op === 'norm' && ['spectral', 'nuclear'].includes(expr.norm) && expr.args[0].type.kind === 'vector';

/** Renames one norm of vectors to another. The Frobenius norm of a matrix is the Euclidean norm of its entries. */
export const withNormAs = (expr: Expr, from: Norm, to: Norm): Expr => ({
  ...expr,
  ...(expr.op === 'norm' && expr.norm === from && { norm: to }),
  args: expr.args.map((arg) => withNormAs(arg, from, to)),
});

const isLinear = (expr: Expr): boolean =>
  isApply(expr, 'add', 'subtract', 'negate', 'inner', '=') ||
  (isApply(expr, 'multiply') && expr.args.some(isScalar)) ||
  (isApply(expr, 'divide', 'divideOrZero') && isScalar(expr.args[1]));

/** @throws {@link FormulaError} if an operation means something else for the stored vector than for the matrix. */
export function expectSameOnEntries(expr: Expr, place: string, advice: string): Expr {
  const other = subexpressions(expr).find(
    (part) =>
      part.op === 'entry' ||
      part.type.kind === 'matrix' ||
      (part.op === 'apply' && !isLinear(part) && !part.args.every(isScalar)),
  );
  if (other) fail(other.span, `${place} can only use sums, multiples, inner products and norms of matrices`, advice);
  return expr;
}
