/**
 * The matrix of a linear model, and the passes over its rows.
 *
 * The entries lie in a WebAssembly memory of their own, where the kernels of `numerics/rows` read them. So they are
 * stored once, however many runs use them, and are freed with the matrix. The rows of a worker, a training set or a
 * mini-batch are only a list of row numbers. A pass copies x into that memory, hands the kernel one chunk of row
 * numbers after the other, and copies the result out.
 */

import { plainKernels } from '../../numerics/kernels.ts';
import { rows as rowKernels } from '../../numerics/rows.wasm.ts';
import { createMemory, instantiate } from '../../numerics/webAssembly.ts';
import { type DataMatrix, rowStart } from './matrix.ts';

/** The exports of numerics/rows/index.as. Lists and vectors are addresses. */
interface RowKernels {
  attach(columns: number, values: number, starts: number, indices: number): void;
  products(rows: number, count: number, x: number, out: number): void;
  pairsOfProducts(rows: number, count: number, x: number, y: number, out: number): void;
  crossEntropies(count: number, classes: number, logits: number, ...others: number[]): number;
  touch(rows: number, count: number): number;
  addRows(rows: number, count: number, factors: number, out: number): void;
  sumLosses(rows: number, count: number, x: number, t: number, ...others: number[]): number;
  derivative(order: number, loss: number, threshold: number, t: number): number;
  setScaled(out: number, factor: number, x: number): void;
  sizeProducts(rows: number, count: number, power: number, x: number, out: number): void;
  addSizes(rows: number, count: number, power: number, factors: number, out: number): void;
  addGram(rows: number, count: number, weights: number, t: number, lower: number): void;
}

const LOSS_CODES = { logistic: 0, squared: 1, huber: 2 } as const;

/** A loss of numerics/rows/losses.as. Only the Huber loss has a threshold. */
export interface LossChoice {
  readonly name: keyof typeof LOSS_CODES;
  readonly threshold: number;
}

/** The function sum_i weights_i loss(a_i.x - offsets_i). The offsets are 0 by default. */
export interface LossTerms {
  readonly loss: LossChoice;
  readonly weights: Float64Array;
  readonly offsets?: Float64Array;
}

/** Asks for `out` = `factor` times the gradient of a sum of losses, plus `ridge` times x. */
export interface GradientRequest {
  readonly out: Float64Array;
  readonly factor: number;
  readonly ridge: number;
  /** Whether the sum itself is not needed. It may then be returned as 0. */
  readonly isAlone?: boolean;
}

/** A symmetric matrix of inner products as computed in float64. */
export interface Gram {
  /** The lower triangle: row j has j + 1 entries. */
  readonly lower: readonly Float64Array[];
  /** The length of the inner products, which determines the rounding error. */
  readonly terms: number;
}

/** The largest number of columns whose Gram matrix can be formed. */
export const MAX_GRAM_COLUMNS = 2000;

/** The logits of four rows must fit into one buffer. */
export const MAX_CLASSES = 4000;

/** The number of rows in one call of a kernel. */
const CHUNK = 1024;
/** A matrix with more entries does not stay in the processor's cache. */
const CACHED_ENTRIES = 2 ** 21;
/** The constants of the kernels lie below this address. */
const FIRST_ADDRESS = 4096;

/** The size of a matrix. Only a sparse one has a number of `entries`. */
interface Shape {
  readonly rows: number;
  readonly columns: number;
  readonly entries?: number;
}

/** Allocates a matrix of zeros, with one more row that fills up the last chunk, and the buffers of the kernels. */
function allocate({ rows, columns, entries }: Shape) {
  const isSparse = entries !== undefined;
  const lengths = {
    x: columns + 1,
    sum: columns + 1,
    perRow: CHUNK,
    offsets: CHUNK,
    weights: CHUNK,
    chunk: CHUNK / 2,
    logits: 4 * MAX_CLASSES,
    lower: columns <= MAX_GRAM_COLUMNS ? (columns * (columns + 1)) / 2 : 0,
    values: entries ?? (rows + 1) * columns,
    indices: (entries ?? 0) / 2,
    starts: isSparse ? rows / 2 + 1 : 0,
  };
  type Name = keyof typeof lengths;
  const at = {} as Record<Name, number>;
  let top = FIRST_ADDRESS;
  for (const name of Object.keys(lengths) as Name[]) {
    at[name] = top;
    top += 64 * Math.ceil(lengths[name] / 8);
  }
  const memory = createMemory(top);
  const floats = (name: Name, length = lengths[name]) => new Float64Array(memory.buffer, at[name], length);
  const integers = (name: Name) => new Int32Array(memory.buffer, at[name], 2 * lengths[name]);
  const kernels = instantiate<RowKernels>(rowKernels, { env: { memory } });
  kernels.attach(columns, at.values, isSparse ? at.starts : 0, isSparse ? at.indices : 0);
  const sparse = isSparse ? { starts: integers('starts'), indices: integers('indices') } : undefined;
  return {
    kernels,
    at,
    matrix: { rows, columns, values: floats('values', entries ?? rows * columns), sparse } satisfies DataMatrix,
    x: floats('x', columns),
    sum: floats('sum', columns),
    perRow: floats('perRow'),
    offsets: floats('offsets'),
    weights: floats('weights'),
    chunk: integers('chunk'),
    lower: floats('lower'),
  };
}

