import { equilibrate } from './compiled.js';
import { packed, type SparseProgram, triangle } from './program.js';
import type { ConstraintRow } from './row.js';

const ascending = (i: number, j: number): number => i - j;

/** The rows as a program whose largest entries are near 1, with what its columns, rows and value were multiplied by. */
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
  const place = new Int32Array(order);
  for (let k = 0; k < n; k++) place[vectors[k]] = k;
  const scalarPlace = new Map(scalars.map((i, k) => [i, gram + k]));
  const keyPlace = (key: number): number => packed(n, place[Math.floor(key / order)], place[key % order]);

  const start = new Int32Array(rows.length + 1);
  const middle = new Int32Array(rows.length);
  const index = new Int32Array(rows.reduce((count, row) => count + row.gram.size + row.free.size, 0));
  const value = new Float64Array(index.length);
  const b = new Float64Array(rows.length);
  const inequality = new Uint8Array(rows.length);
  let p = 0;
  const append = (entry: number, key: number): void => {
    index[p] = keyPlace(key);
    value[p++] = entry;
  };
  rows.forEach((row, k) => {
    row.gram.forEach(append);
    middle[k] = p;
    for (const i of Array.from(row.free.keys()).sort(ascending)) {
      index[p] = scalarPlace.get(i)!;
      value[p++] = row.free.get(i)!;
    }
    start[k + 1] = p;
    b[k] = row.bound;
    inequality[k] = row.equality ? 0 : 1;
  });
  const c = new Float64Array(unknowns);
  objective.gram.forEach((v, key) => (c[keyPlace(key)] += v));
  objective.free.forEach((v, i) => (c[scalarPlace.get(i)!] += v));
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
  const sizeB = sizeOf(b);
  const sizeC = sizeOf(c);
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

/** Of the largest entry; 1 where all are 0. */
function sizeOf(x: Float64Array): number {
  let size = 0;
  for (let i = 0; i < x.length; i++) size = Math.max(size, Math.abs(x[i]));
  return size || 1;
}
