import type { ModelMatrix } from '../../../src/engines/data/modelMatrix.ts';

/** Lists all entries of a matrix, row after row. */
export const entriesOf = (matrix: ModelMatrix): number[] =>
  Array.from({ length: matrix.rows }, (_, i) => [...matrix.addRow(new Float64Array(matrix.columns), 1, i)]).flat();