export class ModelMatrix {
  readonly rows: number;
  readonly columns: number;
  readonly isSparse: boolean;
  /** The number of stored entries in these rows. */
  readonly entries: number;
  private readonly storage: ReturnType<typeof allocate>;
  private readonly numbers: Int32Array;

  /** @param numbers - For each row, its position in the storage. */
  private constructor(storage: ReturnType<typeof allocate>, numbers: Int32Array) {
    this.storage = storage;
    this.numbers = numbers;
    const { matrix } = storage;
    this.rows = numbers.length;
    this.columns = matrix.columns;
    this.isSparse = matrix.sparse !== undefined;
    this.entries = numbers.reduce((sum, i) => sum + rowStart(matrix, i + 1) - rowStart(matrix, i), 0);
  }

  /** @param fill - Writes the entries into a matrix of zeros, and also the indices of a sparse one. */
  static create(shape: Shape, fill: (matrix: DataMatrix) => void): ModelMatrix {
    const storage = allocate(shape);
    fill(storage.matrix);
    storage.matrix.sparse?.starts.fill(shape.entries!, shape.rows);
    return new ModelMatrix(
      storage,
      new Int32Array(shape.rows).map((_, i) => i),
    );
  }

  /** Returns some rows, without copying them. */
  select(rows: readonly number[]): ModelMatrix {
    return new ModelMatrix(
      this.storage,
      Int32Array.from(rows, (row) => this.numbers[row]),
    );
  }

  /** Returns the loss of one number, or its first or second derivative. */
  lossDerivative(order: 0 | 1 | 2, { name, threshold }: LossChoice): (t: number) => number {
    const { derivative } = this.storage.kernels;
    const code = LOSS_CODES[name];
    return (t) => derivative(order, code, threshold, t);
  }

  /** Returns the inner product of row i with x. Copying x for the kernel would cost more. */
  rowDot(i: number, x: Float64Array): number {
    const { values, sparse } = this.storage.matrix;
    const row = this.numbers[i];
    if (!sparse) return plainKernels.dot(x, values, row * this.columns);
    const { starts, indices } = sparse;
    let sum = 0;
    for (let p = starts[row]; p < starts[row + 1]; p++) sum += values[p] * x[indices[p]];
    return sum;
  }

  /** Adds a multiple of row i to `out`, and returns it. */
  addRow(out: Float64Array, factor: number, i: number): Float64Array {
    const { values, sparse } = this.storage.matrix;
    const row = this.numbers[i];
    if (!sparse) plainKernels.addScaled(out, factor, values, row * this.columns);
    else for (let p = sparse.starts[row]; p < sparse.starts[row + 1]; p++) out[sparse.indices[p]] += factor * values[p];
    return out;
  }

  /** Returns the stored entries of row i. */
  storedRow(i: number): Float64Array {
    const { matrix } = this.storage;
    return matrix.values.subarray(rowStart(matrix, this.numbers[i]), rowStart(matrix, this.numbers[i] + 1));
  }

  /** Computes A x. With a `power`, each entry of A is replaced by that power of its magnitude. */
  products(x: Float64Array, power?: 1 | 2): Float64Array {
    const { kernels, at, perRow } = this.storage;
    const out = new Float64Array(this.rows);
    this.storage.x.set(x);
    for (let from = 0; from < this.rows; from += CHUNK) {
      const count = this.loadChunk(from);
      if (power) kernels.sizeProducts(at.chunk, count, power, at.x, at.perRow);
      else kernels.products(at.chunk, count, at.x, at.perRow);
      out.set(perRow.subarray(0, Math.min(count, this.rows - from)), from);
    }
    return out;
  }

  /** Computes sum_i weights_i |a_ij|^power for each column j. */
  columnSizes(weights: Float64Array, power: 1 | 2): Float64Array {
    const { kernels, at, sum } = this.storage;
    sum.fill(0);
    for (let from = 0; from < this.rows; from += CHUNK)
      kernels.addSizes(at.chunk, this.loadChunk(from, weights), power, at.weights, at.sum);
    return sum.slice();
  }

  /**
   * Computes a sum of losses and, on request, its gradient, in one pass over the entries.
   *
   * @param batch - The rows of the sum, which may repeat. Default: all.
   */
  sumLosses(terms: LossTerms, x: Float64Array, gradient?: GradientRequest, batch?: readonly number[]): number {
    const { kernels, at, sum } = this.storage;
    const { loss, weights, offsets } = terms;
    this.storage.x.set(x);
    if (gradient) kernels.setScaled(at.sum, gradient.ridge, at.x);
    const hasValue = Number(!gradient?.isAlone);
    const settings = [LOSS_CODES[loss.name], loss.threshold, gradient?.factor ?? 0, gradient ? at.sum : 0, hasValue];
    const isScattered = batch !== undefined && this.entries > CACHED_ENTRIES;
    let total = 0;
    for (let from = 0; from < (batch?.length ?? this.rows); from += CHUNK) {
      const count = this.loadChunk(from, weights, offsets, batch);
      if (isScattered) kernels.touch(at.chunk, count);
      total += kernels.sumLosses(at.chunk, count, at.x, at.perRow, at.offsets, at.weights, ...settings);
    }
    gradient?.out.set(sum);
    return total;
  }

