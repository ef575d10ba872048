/** Fully connected networks in float64, with backpropagation. */

import type { RealVector } from '../../../numerics/means.ts';
import type { Stream } from '../../../numerics/random.ts';
import { apply, applyTransposed, outer } from './matrices.ts';
import { addScaled, type Rows, tabulate, unitVarianceDistributions } from './vectors.ts';

/** Activation functions with their derivatives. The derivative of ReLU at 0 is 0. @experimental */
export const activations = {
  linear: { value: (s: number): number => s, slope: (_s: number): number => 1 },
  relu: { value: (s: number): number => Math.max(0, s), slope: (s: number): number => Number(s > 0) },
  tanh: { value: Math.tanh, slope: (s: number): number => 1 / Math.cosh(s) ** 2 },
  sigmoid: {
    value: (s: number): number => 1 / (1 + Math.exp(-s)),
    slope: (s: number): number => 1 / (2 * Math.cosh(s / 2)) ** 2,
  },
};

/** An activation function (`value`) with its derivative (`slope`). @experimental */
export type RealActivation = { value(s: number): number; slope(s: number): number };

/**
 * A forward pass: the activations `h_0` to `h_L` (`inputs`), the preactivations of each layer (`sums`), and the output
 * `h_L`. @experimental
 */
export interface Pass {
  readonly inputs: readonly RealVector[];
  readonly sums: readonly RealVector[];
  readonly output: RealVector;
}

/**
 * Builds a fully connected network `h_l = phi_l(W_l*h_{l-1} + b_l)`, with its forward pass and gradients.
 *
 * @experimental
 * @param weights - One matrix for each layer, of shape outputs by inputs.
 * @param activation - One activation for all layers, or one for each layer.
 * @param biases - One vector for each layer. Default: no biases.
 * @example
 * layers([[[1, -2]]], activations.relu).pass([3, 1]).output; // [1]
 */
export function layers(
  weights: readonly Rows[],
  activation: RealActivation | readonly RealActivation[],
  biases: readonly RealVector[] = [],
) {
  const phi = (l: number): RealActivation => (Array.isArray(activation) ? activation[l] : activation) as RealActivation;
  const pass = (x: RealVector): Pass => {
    const inputs = [x];
    const sums = weights.map((W, l) => {
      const sum = biases[l] ? addScaled(apply(W, inputs[l]), 1, biases[l]) : apply(W, inputs[l]);
      inputs.push(sum.map(phi(l).value));
      return sum;
    });
    return { inputs, sums, output: inputs[weights.length] };
  };
  /**
   * Backpropagates: returns the gradient of <v, output> with respect to the preactivations of each layer, the first
   * layer first.
   */
  const signals = ({ sums }: Pass, v: RealVector): RealVector[] => {
    const found: RealVector[] = [];
    let back = v;
    for (let l = weights.length - 1; l >= 0; l--) {
      found.unshift(back.map((b, i) => b * phi(l).slope(sums[l][i])));
      if (l > 0) back = applyTransposed(weights[l], found[0]);
    }
    return found;
  };
  return {
    pass,
    /** d<v, output>/dW_l of each layer, for a cotangent v, which may depend on the output. */
    gradients(x: RealVector, v: RealVector | ((output: RealVector) => RealVector)): Rows[] {
      const forward = pass(x);
      const pull = typeof v === 'function' ? v(forward.output) : v;
      return signals(forward, pull).map((signal, l) => outer(signal, forward.inputs[l]));
    },
    /** J'v, the gradient of <v, output> with respect to the input. */
    backwards: (x: RealVector, v: RealVector): RealVector => applyTransposed(weights[0], signals(pass(x), v)[0]),
    /** d output/d input, as outputs x inputs. */
    jacobian(x: RealVector): Rows {
      const forward = pass(x);
      const unit = (i: number): number[] => forward.output.map((_, j) => Number(i === j));
      return forward.output.map((_, i) => applyTransposed(weights[0], signals(forward, unit(i))[0]));
    },
  };
}

/**
 * Draws independent weights for {@link layers}, with mean 0 and the variance `variance(fanIn, fanOut)`.
 *
 * @experimental
 * @param widths - The input dimension, followed by the width of each layer.
 * @param random - The random stream of a computation.
 */
export function randomWeights(
  widths: readonly number[],
  random: Stream,
  {
    law = 'normal',
    variance,
  }: { law?: keyof typeof unitVarianceDistributions; variance: (fanIn: number, fanOut: number) => number },
): number[][][] {
  return widths.slice(1).map((fanOut, l) => {
    const deviation = Math.sqrt(variance(widths[l], fanOut));
    return tabulate(fanOut, () => tabulate(widths[l], () => deviation * unitVarianceDistributions[law](random)));
  });
}
