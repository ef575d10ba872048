/** The experiments on the gap between the test loss and the training loss. */
import { on } from 'boundlab';
import { tabulate, trainTestGap } from 'boundlab/math';
import * as methods from 'boundlab/methods';
import type { ConfiguredMethod } from '../../src/definitions/method.js';
import type { DemoSpec, ObservationContext } from '../../src/reader/demoSpec.js';
import type { SurveyExperiment } from '../../src/reader/surveyExperiment.js';
import { mixedSgd, randomMatchings, ringWeights } from '../stability/nodes.js';
import { logisticStep, meanLogisticLoss } from './standIns/weightDecay.js';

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

export const weightDecay: SurveyExperiment = {
  row: 'generalization',
  headline: 'With weight decay, long training does not overfit',
  theorem: 'stability/sgd-strongly-convex',
  label: 'weight decay',
  ablation: 'no weight decay',
  demo: {
    claim: 'gap',
    observe: observeWeightDecay,
    sweep: { T: [100, 4e4] },
    runs: 8,
    yScale: 'linear',
    xLabel: 'iterations',
    yLabel: 'test minus training loss',
    note: 'Logistic regression on 200 images of T-shirts and shirts, scaled to norm 1. SGD has the step size 2 and the weight decay 0.03.',
  },
  caveat: 'A small gap is not a small test loss: early stopping without weight decay reaches a lower one.',
  retuning: 'Other step sizes were not tried without weight decay.',
};

/** Trains on a sample that M workers share. All its sizes are multiples of 4. */
function againstSampleSize(
  method: ConfiguredMethod,
  parameters: Readonly<Record<string, number | string>>,
  M = 1,
): DemoSpec {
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

export const sampleSize: SurveyExperiment = {
  row: 'generalization',
  headline: 'More examples shrink the gap of every method',
  theorem: 'stability/sgd-convex-uniform',
  label: 'SGD',
  demo: againstSampleSize(methods.stochasticGradientDescent(STEP), { decay: 0 }),
  others: [
    {
      label: 'weight decay',
      theorem: 'stability/sgd-strongly-convex',
      demo: againstSampleSize(methods.sgdWithWeightDecay({ lambda: 'mu' }), { eta: '0.2/(L + mu)', mu: '0.02*L' }),
    },
    {
      label: 'momentum',
      theorem: 'stability/sgd-momentum',
      demo: againstSampleSize(methods.sgdWithWeightDecay({ lambda: 'mu', beta: 'beta' }), {
        eta: '0.04*(1 - beta)/(L + mu)',
        mu: '0.1*L',
        beta: 0.5,
      }),
    },
    {
      label: 'SAM',
      theorem: 'stability/sam-convex',
      demo: againstSampleSize(methods.stochasticSam(STEP), { rho: 0.05 }),
    },
    {
      label: 'Entropy-SGD',
      theorem: 'stability/entropy-sgd-convex',
      demo: againstSampleSize(methods.entropySgd({ ...STEP, M: 'K' }), {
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
      demo: againstSampleSize(methods.lpfSgd({ ...STEP, M: 1 }), { s: 0.1 }),
    },
    {
      label: 'SmoothOut',
      theorem: 'stability/smoothout-convex',
      demo: againstSampleSize(methods.smoothOut(STEP), { eta: 0.2, a: 0.2 }),
    },
    {
      label: 'Local SGD',
      theorem: 'stability/local-sgd-convex',
      demo: againstSampleSize(methods.localGradientDescent(STEP), { H: 10 }, 4),
    },
    {
      label: 'D-PSGD',
      theorem: 'stability/decentralized-sgd-per-node',
      demo: againstSampleSize(mixedSgd(ringWeights, THIRDS, 'first node')(STEP), { i: 1, ...THIRDS }, 4),
    },
    {
      label: 'MATCHA',
      theorem: 'stability/matcha-convex',
      demo: againstSampleSize(mixedSgd(randomMatchings, UNEQUAL, 'mean')(STEP), UNEQUAL, 4),
    },
  ],
  caveat: 'The bounds are loose, and separate no two methods. The step sizes differ, so the curves are not a ranking.',
};
