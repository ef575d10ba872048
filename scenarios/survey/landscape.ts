/** Local minima: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, TopicRow } from 'boundlab/define';
import {
  addScaled,
  apply,
  applyTransposed,
  eigenvalues,
  norm,
  type RealVector,
  type Rows,
  randomWeights,
  solve,
  transpose,
} from 'boundlab/math';
import { toRows } from './shared/classifier.ts';
import { Network } from './shared/network.ts';
import { gramMatrix, parities, TANH } from './shared/regression.ts';
import { logGrid } from './shared/sweeps.ts';

/**
 * Measures the squared loss on the straight path from some output weights to the nearest best ones.
 *
 * @param features - The outputs of the hidden units, with one row for each example.
 * @param positions - From 0 at the start to 1 at the end.
 */
export function lossesOnPath(features: Rows, labels: RealVector, start: RealVector, positions: readonly number[]) {
  const residual = addScaled(labels, -1, apply(features, start));
  const direction =
    start.length >= labels.length
      ? applyTransposed(features, solve(gramMatrix(features), residual))
      : solve(gramMatrix(transpose(features)), applyTransposed(features, residual));
  return positions.map((s) => norm(addScaled(apply(features, addScaled(start, s, direction)), -1, labels)) ** 2 / 2);
}

const localMinima = ({ width }: NetworkSize): Finding => ({
  headline: 'A wide layer leaves a downhill path to zero loss',
  theorem: 'landscape/wide-network-no-bad-valley',
  label: `${8 * width} units`,
  ablation: `${width} units`,
  observe(positions, context) {
    const { data, random, kernels } = context;
    const images = data.rows.slice(0, 4 * width);
    const relativeLosses = (units: number, hiddenVariance = 1) => {
      const variance = (fanIn: number, fanOut: number): number => (fanOut === 1 ? 1 / fanIn : hiddenVariance);
      const weights = randomWeights([images[0].length, units, 1], random, { variance });
      const features = toRows(new Network(weights, TANH, kernels).forward(images)[0].outputs);
      const [initial, ...losses] = lossesOnPath(features, parities(images.length, context), weights[1][0], [
        0,
        ...positions,
      ]);
      return { features, losses: losses.map((loss) => loss / initial) };
    };
    const wide = relativeLosses(8 * width);
    context.assume(eigenvalues(gramMatrix(wide.features))[0] > 1e-4, 'the features are linearly independent');
    return {
      method: wide.losses,
      ablation: relativeLosses(width).losses,
      ...context.retuned(({ variance }) => relativeLosses(width, variance).losses),
      bound: positions.map((s) => context.bound({ s, 'L(a)': 1 })),
    };
  },
  sweep: { s: [0, 0.99] },
  xScale: 'linear',
  points: 34,
  runs: 1,
  xLabel: 'position on the path',
  yLabel: 'loss / initial loss',
  note: `Random tanh units and the squared loss of ${4 * width} images. Only the output weights move. The theorem is an equality.`,
  caveat: 'This is least squares in the last layer. It does not show that the narrow network has a bad local minimum.',
  retune: { variance: logGrid(0.01, 100) },
});

export default {
  name: 'Local minima',
  alsoCalled: ['loss landscape', 'loss surface'],
  group: 'Networks',
  rank: 260,
  theorems: [
    { theorem: 'landscape/deep-linear-flow-rate', after: 'arora2019linear' },
    { theorem: 'landscape/relu-spurious-local-minimum', after: 'yun2019' },
    { theorem: 'landscape/three-layer-linear-non-strict-saddle', after: 'kawaguchi2016' },
    { theorem: 'landscape/wide-network-no-bad-valley', after: 'venturi2019', fullRunOnly: true },
  ],
  findings: [localMinima],
} satisfies TopicRow;
