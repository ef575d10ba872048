import type { SquareMatrix as Matrix } from './matrices.js';
import type { Space, Vector } from './space.js';

/** Rows and columns of a matrix. */
export type MatrixShape = readonly [rows: number, columns: number];

/** The matrices that a vector holds one after the other, each row by row. Allocates. */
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

/** x = these matrices. */
export function putMatrices({ coordinates }: Space, x: Vector, blocks: readonly Matrix[]): void {
  coordinates.write(x, blocks.flat(2));
}
