/** Distillation: the theorems and experiments of this topic. */

import type { Finding, NetworkSize, TopicRow } from 'boundlab/define';
import type { Rows } from 'boundlab/math';
import {
  initialWeights,
  oneHot,
  predictions,
  RELU,
  softmax,
  testError,
  testImages,
  train,
  trainedClassifier,
} from './shared/classifier.ts';
import { Network, outputsOf } from './shared/network.ts';

const distillation = ({ width }: NetworkSize): Finding => ({
  headline: 'Soft labels teach more if there are few examples',
  theorem: 'model-compression/distillation-linear-student-projection',
  label: 'soft labels',
  ablation: 'hard labels',
  observe(sizes, context) {
    const { data, random, kernels } = context;
    const { network: teacher } = trainedClassifier(width, context);
    const images = data.rows.slice(0, Math.max(...sizes));
    const expected = predictions(teacher, testImages(context));
    const start = initialWeights([width / 4], random, context);
    const disagreements = (targets: Rows, temperature: number): number[] =>
      sizes.map((n) => {
        const training = { random, targets: targets.slice(0, n), temperature };
        return testError(train(new Network(start, RELU, kernels), training, context), context, expected);
      });
    const softLabels = outputsOf(teacher.forward(images)).map((logits) => softmax(logits, 4));
    const hardLabels = predictions(teacher, images).map((label) => oneHot(label, data.classes));
    return { method: disagreements(softLabels, 4), ablation: disagreements(hardLabels, 1) };
  },
  sweep: { n: [30, 3000] },
  points: 5,
  runs: 1,
  yScale: 'linear',
  xLabel: 'training images',
  yLabel: 'disagreement in percent',
  note:
    `A student with ${width / 4} hidden units learns from the trained classifier’s probabilities at temperature 4, ` +
    'or from its predicted classes. They are compared on 1,000 test images.',
  caveat:
    'The known bound is for a linear student, and applied to the last layer it bounds this probability only by 1. ' +
    'With many images the advantage disappears.',
});

export default {
  name: 'Distillation',
  alsoCalled: ['knowledge distillation', 'teacher student'],
  group: 'Networks',
  rank: 320,
  theorems: [{ theorem: 'model-compression/distillation-linear-student-projection' }],
  findings: [distillation],
} satisfies TopicRow;
