/** Mode connectivity: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, TopicRow } from 'boundlab/define';
import { tabulate } from 'boundlab/math';
import { between, type Net, pathThrough, stopsBetween } from '../../theorems/landscape/shared/dropoutPath.ts';
import { initialWeights, RELU, testLoss, toRows, train } from './shared/classifier.ts';
import { Network } from './shared/network.ts';

/**
 * Measures the largest loss on the theorem's path, at its dropout networks, at its ends, and halfway on the straight
 * line.
 */
export function highestLosses(A: Net, B: Net, loss: (net: Net) => number) {
  const highest = (nets: readonly Net[]): number => Math.max(...nets.map(loss));
  const stops = stopsBetween(A, B);
  // The loss is convex on each segment of the path, so it is largest at a corner.
  const path = highest(pathThrough(stops));
  return { path, halves: highest(stops), ends: highest([A, B]), line: loss(between(A, B, 0.5)) };
}

const modeConnectivity = ({ width }: NetworkSize): Finding => ({
  headline: 'A bent path has a lower barrier than the unscaled line',
  theorem: 'landscape/dropout-stable-mode-connectivity',
  label: 'bent path',
  ablation: 'straight line',
  observe(widths, context) {
    const { random, kernels } = context;
    const losses = widths.map((units) => {
      context.assume(units % 2 === 0, 'dropout can remove exactly half of the units');
      const [A, B] = tabulate(2, () => {
        const network = new Network(initialWeights([units], random, context), RELU, kernels);
        return train(network, { random, steps: 400, hasDropout: true }, context).layers.map(toRows);
      });
      const loss = (net: Net): number => testLoss(new Network(net, RELU, kernels), context);
      // Averaging shrinks the logits, which a gain on the output layer can undo.
      const [hidden, output] = between(A, B, 0.5);
      const rescaledLine = (gain: number) => loss([hidden, output.map((row) => row.map((weight) => gain * weight))]);
      return { ...highestLosses(A, B, loss), rescaledLine };
    });
    return {
      method: losses.map(({ path, ends }) => path - ends),
      ablation: losses.map(({ line, ends }) => line - ends),
      ...context.retuned(({ gain }) => losses.map(({ rescaledLine, ends }) => rescaledLine(gain) - ends)),
      bound: losses.map(({ halves, ends }) => context.bound({ halves }) - ends),
    };
  },
  sweep: { width: [width / 4, 2 * width] },
  points: 4,
  runs: 2,
  yScale: 'linear',
  xLabel: 'hidden units',
  yLabel: 'loss barrier',
  note:
    'Two classifiers with one hidden ReLU layer, after 400 steps of SGD with dropout. The barrier is the largest ' +
    'test loss on the path, minus that of its worse end.',
  caveat:
    'The path attains the bound by construction, so the finding is that the bound is small. Only the midpoint of ' +
    'the straight line is measured. With a gain on its outputs, that midpoint is lower than the bent path.',
  retune: { gain: [0.5, 1, 1.5, 2, 2.5, 3, 4] },
});

export default {
  name: 'Mode connectivity',
  group: 'Networks',
  rank: 270,
  theorems: [{ theorem: 'landscape/dropout-stable-mode-connectivity' }],
  findings: [modeConnectivity],
} satisfies TopicRow;
