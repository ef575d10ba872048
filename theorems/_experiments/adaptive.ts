/** The experiments for the methods with adaptive step sizes. */
import { on } from 'boundlab';
import { huber, noNoise, reddiLosses, spike, unevenSlopes } from 'boundlab/scenarios';
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';

export const adaGrad: SurveyExperiment = {
  row: 'adagrad',
  headline: 'AdaGrad adapts to uneven scales',
  theorem: 'adaptive/adagrad-diagonal-regret',
  label: 'AdaGrad',
  ablation: 'one step size',
  demo: {
    without: 'a step size for each coordinate',
    on: ({ d }) => on(unevenSlopes({ d }), { eta: 'Dinf/sqrt(2)', T: 1000 }),
    sweep: { d: [10, 1000] },
    points: 5,
    xLabel: 'dimension',
    yLabel: 'regret',
    note: '1,000 linear losses on a cube, from its worst corner. The slope of coordinate i alternates in sign, and has a size of about 1/i.',
  },
  caveat:
    'The problem is chosen for AdaGrad. On a fixed sum of absolute values with these scales, one tuned step size can be better.',
  retuning: 'In high dimensions, one step size stays above the bound even if it is tuned.',
};

export const rmsProp: SurveyExperiment = {
  row: 'rmsprop',
  headline: 'Forgetting old gradients keeps the steps from vanishing',
  theorem: 'adam/unbounded-gradients',
  ruleOf: 'adaptive/rmsprop-convex',
  label: 'RMSProp',
  ablation: 'no forgetting',
  demo: {
    without: 'forgetting',
    on: on(huber({ L: 1, kink: 1, start: 3 }), noNoise({ sigma2: 0 }), {
      beta1: 0,
      beta2: 0.9,
      c: '0.001/sqrt(Delta/L)',
    }),
    sweep: { k: [1000, 1e5] },
    points: 9,
    xLabel: 'iterations',
    yLabel: 'mean gradient norm',
    note: 'The Huber function from 3, with exact gradients, the step size 0.001 and β₂ = 0.9. Without forgetting, the method is AdaGrad.',
  },
  caveat: 'The figure shows tolerance of a small step size. No bound that we know favors RMSProp over a tuned AdaGrad.',
  retuning: 'With the step size 1, AdaGrad is far better than this run of RMSProp.',
};

export const adam: SurveyExperiment = {
  row: 'adam',
  headline: 'Momentum removes RMSProp’s bias under skewed noise',
  theorem: 'adam/nonconvex-epsilon',
  label: 'Adam',
  ablation: 'no momentum',
  demo: {
    without: 'momentum',
    on: ({ T }) =>
      on(huber({ L: 1, kink: 1, start: 1 }), spike({ m: 5, sigma2: 4 }), {
        beta1: 1 - 1 / Math.sqrt(T),
        beta2: 0.1,
        eps: 1,
        eta: '(1 - beta1)*eps/L',
      }),
    sweep: { T: [1000, 1e5] },
    points: 5,
    xLabel: 'length of the run',
    yLabel: 'mean squared gradient',
    note: 'The Huber function from 1, with the noise 4 in one of five steps and −1 otherwise. A run of T steps has ε = 1, β₂ = 0.1 and the step size 1 − β₁ = 1/√T.',
  },
  caveat:
    'The bias needs a short memory: with β₂ = 0.99, RMSProp does as well as Adam. The bound does not favor Adam over SGD.',
  retuning: 'Without momentum, the bias remains with smaller and with larger step sizes.',
};

export const amsGrad: SurveyExperiment = {
  row: 'adam',
  headline: 'Remembering large gradients repairs Adam',
  theorem: 'adam/amsgrad-regret',
  label: 'AMSGrad',
  ablation: 'no maximum',
  demo: {
    without: 'the running maximum of the second moment',
    on: on(reddiLosses({ C: 3, slope: 1, radius: 1 }), { alpha: 0.5, beta1: 0, beta2: 0.1 }),
    sweep: { k: [300, 3e5] },
    points: 7,
    xLabel: 'iterations',
    yLabel: 'regret',
    note: 'Linear losses on [−1, 1] with the slopes 3, −1 and −1 in turn. The step sizes are 0.5/√k, with β₁ = 0 and β₂ = 0.1.',
  },
  caveat:
    'The losses are built to defeat Adam with this short memory. The figure does not show that AMSGrad trains networks better.',
  retuning: 'Other parameters were not tried for Adam.',
};
