/** Exploding gradients: the theorems and experiments of this topic. */

import { on, type TopicRow } from 'boundlab/define';
import { hyperbolicBowl } from 'boundlab/scenarios';
import { logGrid } from './shared/sweeps.ts';

export default {
  name: 'Exploding gradients',
  alsoCalled: ['gradient clipping'],
  group: 'Networks',
  rank: 215,
  theorems: [
    { theorem: 'landscape/scalar-product-exploding-gradient' },
    { theorem: 'gd/l0l1-clipping-nonconvex', claim: 'rate', after: 'zhang2020' },
  ],
  findings: [
    {
      headline: 'Clipping keeps a long step from exploding on a cliff',
      theorem: 'gd/l0l1-clipping-nonconvex',
      claim: 'rate',
      label: 'clipped',
      ablation: 'no clipping',
      without: 'clipping',
      on: on(hyperbolicBowl({ steepness: 1, start: 4 })),
      sweep: { k: [1, 10] },
      points: 10,
      xScale: 'linear',
      yScale: 'linear',
      xLabel: 'iterations',
      yLabel: 'smallest gradient so far',
      note: 'The loss cosh(x) from 4, whose curvature grows with its slope. Both methods have the step size 1 near the minimizer. Without clipping, the first step overshoots, and no later iterate is better than the start.',
      caveat: 'The loss has one variable. A shorter fixed step works too, but it must be tuned for the start.',
      retune: { eta: logGrid(0.01, 1) },
    },
  ],
} satisfies TopicRow;
