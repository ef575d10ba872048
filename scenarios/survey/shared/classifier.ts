/** Trains and evaluates ReLU classifiers on Fashion-MNIST. */

import type { ObservationContext } from 'boundlab/define';
import { activations, mean, type Rows, randomWeights, tabulate } from 'boundlab/math';
import { type Matrix, Network, outputsOf, type Vector } from './network.ts';

type Stream = ObservationContext['random'];

const TRAINING_IMAGES = 8000;
const FIRST_TEST_IMAGE = 9000;

export const RELU = { hidden: activations.relu };

export const testImages = ({ data }: ObservationContext): Matrix => data.rows.slice(FIRST_TEST_IMAGE);

export const toRows = (matrix: Matrix): number[][] => matrix.map(toList);

/** Spreading a typed array takes ten times as long. */
function toList(vector: Vector): number[] {
  const list: number[] = [];
  for (let j = 0; j < vector.length; j++) list.push(vector[j]);
  return list;
}

export function toUnitVector(vector: Vector): Vector {
  const length = Math.hypot(...vector);
  return vector.map((entry) => entry / length);
}

/** Draws the weights of a classifier with He's variance, and half of it in the output layer. */
export function initialWeights(hidden: readonly number[], random: Stream, { data }: ObservationContext): Rows[] {
  const widths = [data.rows[0].length, ...hidden];
  return [
    ...randomWeights(widths, random, { variance: (fanIn) => 2 / fanIn }),
    ...randomWeights([widths.at(-1)!, data.classes], random, { variance: (fanIn) => 1 / fanIn }),
  ];
}

export function softmax(logits: Vector, temperature = 1): number[] {
  const weights = toList(logits);
  let largest = weights[0];
  for (let c = 1; c < weights.length; c++) largest = Math.max(largest, weights[c]);
  let total = 0;
  for (let c = 0; c < weights.length; c++) {
    weights[c] = Math.exp((weights[c] - largest) / temperature);
    total += weights[c];
  }
  for (let c = 0; c < weights.length; c++) weights[c] /= total;
  return weights;
}

export const oneHot = (label: number, classes: number): number[] => tabulate(classes, (c) => Number(c === label));

interface Training {
  readonly random: Stream;
  readonly steps?: number;
  readonly batchSize?: number;
  /** The step size of each layer. Default: it falls linearly from 1 to 0. */
  readonly stepSizes?: readonly number[];
  /** The class probabilities of the first images, on which the network is then trained. Default: 8,000 true labels. */
  readonly targets?: Rows;
  readonly temperature?: number;
  /** Drops each hidden unit with probability 1/2, and doubles the others. */
  readonly hasDropout?: boolean;
  /** The factor, 0 or 1, of each weight of the first layer. */
  readonly mask?: Matrix;
}

/** Minimizes the cross-entropy by SGD, and changes the network in place. */
export function train(network: Network, training: Training, { data }: ObservationContext): Network {
  const { random, steps = 1000, batchSize = 16, targets, temperature = 1, mask } = training;
  const dropout = training.hasDropout ? () => 1 + random.sign() : undefined;
  for (let k = 0; k < steps; k++) {
    if (mask) applyMask(network.layers[0], mask);
    const batch = tabulate(batchSize, () => random.index(targets?.length ?? TRAINING_IMAGES));
    const images = batch.map((i) => data.rows[i]);
    const pass = network.forward(images, dropout);
    // The loss is multiplied by the squared temperature, which keeps the size of its gradient.
    const errors = outputsOf(pass).map((logits, b) => {
      const target = targets?.[batch[b]];
      const label = data.labels[batch[b]];
      const error = softmax(logits, temperature);
      for (let c = 0; c < error.length; c++)
        error[c] = ((error[c] - (target ? target[c] : Number(c === label))) * temperature) / batchSize;
      return error;
    });
    network.descend(pass, errors, training.stepSizes ?? network.layers.map(() => 1 - k / steps));
  }
  if (mask) applyMask(network.layers[0], mask);
  return network;
}

export function applyMask(layer: Matrix, mask: Matrix): void {
  for (const [j, row] of layer.entries()) {
    const factors = mask[j];
    for (let i = 0; i < row.length; i++) row[i] *= factors[i];
  }
}

/** Returns the mask that keeps a fraction of the weights, those of the largest magnitude. */
export function magnitudeMask(layer: Matrix, kept: number): Matrix {
  const magnitudes = Float64Array.from(toRows(layer).flat(), Math.abs).sort();
  const threshold = magnitudes[Math.round((1 - kept) * magnitudes.length)];
  return layer.map((row) => row.map((weight) => Number(Math.abs(weight) >= threshold)));
}

export const randomMask = (layer: Matrix, kept: number, random: Stream): Matrix =>
  layer.map((row) => row.map(() => Number(random.uniform() < kept)));

/**
 * Returns a classifier with one hidden layer, and its initial weights. It is trained once for all experiments of a run.
 */
export function trainedClassifier(width: number, context: ObservationContext): { start: Rows[]; network: Network } {
  const { start, trained } = context.shared(`classifier of width ${width}`, (random) => {
    const start = initialWeights([width], random, context);
    const { layers } = train(new Network(start, RELU, context.kernels), { random }, context);
    return { start, trained: layers.map(toRows) };
  });
  return { start, network: new Network(trained, RELU, context.kernels) };
}

/** A network that has diverged predicts no class, which gives -1. */
export const predictions = (network: Network, images: Matrix): number[] =>
  outputsOf(network.forward(images)).map((logits) => logits.indexOf(Math.max(...logits)));

/**
 * Returns the percentage of the 1,000 test images whose predicted class differs from the given one. Default: their
 * labels.
 */
export function testError(network: Network, context: ObservationContext, expected?: readonly number[]): number {
  const labelOf = (i: number): number => expected?.[i] ?? context.data.labels[FIRST_TEST_IMAGE + i];
  return 100 * mean(predictions(network, testImages(context)).map((label, i) => Number(label !== labelOf(i))));
}

const TEST_BATCH = 20;

/** Evaluates the images in small batches, which needs little memory. */
export function testLoss(network: Network, context: ObservationContext): number {
  const images = testImages(context);
  const losses: number[] = [];
  for (let first = 0; first < images.length; first += TEST_BATCH) {
    const outputs = outputsOf(network.forward(images.slice(first, first + TEST_BATCH)));
    for (const [i, logits] of outputs.entries()) {
      const label = context.data.labels[FIRST_TEST_IMAGE + first + i];
      losses.push(-Math.log(softmax(logits)[label]));
    }
  }
  return mean(losses);
}

/** Draws an orthogonal matrix by the modified Gram-Schmidt process. */
export function randomOrthogonal(
  size: number,
  { random, kernels }: Pick<ObservationContext, 'random' | 'kernels'>,
): Matrix {
  const rows: Vector[] = [];
  while (rows.length < size) {
    const row = kernels.copyIn(new Float64Array(size).map(() => random.normal()));
    for (const earlier of rows) kernels.addScaled(row, -kernels.dot(row, earlier), earlier);
    row.set(toUnitVector(row));
    rows.push(row);
  }
  return rows;
}
