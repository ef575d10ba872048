/** Spectral normalization: the theorems and experiments of this topic. */

import { on, type TopicRow } from 'boundlab/define';
import { tabulate } from 'boundlab/math';

const WIDTH = 8;

const layer = (l: number): number[][] =>
  tabulate(WIDTH, (i) => tabulate(WIDTH, (j) => 2 * Number(i === j) + 0.1 * Math.sin((l + 1) * (i + 2) * (j + 3))));

export default {
  name: 'Spectral normalization',
  group: 'Networks',
  rank: 245,
  fullRunOnly: true,
  theorems: [{ theorem: 'networks/spectral-normalization' }],
  findings: [
    {
      headline: 'Normalized layers do not move two inputs apart',
      theorem: 'networks/spectral-normalization',
      label: 'normalized',
      on: ({ N }) =>
        on({ W: tabulate(N, layer), x: tabulate(WIDTH, () => 1), y: tabulate(WIDTH, (i) => 1 + Math.cos(i)) }),
      sweep: { N: [1, 32] },
      points: 6,
      xLabel: 'layers',
      yLabel: 'distance of the outputs',
      note: 'ReLU layers of 8 units. Before its normalization, each is twice the identity plus entries of size at most 0.1. The bound is the distance of the inputs.',
      caveat:
        'The figure shows one pair of inputs in an untrained network. There is no lower bound, so a deep network can lose the difference of its inputs.',
    },
  ],
} satisfies TopicRow;
