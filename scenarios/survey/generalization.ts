/** Generalization: the theorems and experiments of this topic. */

import { on } from 'boundlab';
import type { Finding, TopicRow } from '../../src/reader/surveyRow.js';
import { logGrid } from './shared/sweeps.js';

const weightDecay: Finding = {
  headline: 'With weight decay, the gap stays small even with long steps',
  theorem: 'stability/sgd-strongly-convex',
  label: 'weight decay',
  ablation: 'no weight decay',
  claim: 'gap',
  without: 'decay',
  on: on({ n: 100, mu: '0.4*L', eta: '1/(L + mu)' }),
  model: 'logistic',
  sweep: { k: [10, 3000] },
  points: 7,
  yScale: 'linear',
  xLabel: 'iterations',
  yLabel: 'test minus training loss',
  note: 'Logistic regression on 100 images of Fashion-MNIST. SGD has the weight decay μ = 0.4·L and the step size 1/(L + μ).',
  caveat:
    'A small gap is not a small test loss: a weight decay as strong as this one also limits what the model can fit.',
  retune: { eta: logGrid(0.001, 10) },
};

export default {
  name: 'Generalization',
  group: 'Training',
  rank: 330,
  theorems: [
    { theorem: 'stability/sgd-strongly-convex', claim: 'gap' },
    { theorem: 'adaptive/overfitting', claim: 'leastNorm' },
  ],
  findings: [weightDecay],
  sweeps: [
    {
      theorem: 'generalization/vc-uniform-deviation',
      on: on({ d: 4, delta: 0.1 }),
      sweep: { n: [20, 2e4] },
      xLabel: 'training examples',
      runs: 60,
      yLabel: '90% quantile of the largest deviation',
    },
  ],
} satisfies TopicRow;
