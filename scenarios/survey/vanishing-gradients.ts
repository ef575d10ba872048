/** Vanishing gradients: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, ObservationContext, TopicRow } from 'boundlab/define';
import { activations, pow, type RealActivation, tabulate } from 'boundlab/math';
import { randomOrthogonal, toUnitVector } from './shared/classifier.ts';
import { type Matrix, Network, squaredGradients } from './shared/network.ts';

type Context = ObservationContext;

const isOrthogonal = (matrix: Matrix, { kernels }: Context): boolean =>
  matrix.every((a, i) => matrix.slice(0, i + 1).every((b, j) => Math.abs(kernels.dot(a, b) - Number(i === j)) < 1e-9));

const vanishingGradients = ({ depth }: NetworkSize): Finding => ({
  headline: 'With weights of norm 1, a sigmoid divides the gradient by 4',
  theorem: 'networks/sigmoid-vanishing-gradient',
  label: 'sigmoid',
  ablation: 'tanh',
  observe(depths, context) {
    const { data, random, kernels } = context;
    const images = data.rows.slice(0, 16);
    const layers = tabulate(depth, () => randomOrthogonal(images[0].length, context));
    context.assume(
      layers.every((layer) => isOrthogonal(layer, context)),
      'every layer has the spectral norm 1',
    );
    const directions = images.map((image) => toUnitVector(image.map(() => random.normal())));
    const largestGradients = (units: RealActivation): number[] =>
      squaredGradients(new Network(layers, { hidden: units, output: units }, kernels), images, directions, depths).map(
        (squares) => Math.sqrt(Math.max(...squares)),
      );
    return {
      method: largestGradients(activations.sigmoid),
      ablation: largestGradients(activations.tanh),
      bound: depths.map((N) => context.bound({ 'prod_{l=1}^{N} (|W_l|_2/4)': pow(4, -N) })),
    };
  },
  sweep: { depth: [1, depth] },
  xScale: 'linear',
  points: 6,
  runs: 1,
  xLabel: 'layers',
  yLabel: 'gradient norm',
  note: 'Random orthogonal layers of 197 units. The largest gradient of a random output direction, over 16 images.',
  caveat:
    'The gradient of one direction is only a lower bound on the norm of the Jacobian, which the theorem bounds. The ' +
    'network is not trained.',
});

export default {
  name: 'Vanishing gradients',
  group: 'Networks',
  rank: 220,
  theorems: [
    { theorem: 'landscape/scalar-depth-slowdown', after: 'shamir2019' },
    { theorem: 'networks/sigmoid-vanishing-gradient', after: 'bengio1994' },
  ],
  findings: [vanishingGradients],
} satisfies TopicRow;
