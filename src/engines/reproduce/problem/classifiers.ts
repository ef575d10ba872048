/** Multinomial logistic regression and a network with one hidden layer, with the cross-entropy loss on labeled data. */

import { subview } from '../../../numerics/arena.ts';
import { crossEntropy } from '../../../numerics/crossEntropy.ts';
import { type Kernels, plainKernels } from '../../../numerics/kernels.ts';
import type { Stream } from '../../../numerics/random.ts';

export interface LabeledData {
  readonly title: string;
  /** One row of features for each example. The last feature is the intercept, and the mean of |row|^2 is 1. */
  readonly rows: readonly Float64Array[];
  /** The class of each example, from 0 to `classes` - 1. */
  readonly labels: ArrayLike<number>;
  readonly classes: number;
}

/**
 * Returns the mean loss on the examples with these indices. If `gradient` is given, it is overwritten with the
 * gradient.
 */
export type BatchLoss = (x: Float64Array, batch: readonly number[], gradient?: Float64Array) => number;

export interface Classifier {
  readonly start: readonly number[];
  /** Allocates the buffers of an evaluation in the memory of these kernels. */
  compile(kernels: Kernels): BatchLoss;
}

/** Centers the features, appends an intercept, and scales the rows so that their mean squared norm is 1. */
export function normalizeRows(features: readonly ArrayLike<number>[]): Float64Array[] {
  const n = features.length;
  const d = features[0].length;
  const center = new Float64Array(d);
  for (const row of features) for (let j = 0; j < d; j++) center[j] += row[j] / n;
  let total = 0;
  const rows = features.map((row) => {
    const centered = new Float64Array(d + 1).fill(1);
    for (let j = 0; j < d; j++) centered[j] = row[j] - center[j];
    for (let j = 0; j <= d; j++) total += centered[j] ** 2;
    return centered;
  });
  const scale = Math.sqrt(total / n);
  for (const row of rows) for (let j = 0; j <= d; j++) row[j] /= scale;
  return rows;
}

/** A linear map whose matrix is stored row by row in the weights, starting at `offset`. */
class Layer {
  readonly input: Float64Array;
  private readonly gradient: Float64Array;
  private readonly gradientRows: Float64Array[];
  private isEmpty = true;
  private readonly kernels: Kernels;
  private readonly offset: number;

  constructor(kernels: Kernels, offset: number, inputs: number, outputs: number) {
    this.kernels = kernels;
    this.offset = offset;
    this.input = kernels.floats(inputs);
    this.gradient = kernels.floats(outputs * inputs);
    this.gradientRows = Array.from({ length: outputs }, (_, j) => subview(this.gradient, j * inputs, inputs));
  }

  private rowAt(j: number): number {
    return this.offset + j * this.input.length;
  }

  forward(x: Float64Array, out: Float64Array): void {
    for (let j = 0; j < this.gradientRows.length; j++) out[j] = this.kernels.dot(this.input, x, this.rowAt(j));
  }

  /** Adds the gradient of one example, given the derivatives of its loss with respect to the outputs. */
  accumulate(derivatives: Float64Array): void {
    for (let j = 0; j < this.gradientRows.length; j++)
      if (this.isEmpty) this.kernels.setScaled(this.gradientRows[j], derivatives[j], this.input);
      else this.kernels.addScaled(this.gradientRows[j], derivatives[j], this.input);
    this.isEmpty = false;
  }

  /** Overwrites `out` with the derivatives with respect to the inputs. */
  backward(x: Float64Array, derivatives: Float64Array, out: Float64Array): void {
    out.fill(0);
    for (let j = 0; j < this.gradientRows.length; j++) this.kernels.addScaled(out, derivatives[j], x, this.rowAt(j));
  }

  /** Moves the accumulated gradient into its part of `gradient`. */
  flush(gradient: Float64Array): void {
    if (this.isEmpty) this.gradient.fill(0);
    gradient.set(this.gradient, this.offset);
    this.isEmpty = true;
  }
}

/** Builds multinomial logistic regression, started at 0. */
export function logisticRegression({ rows, labels, classes }: LabeledData): Classifier {
  const d = rows[0].length;
  return {
    start: new Array<number>(classes * d).fill(0),
    compile(kernels) {
      const layer = new Layer(kernels, 0, d, classes);
      const logits = new Float64Array(classes);
      return (x, batch, gradient) => {
        let loss = 0;
        for (const i of batch) {
          layer.input.set(rows[i]);
          layer.forward(x, logits);
          loss += crossEntropy(logits, labels[i], 1 / batch.length);
          if (gradient) layer.accumulate(logits);
        }
        if (gradient) layer.flush(gradient);
        return loss;
      };
    },
  };
}

/** Builds a network with one layer of tanh units. Its normal weights give each unit an input of variance about 1. */
export function tanhNetwork({ rows, labels, classes }: LabeledData, width: number, random: Stream): Classifier {
  const d = rows[0].length;
  const offset = width * d;
  return {
    start: Array.from(
      { length: offset + classes * (width + 1) },
      (_, i) => random.normal() / (i < offset ? 1 : Math.sqrt(width)),
    ),
    compile(kernels) {
      const first = new Layer(kernels, 0, d, width);
      const second = new Layer(kernels, offset, width + 1, classes);
      const hidden = second.input;
      const derivatives = kernels.floats(width + 1);
      const logits = new Float64Array(classes);
      // The last input of the second layer is its intercept.
      hidden[width] = 1;
      return (x, batch, gradient) => {
        let loss = 0;
        for (const i of batch) {
          first.input.set(rows[i]);
          first.forward(x, hidden);
          for (let j = 0; j < width; j++) hidden[j] = Math.tanh(hidden[j]);
          second.forward(x, logits);
          loss += crossEntropy(logits, labels[i], 1 / batch.length);
          if (!gradient) continue;
          second.accumulate(logits);
          second.backward(x, logits, derivatives);
          for (let j = 0; j < width; j++) derivatives[j] *= 1 - hidden[j] * hidden[j];
          first.accumulate(derivatives);
        }
        if (gradient) for (const layer of [first, second]) layer.flush(gradient);
        return loss;
      };
    },
  };
}

export const RIDGE = 1e-3;

/**
 * Adds RIDGE/2 |x|^2 within a ball, and continues it linearly outside (Huber's function). The sum stays Lipschitz: its
 * gradients change by at most RIDGE*radius.
 */
export function withRidge({ start, compile }: Classifier, radius: number): Classifier {
  return {
    start,
    compile(kernels) {
      const loss = compile(kernels);
      return (x, batch, gradient) => {
        const value = loss(x, batch, gradient);
        const length = Math.sqrt(kernels.dot(x, x));
        const inside = Math.min(length, radius);
        if (gradient) plainKernels.addScaled(gradient, length > radius ? (RIDGE * radius) / length : RIDGE, x);
        return value + RIDGE * inside * (length - inside / 2);
      };
    },
  };
}
