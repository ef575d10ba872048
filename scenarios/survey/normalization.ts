/** Normalization: the theorems and experiments of this topic. */
import type { Finding, NetworkSize, TopicRow } from 'boundlab/define';
import { initialWeights, RELU, testError, train } from './shared/classifier.ts';
import { Network } from './shared/network.ts';

const normalization = ({ width }: NetworkSize): Finding => ({
  headline: 'With batch normalization, large steps do not diverge',
  theorem: 'networks/normalization-scale-invariance-norm-growth',
  label: 'normalized',
  ablation: 'plain',
  observe(stepSizes, context) {
    const { random, kernels } = context;
    const start = initialWeights([width / 2, width / 2], random, context);
    const errors = (isNormalized: boolean): number[] =>
      stepSizes.map((eta) => {
        const network = new Network(start, { ...RELU, isNormalized }, kernels);
        const training = { random, steps: 300, batchSize: 32, stepSizes: [eta, eta, 0.1] };
        return testError(train(network, training, context), context);
      });
    return { method: errors(true), ablation: errors(false) };
  },
  sweep: { eta: [1, 1000] },
  points: 4,
  runs: 1,
  yScale: 'linear',
  xLabel: 'step size',
  yLabel: 'test error in percent',
  note: `Two hidden ReLU layers of ${width / 2} units, after 300 steps of SGD. The output layer has the fixed step size 0.1.`,
  caveat:
    'The known bound for any step size needs a smoothness constant that we cannot certify, and it would exceed the ' +
    'initial gradient by orders of magnitude. At the largest steps the hidden layers learn little.',
});

export default {
  name: 'Normalization',
  group: 'Networks',
  rank: 240,
  theorems: [
    { theorem: 'networks/normalization-scale-invariance-norm-growth', claim: 'lengths' },
    { theorem: 'networks/batch-normalization-gradient', after: 'santurkar2018' },
    { theorem: 'networks/normalization-auto-rate-tuning-gd', after: 'arora2019' },
  ],
  findings: [normalization],
} satisfies TopicRow;
