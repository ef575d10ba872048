/** The value of each entrywise primitive in any arithmetic. A condition has the value 1 or 0. */

import type { Arithmetic } from '../../numerics/arithmetic.ts';
import { type Apply, isScalarFunction, scalarFunction } from './functions.ts';
import type { Expr, Primitive } from './nodes.ts';
import { isScalar, squaredNormOf } from './traverse.ts';

export const isTrue = <N>(A: Arithmetic<N>, value: N): boolean => A.compare(value, A.of(0)) !== 0;

const truth = <N>(A: Arithmetic<N>, value: boolean): N => A.of(value ? 1 : 0);

const OPERATORS: Readonly<Partial<Record<Primitive, Apply>>> = {
  add: (A, a, b) => A.add(a, b),
  subtract: (A, a, b) => A.sub(a, b),
  negate: (A, a) => A.neg(a),
  multiply: (A, a, b) => A.mul(a, b),
  divide: (A, a, b) => A.div(a, b),
  divideOrZero: (A, a, b) => (isTrue(A, a) || isTrue(A, b) ? A.div(a, b) : A.of(0)),
  power: (A, a, b) => A.pow(a, b),
  '<': (A, a, b) => truth(A, A.compare(a, b) < 0),
  '<=': (A, a, b) => truth(A, A.compare(a, b) <= 0),
  '>': (A, a, b) => truth(A, A.compare(a, b) > 0),
  '>=': (A, a, b) => truth(A, A.compare(a, b) >= 0),
  '=': (A, a, b) => truth(A, A.compare(a, b) === 0),
  '!=': (A, a, b) => truth(A, A.compare(a, b) !== 0),
  and: (A, a, b) => truth(A, isTrue(A, a) && isTrue(A, b)),
  or: (A, a, b) => truth(A, isTrue(A, a) || isTrue(A, b)),
  not: (A, a) => truth(A, !isTrue(A, a)),
  iff: (A, a, b) => truth(A, isTrue(A, a) === isTrue(A, b)),
};

/** Returns the operation of a primitive that acts entry by entry, and undefined for any other primitive. */
export const scalarOperation = (primitive: Primitive): Apply | undefined =>
  isScalarFunction(primitive) ? scalarFunction(primitive).apply : OPERATORS[primitive];

/** Tests whether a scalar formula can express a node, given its operands. */
export function isScalarOperation(expr: Expr): boolean {
  if (!isScalar(expr) || !expr.args.every(isScalar)) return false;
  if (expr.op === 'apply')
    return scalarOperation(expr.primitive) !== undefined && expr.primitive !== 'iff' && !squaredNormOf(expr);
  if (expr.op === 'variable')
    return expr.args.length === 0 && ['parameter', 'counter', 'count', 'dimension'].includes(expr.variable.role);
  return ['literal', 'constant', 'placeholder', 'if', 'code', 'coefficient'].includes(expr.op);
}
