/** Pruning: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, TopicRow } from 'boundlab/define';
import { singularValues } from 'boundlab/math';
import {
  applyMask,
  magnitudeMask,
  RELU,
  randomMask,
  testImages,
  toRows,
  toUnitVector,
  trainedClassifier,
} from './shared/classifier.ts';
import { type Matrix, Network, outputsOf, type Vector } from './shared/network.ts';

const difference = (a: Vector, b: Vector): Vector => a.map((entry, i) => entry - b[i]);

const spectralNorm = (matrix: Matrix): number => singularValues(toRows(matrix))[0];

const product = (factors: readonly number[]): number => factors.reduce((a, b) => a * b);

/** Measures the largest change of the outputs between two ReLU networks, and the quantities in its bound. */
export function perturbation(original: Network, changed: Network, inputs: Matrix) {
  const before = outputsOf(original.forward(inputs));
  const after = outputsOf(changed.forward(inputs));
  const norms = original.layers.map(spectralNorm);
  const errors = original.layers.map((layer, l) =>
    spectralNorm(layer.map((row, j) => difference(row, changed.layers[l][j]))),
  );
  return {
    change: Math.max(...before.map((output, i) => Math.hypot(...difference(output, after[i])))),
    quantities: {
      '|x|': Math.max(...inputs.map((input) => Math.hypot(...input))),
      'prod_{l=1}^{k} (|W_l|_2 + |U_l|_2)': product(norms.map((norm, l) => norm + errors[l])),
      'prod_{l=1}^{k} |W_l|_2': product(norms),
    },
  };
}

const pruning = ({ width }: NetworkSize): Finding => ({
  headline: 'Small weights matter less to the output than random ones',
  theorem: 'model-compression/pruning-network-perturbation-bound',
  label: 'small weights',
  ablation: 'random weights',
  observe(shares, context) {
    const { network } = trainedClassifier(width, context);
    const [zeroOutput] = outputsOf(network.forward([new Float64Array(network.layers[0][0].length)]));
    context.assume(
      zeroOutput.every((logit) => logit === 0),
      'the network has no biases',
    );
    const images = testImages(context).map(toUnitVector);
    const prune = (mask: Matrix) => {
      const pruned = new Network(network.layers, RELU, context.kernels);
      applyMask(pruned.layers[0], mask);
      return perturbation(network, pruned, images);
    };
    const bySize = shares.map((share) => prune(magnitudeMask(network.layers[0], 1 - share)));
    const randomMasks = shares.map((share) => randomMask(network.layers[0], 1 - share, context.random));
    const atRandom = (gain: number): number[] =>
      randomMasks.map((mask) => prune(mask.map((row) => row.map((kept) => gain * kept))).change);
    return {
      method: bySize.map(({ change }) => change),
      ablation: atRandom(1),
      ...context.retuned(({ gain }) => atRandom(gain)),
      bound: bySize.map(({ quantities }) => context.bound(quantities)),
    };
  },
  sweep: { share: [0.9, 0.05] },
  points: 6,
  runs: 1,
  xLabel: 'share of weights removed',
  yLabel: 'change of the logits',
  note: `The first layer of a trained classifier with ${width} hidden ReLU units. The largest change over 1,000 test images of norm 1.`,
  caveat:
    'The theorem holds for any mask, so random pruning stays below a larger bound of its own. A change of the ' +
    'logits need not change the predicted class. No network is trained again; retuning multiplies the kept weights by a gain.',
  retune: { gain: [0.9, 0.95, 1, 1.05, 1.1, 1.2] },
});

export default {
  name: 'Pruning',
  alsoCalled: ['sparsity'],
  group: 'Networks',
  rank: 290,
  theorems: [{ theorem: 'model-compression/pruning-network-perturbation-bound', after: 'neyshabur2018' }],
  findings: [pruning],
} satisfies TopicRow;
