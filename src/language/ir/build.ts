/** Constructors of IR nodes, and the variables that every theorem has. They do not check types. */

import { type Span, spanning, wholeSpan } from '../syntax/source.ts';
import type { Axis, Expr, ExprOf, OracleFunction, Primitive, Query, Reference, Role, Type, Variable } from './nodes.ts';

export const SCALAR: Type = { kind: 'scalar' };

export const TIME: Axis = { isTime: true, first: 0 };

/** The span of a node that no text corresponds to. */
export const NOWHERE: Span = wholeSpan({ text: '', where: 'formula' });

let variableCount = 0;

export function variable(name: string, role: Role, details: Partial<Omit<Variable, 'id'>> = {}): Variable {
  return { id: variableCount++, name, symbol: name, role, axes: [], type: SCALAR, ...details };
}

/** The number of iterations done, k. */
export const COUNTER = variable('k', 'counter', { isInteger: true, sort: 'iteration' });

/** The number of components, workers or nodes, n. */
export const COUNT = variable('n', 'count', { isInteger: true, sort: 'component' });

/** The number of coordinates, d. */
export const DIMENSION = variable('d', 'dimension', { isInteger: true, sort: 'component' });

export const reference = (of: Variable, indices: readonly Expr[] = [], span = NOWHERE): Reference => ({
  op: 'variable',
  variable: of,
  args: indices,
  type: of.type,
  span,
});

/** The current iteration. */
export const NOW: Expr = reference(COUNTER);

/** The total number of iterations, T. */
export const HORIZON = variable('T', 'parameter', { isInteger: true, sort: 'iteration' });

/** The type of the points of a problem of any dimension. */
export const POINT: Type = { kind: 'vector', size: reference(DIMENSION) };

export function literal(value: number, span = NOWHERE): Expr {
  if (value < 0) return apply('negate', [literal(-value, span)]);
  return { op: 'literal', digits: String(value), args: [], type: SCALAR, span };
}

/** Applies a primitive. The default type is that of an operation that acts entry by entry. */
export function apply(primitive: Primitive, args: readonly Expr[], type?: Type, span?: Span): ExprOf<'apply'> {
  return {
    op: 'apply',
    primitive,
    args,
    type: type ?? args.find((arg) => arg.type.kind !== 'scalar')?.type ?? SCALAR,
    span: span ?? spanning(args[0].span === NOWHERE ? args.at(-1)!.span : args[0].span, args.at(-1)!.span),
  };
}

/** The absolute value of a scalar, or the Euclidean norm of a vector. */
export const magnitude = (of: Expr): Expr =>
  of.type.kind === 'scalar'
    ? apply('abs', [of])
    : {
        op: 'norm',
        norm: of.type.kind === 'matrix' ? 'frobenius' : 'euclidean',
        args: [of],
        type: SCALAR,
        span: of.span,
      };

export function conditional(test: Expr, yes: Expr, no: Expr, type = yes.type, span = yes.span): Expr {
  return { op: 'if', args: [test, yes, no], type, span };
}

export function oracle(
  query: Query,
  args: readonly Expr[],
  { of, indices = [], type, span }: { of?: OracleFunction; indices?: readonly Expr[]; type: Type; span: Span },
): ExprOf<'oracle'> {
  return { op: 'oracle', query, of, args: [...args, ...indices], indexCount: indices.length, type, span };
}

/** Returns the subscripts of an oracle call. */
export const oracleIndices = ({ args, indexCount }: ExprOf<'oracle'>): readonly Expr[] =>
  args.slice(args.length - indexCount);

/** Returns the i of a stochastic gradient `∇f_i(x; ξ)`. The subscripts of such a call are those of ξ. */
export const sampledComponent = (expr: Expr): Expr | undefined =>
  expr.op === 'oracle' && expr.query === 'sample' && expr.args.length - expr.indexCount > 1 ? expr.args[1] : undefined;

export function conjunction(conditions: readonly (Expr | undefined)[]): Expr | undefined {
  return conditions.reduce(
    (all, condition) => (all && condition ? apply('and', [all, condition]) : (all ?? condition)),
    undefined,
  );
}
