/** Generalization: the theorems and experiments of this topic. */

import { on } from 'boundlab';
import { tabulate } from 'boundlab/math';
import type { ObservationContext } from '../../src/reader/demoSpec.js';
import type { Finding, TopicRow } from '../../src/reader/surveyRow.js';
import { logisticStep, meanLogisticLoss } from './shared/weightDecay.js';

const T_SHIRT = 0;

const SHIRT = 6;

/** The images of two classes, times their labels. They have norm 1, so the loss has G = 1 and L = 1/4. */
function shirts({ data, kernels }: ObservationContext): Float64Array[] {
  return data.rows.flatMap((row, i) => {
    const label = data.labels[i];
    if (label !== T_SHIRT && label !== SHIRT) return [];
    const example = kernels.copyIn(row);
    kernels.scale(example, (label === T_SHIRT ? 1 : -1) / Math.sqrt(kernels.dot(example, example)));
    return [example];
  });
}

function observeWeightDecay(horizons: readonly number[], context: ObservationContext) {
  const { kernels, random, bound } = context;
  const [n, decay] = [200, 0.03];
  const population = shirts(context);
  const sample = tabulate(n, () => population[random.index(population.length)]);
  const gaps = (mu: number): number[] => {
    const weights = kernels.floats(sample[0].length);
    let k = 0;
    return horizons.map((horizon) => {
      for (; k < horizon; k++) logisticStep(kernels, weights, sample[random.index(n)], { eta: 2, mu });
      return meanLogisticLoss(kernels, weights, population) - meanLogisticLoss(kernels, weights, sample);
    });
  };
  return { method: gaps(decay), bound: horizons.map(() => bound({ G: 1, mu: decay, n })), ablation: gaps(0) };
}

const weightDecay: Finding = {
  headline: 'With weight decay, long training does not overfit',
  theorem: 'stability/sgd-strongly-convex',
  label: 'weight decay',
  ablation: 'no weight decay',
  claim: 'gap',
  observe: observeWeightDecay,
  sweep: { T: [100, 4e4] },
  runs: 8,
  yScale: 'linear',
  xLabel: 'iterations',
  yLabel: 'test minus training loss',
  note: 'Logistic regression on 200 images of T-shirts and shirts, scaled to norm 1. SGD has the step size 2 and the weight decay 0.03.',
  caveat: 'A small gap is not a small test loss: early stopping without weight decay reaches a lower one.',
  retuning: 'Other step sizes were not tried without weight decay.',
};

export default {
  name: 'Generalization',
  group: 'Training',
  rank: 330,
  theorems: [{ theorem: 'stability/sgd-strongly-convex', claim: 'gap' }],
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
