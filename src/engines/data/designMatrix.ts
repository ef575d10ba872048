/** Copies the features into the matrix of a model, with a column of ones if requested and a sign for each row. */

import { type DataMatrix, forEachEntry, rowStart } from './matrix.ts';
import { ModelMatrix } from './modelMatrix.ts';

export function designMatrix(features: DataMatrix, hasIntercept: boolean, signs: Float64Array): ModelMatrix {
  const { rows, columns, sparse } = features;
  const extra = Number(hasIntercept);
  const entries = sparse && features.values.length + extra * rows;
  return ModelMatrix.create({ rows, columns: columns + extra, entries }, (matrix) => {
    for (let i = 0; i < rows; i++) {
      const from = rowStart(features, i);
      const to = rowStart(features, i + 1);
      const shift = extra * i;
      copySigned(features.values, from, to, signs[i], matrix.values, shift);
      if (hasIntercept) matrix.values[to + shift] = signs[i];
      if (!sparse) continue;
      const { starts, indices } = matrix.sparse!;
      starts[i] = from + shift;
      indices.set(sparse.indices.subarray(from, to), from + shift);
      if (hasIntercept) indices[to + shift] = columns;
    }
  });
}

function copySigned(source: Float64Array, from: number, to: number, sign: number, out: Float64Array, shift: number) {
  for (let p = from; p < to; p++) out[p + shift] = sign * source[p];
}

/**
 * Also subtracts the mean of each column, and divides by its standard deviation (with the divisor n).
 *
 * @param constants - Has the constant columns as its keys. They become 0.
 */
export function standardizedMatrix(
  features: DataMatrix,
  hasIntercept: boolean,
  signs: Float64Array,
  constants: ReadonlyMap<number, unknown>,
): ModelMatrix {
  const { rows, columns } = features;
  const width = columns + Number(hasIntercept);
  return ModelMatrix.create({ rows, columns: width }, ({ values }) => {
    const means = new Float64Array(columns);
    const squares = new Float64Array(columns);
    forEachEntry(features, (value, i, j) => {
      values[i * width + j] = value;
      means[j] += value / rows;
    });
    for (let i = 0; i < rows; i++)
      for (let j = 0; j < columns; j++) squares[j] += (values[i * width + j] - means[j]) ** 2;
    const scales = squares.map((sum, j) => (constants.has(j) ? Number.POSITIVE_INFINITY : Math.sqrt(sum / rows) || 1));
    for (let i = 0; i < rows; i++) {
      for (let j = 0; j < columns; j++)
        values[i * width + j] = (signs[i] * (values[i * width + j] - means[j])) / scales[j];
      if (hasIntercept) values[i * width + columns] = signs[i];
    }
  });
}
