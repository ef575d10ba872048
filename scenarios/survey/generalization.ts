/** Generalization: the theorems and experiments of this topic. */

import { type ConfiguredMethod, type Finding, on, type TopicRow } from 'boundlab/define';
import { runMethod } from 'boundlab/math';
import { adam, gradientDescent } from 'boundlab/methods';
import { privateFeatures } from '../../theorems/adaptive/overfitting.ts';
import { logGrid } from './shared/sweeps.ts';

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

const EXAMPLES = 20;
const STEPS = 300;

const adaptiveOverfitting: Finding = {
  headline: 'Undamped Adam can overfit where gradient descent does not',
  theorem: 'adaptive/overfitting',
  claim: 'leastNorm',
  label: 'gradient descent',
  ablation: 'Adam',
  observe(counts, { bound, retuned }) {
    const problems = counts.map((negatives) => privateFeatures(EXAMPLES - negatives, negatives));
    const errors = (method: ConfiguredMethod): number[] =>
      problems.map(({ gradient, start, testError }) => testError(runMethod(method, gradient, start, STEPS)[STEPS]));
    const errorsOfAdam = (alpha: number, eps: number) => errors(adam({ alpha, eps, beta1: 0.9, beta2: 0.999 }));
    return {
      method: errors(gradientDescent({ eta: 0.02 })),
      bound: counts.map(() => bound({})),
      ablation: errorsOfAdam(0.01, 0),
      ...retuned(({ alpha, eps }) => errorsOfAdam(alpha, eps)),
    };
  },
  sweep: { negatives: [1, 9] },
  points: 5,
  runs: 1,
  xScale: 'linear',
  yScale: 'linear',
  xLabel: 'negative training examples',
  yLabel: 'test error',
  note: 'The least-squares problem of Wilson et al. with 20 examples, after 300 steps with exact gradients. Adam has the step size 0.01 and ε = 0, and misclassifies every new negative example. The bound is for the limit of gradient descent.',
  caveat:
    'The problem is built against adaptive methods, and the theorem covers AdaGrad and RMSProp too. A large damping ε turns Adam into gradient descent with momentum.',
  // Of several points that end without an error, the first is drawn.
  retune: { alpha: [1, 0.1, 0.01], eps: [100, 1, 0.01, 1e-8, 0] },
};

export default {
  name: 'Generalization',
  group: 'Training',
  rank: 330,
  theorems: [
    {
      theorem: 'stability/sgd-strongly-convex',
      claim: 'gap',
      after: 'hardt2016',
      note: 'the constant of their Theorem 3.9, with weight decay in place of the projection',
    },
    {
      theorem: 'stability/erm-regularized',
      claim: 'loss',
      after: 'bousquet2002',
      note: 'the minimizer of convex losses with a penalty, whichever method finds it',
    },
    { theorem: 'adaptive/overfitting', claim: 'leastNorm' },
  ],
  findings: [weightDecay, adaptiveOverfitting],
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
