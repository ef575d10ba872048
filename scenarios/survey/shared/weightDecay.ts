/** SGD with weight decay for logistic regression with two classes. */
import type { Kernels } from '../../../src/numerics/kernels.js';

/** An example is its row of features times its label, which is 1 or -1. */
type Example = Float64Array;

/** Takes one step in place. */
export function logisticStep(
  kernels: Kernels,
  weights: Float64Array,
  example: Example,
  { eta, mu }: { readonly eta: number; readonly mu: number },
): void {
  const slope = 1 / (1 + Math.exp(kernels.dot(weights, example)));
  kernels.mix(weights, 1 - eta * mu, example, eta * slope);
}

export function meanLogisticLoss(kernels: Kernels, weights: Float64Array, examples: readonly Example[]): number {
  let total = 0;
  for (const example of examples) {
    const margin = kernels.dot(weights, example);
    total += Math.max(0, -margin) + Math.log1p(Math.exp(-Math.abs(margin)));
  }
  return total / examples.length;
}
