/** Generalization: the theorems and experiments of this topic. */

import { on } from 'boundlab';
import { tabulate, trainTestGap } from 'boundlab/math';
import * as methods from 'boundlab/methods';
import type { ConfiguredMethod } from '../../src/definitions/method.js';
import type { ObservationContext } from '../../src/reader/demoSpec.js';
import type { Finding, LabeledDemo, TopicRow } from '../../src/reader/surveyRow.js';
import { mixedSgd, randomMatchings, ringWeights } from '../../theorems/stability/nodes.js';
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

/** Trains on a sample that M workers share. All its sizes are multiples of 4. */
function againstSampleSize(
  method: ConfiguredMethod,
  parameters: Readonly<Record<string, number | string>>,
  M = 1,
): LabeledDemo {
  const experiment = trainTestGap(method);
  return {
    experiment,
    claim: 'gap',
    model: 'logistic',
    on: ({ examples }) => on(experiment({ n: examples / M, M }), { eta: '0.2/L', T: 200, ...parameters }),
    sweep: { examples: [16, 1296] },
    points: 5,
    runs: 6,
    xLabel: 'training examples',
    yLabel: 'test minus training loss',
    note: 'Logistic regression on the ten classes of Fashion-MNIST, with 200 stochastic gradients for each worker. The distributed methods divide the examples among 4 workers.',
  };
}

const STEP = { eta: 'eta' };

const THIRDS = { w: 2 / 3, v: 0.5 };

const UNEQUAL = { a: 0.75, p: 0.9, r: 0.5 };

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

const sampleSize: Finding = {
  headline: 'More examples shrink the gap of every method',
  theorem: 'stability/sgd-convex-uniform',
  label: 'SGD',
  ...againstSampleSize(methods.stochasticGradientDescent(STEP), { decay: 0 }),
  others: [
    {
      label: 'weight decay',
      theorem: 'stability/sgd-strongly-convex',
      ...againstSampleSize(methods.sgdWithWeightDecay({ lambda: 'mu' }), { eta: '0.2/(L + mu)', mu: '0.02*L' }),
    },
    {
      label: 'momentum',
      theorem: 'stability/sgd-momentum',
      ...againstSampleSize(methods.sgdWithWeightDecay({ lambda: 'mu', beta: 'beta' }), {
        eta: '0.04*(1 - beta)/(L + mu)',
        mu: '0.1*L',
        beta: 0.5,
      }),
    },
    {
      label: 'SAM',
      theorem: 'stability/sam-convex',
      ...againstSampleSize(methods.stochasticSam(STEP), { rho: 0.05 }),
    },
    {
      label: 'Entropy-SGD',
      theorem: 'stability/entropy-sgd-convex',
      ...againstSampleSize(methods.entropySgd({ ...STEP, M: 'K' }), {
        eta: 0.5,
        gamma: 1,
        tau: 0.2,
        alpha: 0.75,
        eps: 0.001,
        K: 5,
        T: 40,
      }),
    },
    {
      label: 'LPF-SGD',
      theorem: 'stability/lpf-sgd-convex',
      ...againstSampleSize(methods.lpfSgd({ ...STEP, M: 1 }), { s: 0.1 }),
    },
    {
      label: 'SmoothOut',
      theorem: 'stability/smoothout-convex',
      ...againstSampleSize(methods.smoothOut(STEP), { eta: 0.2, a: 0.2 }),
    },
    {
      label: 'Local SGD',
      theorem: 'stability/local-sgd-convex',
      ...againstSampleSize(methods.localGradientDescent(STEP), { H: 10 }, 4),
    },
    {
      label: 'D-PSGD',
      theorem: 'stability/decentralized-sgd-per-node',
      ...againstSampleSize(mixedSgd(ringWeights, THIRDS, 'first node')(STEP), { i: 1, ...THIRDS }, 4),
    },
    {
      label: 'MATCHA',
      theorem: 'stability/matcha-convex',
      ...againstSampleSize(mixedSgd(randomMatchings, UNEQUAL, 'mean')(STEP), UNEQUAL, 4),
    },
  ],
  caveat: 'The bounds are loose, and separate no two methods. The step sizes differ, so the curves are not a ranking.',
};

export default {
  name: 'Generalization',
  group: 'Training',
  rank: 330,
  theorems: [{ theorem: 'stability/sgd-strongly-convex', claim: 'gap' }],
  findings: [weightDecay, sampleSize],
  sweeps: [
    sampleSize,
    ...sampleSize.others!,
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
