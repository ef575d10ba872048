/** Newton-Schulz steps, which apply an odd polynomial of degree five repeatedly to the singular values of M/|M|_F. */

import { countWork } from '../../common/work.ts';
import { kernelWork, sharedArena } from '../arena.ts';
import { floatField } from './float64.ts';
import { matrices, type SquareMatrix } from './matrices.ts';
import type { Field, Scalar } from './space.ts';

/** The number of steps, and the coefficients of the polynomial. */
type Steps<T> = { readonly iterations: number } & Readonly<Record<'first' | 'third' | 'fifth', T>>;

export function newtonSchulz(field: Field, m: SquareMatrix, steps: Steps<Scalar>): SquareMatrix {
  const { add, multiply, norm, scale, transpose } = matrices(field);
  if (field === floatField) {
    // The Gram matrix of the shorter side is the smaller one.
    const widened = m.length > m[0].length ? transpose : (same: SquareMatrix) => same;
    return widened(inFloats(widened(m) as never, steps as never) as unknown as SquareMatrix);
  }
  const { iterations, first, third, fifth } = steps;
  const length = norm(m);
  if (field.compare(length, field.of(0)) === 0) return m;
  let Y = scale(field.div(field.of(1), length), m);
  for (let i = 0; i < iterations; i++) {
    const gram = multiply(transpose(Y), Y);
    const cubic = multiply(Y, gram);
    Y = add(scale(first, Y), add(scale(third, cubic), scale(fifth, multiply(cubic, gram))));
  }
  return Y;
}

/** Computes Y+ = (first I + third A + fifth A^2) Y with A = Y Y' by SIMD kernels. Y, A and P are addresses. */
function inFloats(m: readonly number[][], { iterations, first, third, fifth }: Steps<number>): readonly number[][] {
  const arena = sharedArena();
  const { at, memory } = arena;
  const rows = m.length;
  const columns = m[0].length;
  const size = rows * columns;
  countWork(3 * iterations * kernelWork(rows * size));
  return arena.during(() => {
    let Y = arena.allocate(size);
    let next = arena.allocate(size);
    const A = arena.allocate(rows * rows);
    const P = arena.allocate(rows * rows);
    for (let i = 0; i < rows; i++) for (let j = 0, p = Y / 8 + i * columns; j < columns; j++) memory[p + j] = m[i][j];
    const length = Math.sqrt(at.dot(Y, Y, size));
    if (length === 0) return m;
    at.scale(Y, 1 / length, size);
    for (let step = 0; step < iterations; step++) {
      for (let i = 0; i < rows; i++) at.products(Y + 8 * i * columns, Y, A + 8 * i * rows, i + 1, columns);
      for (let i = 0; i < rows; i++)
        for (let j = 0; j < i; j++) memory[A / 8 + j * rows + i] = memory[A / 8 + i * rows + j];
      for (let i = 0; i < rows; i++) at.products(A + 8 * i * rows, A, P + 8 * i * rows, rows, rows);
      at.mix(P, A, fifth, third, rows * rows);
      at.setScaled(next, Y, first, size);
      for (let i = 0; i < rows; i++) at.addCombination(next + 8 * i * columns, Y, P + 8 * i * rows, rows, columns);
      [Y, next] = [next, Y];
    }
    return m.map((row, i) => {
      const result = row.slice();
      for (let j = 0, p = Y / 8 + i * columns; j < columns; j++) result[j] = memory[p + j];
      return result;
    });
  });
}
