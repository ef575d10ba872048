/** Converts between a flat vector of weights and the matrices that it contains. */

import type { SquareMatrix as Matrix } from './matrices.ts';
import type { Space, Vector } from './space.ts';

export type MatrixShape = readonly [rows: number, columns: number];

/** Splits a vector into matrices of the given shapes, each stored row by row. The entries are copied. */
export function matricesIn({ coordinates }: Space, shapes: readonly MatrixShape[], x: Vector): Matrix[] {
  const entries = coordinates.read(x);
  let from = 0;
  return shapes.map(([rows, columns]) =>
    Array.from({ length: rows }, () => {
      from += columns;
      return entries.slice(from - columns, from);
    }),
  );
}

/** Overwrites x with the entries of the matrices. */
export function putMatrices({ coordinates }: Space, x: Vector, blocks: readonly Matrix[]): void {
  // Array.flat and push take several times as long.
  const entries = coordinates.read(x).slice();
  let at = 0;
  for (const row of blocks.flat()) for (let j = 0; j < row.length; j++) entries[at++] = row[j];
  coordinates.write(x, entries);
}
