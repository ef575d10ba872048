/** Infinite width: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, ObservationContext, TopicRow } from 'boundlab/define';
import {
  activations,
  addScaled,
  apply,
  eigenvectors,
  norm,
  type RealActivation,
  type RealVector,
  type Rows,
  randomWeights,
  singularValues,
  tabulate,
} from 'boundlab/math';
import { toRows, toUnitVector } from './shared/classifier.ts';
import { type Matrix, Network, outputsOf } from './shared/network.ts';
import { gramMatrix, parities, TANH } from './shared/regression.ts';

type Context = ObservationContext;

/** Writes vectors in an orthonormal basis of their span. Gradient steps on the first layer never leave that span. */
function inOwnBasis(vectors: Rows): Matrix {
  const axes = eigenvectors(gramMatrix(vectors));
  return vectors.map((_, i) => Float64Array.from(axes, ({ value, vector }) => Math.sqrt(value) * vector[i]));
}

/**
 * Trains the first layer of a network whose units come in pairs of opposite sign, next to gradient descent with its
 * initial kernel.
 */
function residualNorms(width: number, at: readonly number[], context: Context) {
  const n = 16;
  const inputs = inOwnBasis(toRows(context.data.rows.slice(0, n).map(toUnitVector)));
  const labels = parities(n, context);
  const [half] = randomWeights([n, width / 2], context.random, { variance: () => 1 });
  const signs = tabulate(width, (j) => (j < width / 2 ? 1 : -1) / Math.sqrt(width));
  const network = new Network([[...half, ...half], [signs]], TANH, context.kernels);
  const slopeProducts = gramMatrix(toRows(network.forward(inputs)[0].slopes));
  const kernel = gramMatrix(toRows(inputs)).map((row, i) => row.map((g, j) => (g * slopeProducts[i][j]) / width));
  let predicted: RealVector = labels.map((label) => -label);
  const norms = { network: [] as number[], kernel: [] as number[] };
  for (let k = 0; k <= at.at(-1)!; k++) {
    const pass = network.forward(inputs);
    const residuals = outputsOf(pass).map(([output], i) => [output - labels[i]]);
    if (at.includes(k)) {
      norms.network.push(norm(residuals.flat()));
      norms.kernel.push(norm(predicted));
    }
    network.descend(pass, residuals, [1 / n, 0]);
    predicted = addScaled(predicted, -1 / n, apply(kernel, predicted));
  }
  return norms;
}

const infiniteWidth = ({ width }: NetworkSize): Finding => ({
  headline: 'A wide network trains like its kernel',
  theorem: 'networks/ntk-kernel-gradient-descent-exact',
  label: `${8 * width} units`,
  ablation: '2 units',
  observe(iterations, context) {
    const { network, kernel } = residualNorms(8 * width, iterations, context);
    return { method: network, ablation: residualNorms(2, iterations, context).network, 'its kernel': kernel };
  },
  sweep: { k: [0, 1500] },
  xScale: 'linear',
  runs: 1,
  xLabel: 'iterations',
  yLabel: 'norm of the residual',
  note:
    'Gradient descent on the first layer of a tanh network, with the squared loss of 16 images. The third curve ' +
    'is the prediction of the wide network’s tangent kernel at initialization.',
  points: 7,
  caveat:
    'The theorem on lazy training needs a width many orders of magnitude beyond any real network, so it says nothing ' +
    'here. The figure shows the training error only.',
});

const LEAST_SLOPE = 0.75;
const IMAGES = 8;

/** γz + (1 - γ) tanh z, whose slope lies between γ and 1. Its curvature is at most 0.77 (1 - γ). */
export const leakyTanh = (gamma: number): RealActivation => ({
  value: (z) => gamma * z + (1 - gamma) * Math.tanh(z),
  slope: (z) => 1 - (1 - gamma) * Math.tanh(z) ** 2,
});

/** Trains the first of two layers on half the squared errors, and returns the norm of the residual at some steps. */
export function trainFirstLayer(
  network: Network,
  { inputs, labels, eta }: { readonly inputs: Matrix; readonly labels: RealVector; readonly eta: number },
  at: readonly number[],
): number[] {
  const norms: number[] = [];
  for (let k = 0; k <= at.at(-1)!; k++) {
    const pass = network.forward(inputs);
    const residuals = outputsOf(pass).map(([output], i) => [output - labels[i]]);
    if (at.includes(k)) norms.push(norm(residuals.flat()));
    network.descend(pass, residuals, [eta, 0]);
  }
  return norms;
}

const linearRate = ({ width }: NetworkSize): Finding => ({
  headline: 'A wide network’s training error falls at a linear rate',
  theorem: 'networks/two-layer-any-width',
  label: 'leaky tanh',
  ablation: 'sigmoid',
  observe(iterations, context) {
    const units = 2 * width;
    const inputs = inOwnBasis(toRows(context.data.rows.slice(0, IMAGES).map(toUnitVector)));
    const labels = parities(IMAGES, context).map((label) => label / Math.sqrt(IMAGES));
    const [half] = randomWeights([IMAGES, units / 2], context.random, { variance: () => 1 });
    // Units of opposite sign cancel, so the initial residual has the norm of the labels, which is 1.
    const signs = tabulate(units, (j) => (j < units / 2 ? 1 : -1) / Math.sqrt(units));
    const scales = singularValues(toRows(inputs));
    const largest = scales[0];
    const smallest = scales.at(-1)!;
    context.assume(smallest >= largest / 1000, 'the images are linearly independent');
    const curvature = 0.77 * (1 - LEAST_SLOPE);
    const eta = 1 / (2 * largest ** 2 * Math.max(1, (curvature * largest) / (LEAST_SLOPE * smallest) ** 2));
    const train = (hidden: RealActivation, factor = 1): number[] => {
      const network = new Network([[...half, ...half], [signs]], { hidden }, context.kernels);
      return trainFirstLayer(network, { inputs, labels, eta: factor * eta }, iterations);
    };
    return {
      method: train(leakyTanh(LEAST_SLOPE)),
      ablation: train(activations.sigmoid),
      ...context.retuned(({ factor }) => train(activations.sigmoid, factor)),
      bound: iterations.map((k) => context.bound({ eta, gamma: LEAST_SLOPE, s: smallest, k, '|r_0|': 1 })),
    };
  },
  sweep: { k: [0, 6000] },
  xScale: 'linear',
  runs: 1,
  points: 11,
  xLabel: 'iterations',
  yLabel: 'norm of the residual',
  note:
    `Gradient descent on the first layer of a network with ${2 * width} units, on the squared loss of ${IMAGES} images. ` +
    'The activation is 0.75 z + 0.25 tanh z, and the step size is the largest that the theorem allows. The control has ' +
    'sigmoid units, whose slope is at most 1/4.',
  caveat:
    'The theorem on lazy training needs a width many orders of magnitude beyond any real network. The bound here ' +
    'holds at any width, but needs a least slope and at most as many images as pixels. A least slope is not ' +
    'necessary: plain tanh units train on these images too.',
  retune: { factor: [1, 10, 30] },
});

export default {
  name: 'Infinite width',
  alsoCalled: ['NTK', 'mean field', 'wide networks'],
  group: 'Networks',
  rank: 250,
  theorems: [
    { theorem: 'networks/two-layer-any-width' },
    { theorem: 'networks/ntk-two-layer-lazy-training', claim: 'rate', after: 'du2019' },
  ],
  findings: [linearRate, infiniteWidth],
} satisfies TopicRow;
