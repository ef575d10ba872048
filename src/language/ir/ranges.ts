/**
 * Infers the range of an index from the variables that it selects from, as for a sum that is written without limits.
 *
 * Let u and v be vectors with n and m entries, numbered from 1, and let a_0, a_1, ... be a sequence. `usesOf` lists the
 * subscripts of the form j + constant in a term, each with the first index and the size of what it selects from:
 *
 *     term       usesOf(j): (first, size, offset)    impliedFirst    impliedSizes
 *     u_j        (1, n, 0)                           1               [n]
 *     a_j        (0, none, 0)                        0               []
 *     a_{j-2}    (0, none, -2)                       2               []
 *     a_j*u_j    (0, none, 0), (1, n, 0)             1               [n]
 *     u_j*v_j    (1, n, 0), (1, m, 0)                1               [n, m]
 *     u_{j+1}    (1, n, 1)                           undefined       []
 *     u_{2*j}    no uses                             undefined       []
 *
 * So `sum_j u_j` ends at n, and `sum_j u_j*v_j` is rejected as ambiguous. For printing, `coversAll` is the converse: it
 * is true for `sum_{j=1}^n u_j`, whose limits can be left out, and false for `sum_{j=1}^m u_j`.
 *
 * A fixed convention fails, because papers count iterations from 0 and entries from 1. `sum_{j<=n} a_j` must include
 * a_0, but `sum_{j<=n} u_j` has no u_0 to include.
 */

import { append, maxOf } from '../../common/arrays.ts';
import { COUNT, reference } from './build.ts';
import type { Axis, Expr, ExprOf, Variable } from './nodes.ts';
import { isLiteral, isSame, offsetFrom, sizesOf, subexpressions } from './traverse.ts';

/** A subscript `index + offset` on an axis. */
interface Use extends Axis {
  readonly offset: number;
}

const COMPONENTS: Axis = { first: 1, size: reference(COUNT) };

/**
 * Returns a list parallel to `expr.args`, with an axis for each operand that is a subscript. The entry u_j has the
 * operands [u, j], so its list is [undefined, { first: 1, size: n }].
 */
function axesOf(expr: Expr): readonly (Axis | undefined)[] {
  switch (expr.op) {
    case 'variable':
      return expr.variable.axes;
    case 'entry':
      // The number of singular values is not a size that the user has named.
      return [
        undefined,
        {
          first: 1,
          size:
            expr.args[0].op === 'apply' && isSpectrum(expr.args[0].primitive)
              ? undefined
              : sizesOf(expr.args[0].type)[0],
        },
      ];
    case 'oracle': {
      if (expr.query === 'randomMixingWeight') return [COMPONENTS, COMPONENTS, { isTime: true, first: 0 }];
      const isSample = expr.query === 'sample' || expr.query === 'compress' || expr.query === 'inexactGradient';
      const axis = expr.of?.role === 'loss' ? { isTime: true, first: 0 } : isSample ? { first: 1 } : COMPONENTS;
      // The subscripts come last: ∇f_i(x) has the operands [x, i].
      // The second operand of a partial derivative is its coordinate, and that of a sample is its component.
      const firstIndex = expr.args.length - expr.indexCount;
      return expr.args.map((_, i) =>
        i >= firstIndex ? axis : (expr.query === 'partial' || isSample) && i === 1 ? COMPONENTS : undefined,
      );
    }
    default:
      return [];
  }
}

const isSpectrum = (primitive: string): boolean => primitive === 'sigma' || primitive === 'lambda';

/** Returns the subscripts in some expressions that are the index plus a constant. */
export function usesOf(index: Variable, bodies: readonly Expr[]): Use[] {
  const uses: Use[] = [];
  for (const part of bodies.flatMap((body) => subexpressions(body))) {
    for (const [position, axis] of axesOf(part).entries()) {
      const offset = axis && offsetFrom(part.args[position], index);
      if (offset !== undefined) uses.push({ ...axis, offset });
    }
    if (part.op !== 'call' && part.op !== 'derivative') continue;
    // The subscript of a function selects from whatever its body selects from.
    for (const [position, own] of part.callee.indices.entries()) {
      const offset = offsetFrom(part.args[position], index);
      if (offset !== undefined)
        append(
          uses,
          usesOf(own, [part.callee.body]).map((use) => ({ ...use, offset: use.offset + offset })),
        );
    }
  }
  return uses;
}

/** Returns the different sizes of the axes that an index selects from directly. */
export function impliedSizes(uses: readonly Use[]): Expr[] {
  const sizes = uses.flatMap(({ size, offset }) => (offset === 0 && size ? [size] : []));
  return sizes.filter((size, i) => sizes.findIndex((other) => isSame(other, size)) === i);
}

/**
 * Returns the smallest index at which all uses exist: 0 for x_j if x_0 is defined, and 1 for x_{j-1} or for an entry.
 * A use with a positive offset, such as x_{j+1}, is ignored. Returns undefined if the uses do not tell.
 */
export function impliedFirst(uses: readonly Use[]): number | undefined {
  const firsts = uses.flatMap(({ first, start = -Infinity, offset }) =>
    offset > 0 ? [] : Math.max(start, first ?? (offset < 0 ? 0 : Number.NaN)) - offset,
  );
  const defined = firsts.filter((first) => !Number.isNaN(first));
  return defined.length > 0 ? maxOf(defined) : undefined;
}

/** Tests whether a sum runs over all components or coordinates, so that its limits need not be written. */
export function coversAll({ index, args: [first, last, body] }: ExprOf<'reduce'>): boolean {
  if (index.sort === 'iteration' || !isLiteral(first, 1)) return false;
  const [size, otherSize] = impliedSizes(usesOf(index, [body]));
  return size ? !otherSize && isSame(size, last) : last.op === 'variable' && last.variable.role === 'count';
}
