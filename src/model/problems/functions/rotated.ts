/** Composes a function with a Householder reflection, which makes a separable function non-separable. */

import { DefinitionError } from '../../../common/errors.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';
import { dot } from './fieldVectors.ts';

/**
 * Applies the Householder reflection `x - 2*v*<v, x>/|v|^2` to x in place. Unlike a stored matrix, it is orthogonal to
 * the precision of any arithmetic.
 */
export function reflect(A: Field, v: readonly Scalar[], x: Scalar[]): void {
  const factor = A.div(A.mul(A.of(2), dot(A, v, x)), dot(A, v, v));
  for (let i = 0; i < x.length; i++) x[i] = A.sub(x[i], A.mul(factor, v[i]));
}

/**
 * Builds `f(x) = piece(Q*x)`, where Q is the Householder reflection along `normal`. This makes a separable function
 * non-separable, and keeps its spectrum and its Lipschitz and PL constants exactly.
 *
 * @param normal - A nonzero vector of length `piece.dim`. Its norm does not matter.
 * @throws {@link DefinitionError} if it is 0, or has another length.
 * @example
 * rotated(diagonalQuadratic([1, 10]), [1, 2]).dim; // 2
 */
export function rotated(piece: Objective, normal: readonly number[]): Objective {
  const { dim, inArithmetic } = piece;
  expectLength('rotated, normal', normal, dim);
  if (normal.every((entry) => entry === 0))
    throw new DefinitionError({ where: 'rotated, normal', expected: 'a nonzero vector', received: '0' });
  return {
    dim,
    isQuadratic: piece.isQuadratic,
    float64(kernels) {
      const f = piece.float64(kernels);
      const inner = kernels.floats(dim);
      const v = normal as unknown as readonly Scalar[];
      const turn = (x: Float64Array): void => reflect(floatField, v, x as unknown as Scalar[]);
      const turned = (x: Float64Array): Float64Array => {
        inner.set(x);
        turn(inner);
        return inner;
      };
      return {
        value: (x) => f.value(turned(x)),
        gradient(x, out) {
          f.gradient(turned(x), out);
          turn(out);
        },
      };
    },
    inArithmetic:
      inArithmetic &&
      ((A) => {
        const f = inArithmetic(A);
        const v = normal.map(A.of);
        const turned = (x: readonly Scalar[]): Scalar[] => {
          const y = Array.from(x);
          reflect(A, v, y);
          return y;
        };
        return {
          value: (x) => f.value(turned(x)),
          gradient(x, out) {
            f.gradient(turned(x), out);
            reflect(A, v, out);
          },
        };
      }),
  };
}
