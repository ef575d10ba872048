/** Constructs a quadratic that interpolates the points of a worst case. */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { maxOf } from '../../../common/arrays.ts';
import { dot } from '../../../numerics/dot.ts';
import type { NumericPoint } from '../classes/functionClass.ts';

/** Eigenvalues below this fraction of the largest are solver noise. */
const RANK = 1e-9;

/**
 * Returns a quadratic x'Qx/2 with eigenvalues in [mu, L] that has the given gradients. The points are relative to the
 * minimizer, and must satisfy the interpolation conditions of that class.
 *
 * Q = mu*I + (L - mu)*Y*pinv(X'Y)*Y', where X has the columns x_i and Y the columns (g_i - mu*x_i)/(L - mu). This is
 * the smallest such Q. The condition X'Y >= Y'Y implies both Q*X = G and Y*pinv(X'Y)*Y' <= I.
 *
 * @returns The eigenvalues, clipped to [mu, L], and an orthonormal eigenvector for each.
 * @see Krein (1947), on the smallest extension of a positive operator.
 */
export function quadraticInterpolant(
  points: readonly NumericPoint[],
  mu: number,
  L: number,
): { spectrum: number[]; directions: number[][] } {
  const steps = points.map(({ x }) => [...x]);
  const turns = points.map(({ x, g }) => g.map((gj, j) => (gj - mu * x[j]) / (L - mu)));
  const extension = smallestExtension(steps, turns, steps[0].length);
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(extension, { assumeSymmetric: true });
  const inside = (fraction: number): number => Math.min(1, Math.max(0, fraction));
  return {
    spectrum: realEigenvalues.map((fraction) => mu + (L - mu) * inside(fraction)),
    directions: eigenvectorMatrix.transpose().to2DArray(),
  };
}

/** Returns Y*pinv(X'Y)*Y'. */
function smallestExtension(steps: readonly number[][], turns: readonly number[][], dim: number): Matrix {
  const extension = Matrix.zeros(dim, dim);
  if (steps.length === 0) return extension;
  const mixed = new Matrix(steps.map((u, i) => turns.map((v, j) => (dot(u, v) + dot(steps[j], turns[i])) / 2)));
  const { realEigenvalues: values, eigenvectorMatrix: vectors } = new EigenvalueDecomposition(mixed, {
    assumeSymmetric: true,
  });
  const largest = maxOf(values);
  values.forEach((value, m) => {
    if (!(value > RANK * largest)) return;
    const column = Matrix.columnVector(
      Array.from({ length: dim }, (_, j) => turns.reduce((sum, v, i) => sum + vectors.get(i, m) * v[j], 0)),
    );
    extension.add(column.mmul(column.transpose()).div(value));
  });
  return extension;
}
