/** Large batches: the theorems and experiments of this topic. */

import { on, type TopicRow } from 'boundlab/define';
import { spectralDented } from 'boundlab/scenarios';
import { noise } from './shared/problems.ts';

export default {
  name: 'Large batches',
  alsoCalled: ['linear scaling rule'],
  group: 'Training',
  rank: 345,
  theorems: [
    { theorem: 'distributed/minibatch-sgd-nonconvex' },
    { theorem: 'sgd/linear-scaling-rule', claim: 'scaling', note: 'quadratics' },
  ],
  findings: [
    {
      headline: 'Linear scaling works until the step size reaches its limit',
      theorem: 'distributed/minibatch-sgd-nonconvex',
      label: 'minibatch SGD',
      on: ({ b }) =>
        on(spectralDented({ d: 8, spread: 2, start: 1 }), noise(2), { M: 1, eta: `min(${b}/32, 1)/L`, T: 4096 / b }),
      sweep: { b: [1, 512] },
      points: 10,
      xLabel: 'batch size',
      yLabel: 'mean squared gradient',
      note: 'A non-convex function with noise. Every run uses 4,096 samples. The step size is proportional to the batch size up to 32, where it reaches 1/L, and is constant from there on.',
      caveat:
        'The limit 1/L is our choice, and the theorem allows step sizes below 2/L. The figure says nothing about generalization.',
    },
  ],
} satisfies TopicRow;
