/** Dynamical isometry: the theorems and experiments of this topic. */

import type { TopicRow } from 'boundlab/define';
import { drawSpread } from '../../theorems/networks/init-orthogonal-dynamical-isometry.ts';

export default {
  name: 'Dynamical isometry',
  group: 'Networks',
  rank: 232,
  theorems: [
    { theorem: 'networks/init-orthogonal-dynamical-isometry', claim: 'spread', after: 'pennington2017' },
    { theorem: 'networks/mean-field-correlation-depth-scale', claim: 'order', after: 'schoenholz2017' },
  ],
  findings: [
    {
      headline: 'Inactive units spread the singular values, layer by layer',
      theorem: 'networks/init-orthogonal-dynamical-isometry',
      claim: 'spread',
      label: 'orthogonal',
      observe(depths, { random, bound }) {
        const networks = depths.map((N) => ({ N, n: 16, p: 0.9 }));
        return { method: networks.map((network) => drawSpread(network, random)), bound: networks.map(bound) };
      },
      sweep: { N: [1, 16] },
      points: 5,
      runs: 32,
      xLabel: 'layers',
      yLabel: 'spread of the spectrum',
      note: 'Random orthogonal layers of 16 units, each active with probability 0.9. The spread is the mean of (σ² − 1)² over the singular values σ of the Jacobian. The theorem is an equality in expectation.',
      caveat:
        'The active units are drawn independently of any input, and the network is not trained. With linear units the spread is 0 at any depth.',
    },
  ],
} satisfies TopicRow;