  /**
   * Computes sum_i weights_i CE(X a_i, labels_i) and, on request, its gradient. X has one row for each class.
   *
   * @param batch - The rows of the sum, which may repeat. Default: all.
   */
  sumCrossEntropies(
    { weights, labels }: { readonly weights: Float64Array; readonly labels: Float64Array },
    x: Float64Array,
    gradient?: GradientRequest,
    batch?: readonly number[],
  ): number {
    const { storage, columns } = this;
    const { kernels, at, sum } = storage;
    const classes = x.length / columns;
    const size = Math.min(CHUNK, 4 * Math.floor(MAX_CLASSES / classes));
    if (gradient) plainKernels.setScaled(gradient.out, gradient.ridge, x);
    let total = 0;
    for (let from = 0; from < (batch?.length ?? this.rows); from += size) {
      const count = this.loadChunk(from, weights, labels, batch, size);
      const logitsOf = (c: number): number => at.logits + 8 * c * count;
      for (let c = 0; c < classes; c += 2) {
        copyRange(x, c * columns, storage.x, columns);
        if (c + 1 === classes) kernels.products(at.chunk, count, at.x, logitsOf(c));
        else {
          copyRange(x, (c + 1) * columns, sum, columns);
          kernels.pairsOfProducts(at.chunk, count, at.x, at.sum, logitsOf(c));
        }
      }
      total += kernels.crossEntropies(count, classes, at.logits, at.offsets, at.weights, gradient?.factor ?? 0);
      for (let c = 0; gradient?.factor && c < classes; c++) {
        copyRange(gradient.out, c * columns, sum, columns);
        kernels.addRows(at.chunk, count, logitsOf(c), at.sum);
        gradient.out.set(sum, c * columns);
      }
    }
    return total;
  }

  /** Computes A' diag(weights) A v + ridge v without forming the matrix. */
  gramProduct(weights: Float64Array, v: Float64Array, ridge = 0): Float64Array {
    const out = new Float64Array(this.columns);
    this.sumLosses({ loss: { name: 'squared', threshold: 0 }, weights }, v, { out, factor: 1, ridge, isAlone: true });
    return out;
  }

  /** Forms A' diag(weights) A, for at most {@link MAX_GRAM_COLUMNS} columns. */
  columnGram(weights: Float64Array): Gram {
    const { kernels, at, lower } = this.storage;
    lower.fill(0);
    for (let from = 0; from < this.rows; from += CHUNK)
      kernels.addGram(at.chunk, this.loadChunk(from, weights), at.weights, at.perRow, at.lower);
    const row = (j: number): Float64Array => lower.slice((j * (j + 1)) / 2, ((j + 1) * (j + 2)) / 2);
    return { lower: Array.from({ length: this.columns }, (_, j) => row(j)), terms: this.rows };
  }

  /** Forms the weighted inner products of the rows. They have the same nonzero eigenvalues as {@link columnGram}. */
  rowGram(weights: Float64Array): Gram {
    const roots = weights.map(Math.sqrt);
    const row = new Float64Array(this.columns);
    const lower = Array.from(roots, (root, i) => {
      const products = new ModelMatrix(this.storage, this.numbers.subarray(0, i + 1)).products(
        this.addRow(row.fill(0), root, i),
      );
      return products.map((product, k) => roots[k] * product);
    });
    return { lower, terms: this.columns };
  }

  /** Hands the next rows to the kernels, and returns their number after padding to a multiple of 4. */
  private loadChunk(
    from: number,
    weights?: Float64Array,
    offsets?: Float64Array,
    batch?: readonly number[],
    size = CHUNK,
  ): number {
    const { storage, numbers } = this;
    const { chunk } = storage;
    let count = Math.min(size, (batch?.length ?? this.rows) - from);
    if (batch)
      for (let k = 0; k < count; k++) {
        const i = batch[from + k];
        chunk[k] = numbers[i];
        storage.weights[k] = weights![i];
        storage.offsets[k] = offsets ? offsets[i] : 0;
      }
    else {
      chunk.set(numbers.subarray(from, from + count));
      if (weights) storage.weights.set(weights.subarray(from, from + count));
      if (offsets) storage.offsets.set(offsets.subarray(from, from + count));
      else storage.offsets.fill(0, 0, count);
    }
    for (; count % 4 > 0; count++) {
      chunk[count] = storage.matrix.rows;
      storage.weights[count] = 0;
      storage.offsets[count] = 0;
    }
    return count;
  }
}

/** For a few dozen entries, a loop is faster than a view. */
function copyRange(source: Float64Array, from: number, target: Float64Array, count: number): void {
  for (let i = 0; i < count; i++) target[i] = source[from + i];
}

export const norm = (x: Float64Array): number => Math.sqrt(plainKernels.dot(x, x));
