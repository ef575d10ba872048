/** Converts presolved rows to the sparse standard form, and equilibrates it. */

import { equilibrate } from './compiled.ts';
import { packed, type SparseProgram, triangle } from './program.ts';
import type { ConstraintRow } from './row.ts';

const ascending = (i: number, j: number): number => i - j;

/**
 * Returns a program whose largest entries are near 1, and the factors of its columns, rows and value.
 *
 * @param vectors - The indices of the rows of the Gram matrix that the presolver has kept.
 * @param scalars - The indices of the free scalars that it has kept.
 * @param order - The size of the original Gram matrix.
 */
export function scale(
  objective: ConstraintRow,
  rows: readonly ConstraintRow[],
  vectors: readonly number[],
  scalars: readonly number[],
  order: number,
): { problem: SparseProgram; columns: Float64Array; rows: Float64Array; factor: number } {
  const n = vectors.length;
  const gram = triangle(n);
  const unknowns = gram + scalars.length;
  const vectorIndex = new Int32Array(order);
  for (let k = 0; k < n; k++) vectorIndex[vectors[k]] = k;
  const scalarColumn = new Map(scalars.map((i, k) => [i, gram + k]));
  const gramColumn = (key: number): number => packed(n, vectorIndex[Math.floor(key / order)], vectorIndex[key % order]);

  const start = new Int32Array(rows.length + 1);
  const middle = new Int32Array(rows.length);
  const index = new Int32Array(rows.reduce((count, row) => count + row.gram.size + row.free.size, 0));
  const value = new Float64Array(index.length);
  const b = new Float64Array(rows.length);
  const inequality = new Uint8Array(rows.length);
  let p = 0;
  const append = (entry: number, key: number): void => {
    index[p] = gramColumn(key);
    value[p++] = entry;
  };
  rows.forEach((row, k) => {
    row.gram.forEach(append);
    middle[k] = p;
    for (const i of Array.from(row.free.keys()).sort(ascending)) {
      index[p] = scalarColumn.get(i)!;
      value[p++] = row.free.get(i)!;
    }
    start[k + 1] = p;
    b[k] = row.bound;
    inequality[k] = row.equality ? 0 : 1;
  });
  const c = new Float64Array(unknowns);
  objective.gram.forEach((v, key) => (c[gramColumn(key)] += v));
  objective.free.forEach((v, i) => (c[scalarColumn.get(i)!] += v));
  const program = {
    order: n,
    free: scalars.length,
    unknowns,
    rows: rows.length,
    inequality,
    start,
    middle,
    index,
    value,
    b,
    c,
  };
  const { columns, rows: r } = equilibrate(program);
  const sizeB = largestMagnitude(b);
  const sizeC = largestMagnitude(c);
  for (let k = 0; k < rows.length; k++) {
    b[k] /= sizeB;
    r[k] *= sizeC;
  }
  for (let k = 0; k < unknowns; k++) {
    c[k] /= sizeC;
    columns[k] *= sizeB;
  }
  return { problem: program, columns, rows: r, factor: sizeB * sizeC };
}

/** Returns 1 if all entries are 0. */
function largestMagnitude(x: Float64Array): number {
  let size = 0;
  for (let i = 0; i < x.length; i++) size = Math.max(size, Math.abs(x[i]));
  return size || 1;
}
