/** Residual networks: the theorems and experiments of this topic. */

import { on, type TopicRow } from 'boundlab/define';
import { tabulate } from 'boundlab/math';

export default {
  name: 'Residual networks',
  alsoCalled: ['ResNet', 'skip connections'],
  group: 'Networks',
  rank: 234,
  theorems: [
    { theorem: 'networks/init-resnet-gradient', claim: 'upper' },
    { theorem: 'landscape/linear-resnet-no-saddles', note: 'three linear layers' },
  ],
  findings: [
    {
      headline: 'Branches of scale 1/√depth keep the gradient bounded',
      theorem: 'networks/init-resnet-gradient',
      claim: 'upper',
      label: 'scaled branches',
      on: ({ N }) => on({ N, x: tabulate(12, Math.cos), alpha: 1 / Math.sqrt(N), s: 0.75, delta: 0.5 }),
      sweep: { N: [1, 128] },
      points: 5,
      runs: 24,
      xLabel: 'residual blocks',
      yLabel: 'change of the gradient',
      note: 'Blocks of 12 leaky ReLU units with the slope 0.75, and random signs as weights. The curve is the squared Frobenius distance of the Jacobian from the identity, divided by the width.',
      caveat:
        'The network is not trained. That unscaled branches make the gradient explode is another claim of the theorem, and is not drawn.',
    },
  ],
} satisfies TopicRow;
