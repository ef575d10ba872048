/** Infinite width: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, ObservationContext, TopicRow } from 'boundlab/define';
import {
  addScaled,
  apply,
  eigenvectors,
  norm,
  type RealVector,
  type Rows,
  randomWeights,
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

export default {
  name: 'Infinite width',
  group: 'Networks',
  rank: 250,
  theorems: [{ theorem: 'networks/ntk-two-layer-lazy-training', claim: 'rate', after: 'du2019' }],
  findings: [infiniteWidth],
} satisfies TopicRow;
