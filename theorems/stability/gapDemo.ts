/** The demonstration that the stability theorems share: the train/test gap on Fashion-MNIST. */
import { on } from 'boundlab';
import { trainTestGap } from 'boundlab/math';
import type { ConfiguredMethod } from '../../src/definitions/method.js';
import type { DemoSpec } from '../../src/reader/demoSpec.js';

/** Trains logistic regression on 48 to 4,800 examples, which M workers share. A sweep over T has 1,000 examples. */
export function gapDemo(
  method: ConfiguredMethod,
  parameters: Readonly<Record<string, number | string>>,
  M = 1,
): DemoSpec {
  const experiment = trainTestGap(method);
  return {
    experiment,
    claim: 'gap',
    model: 'logistic',
    on: ({ n = 1000 }) => on(experiment({ n, M }), parameters),
    sweep: { n: [48 / M, 4800 / M] },
    points: 5,
    runs: 8,
    xLabel: M > 1 ? `n (examples of each of ${M} workers)` : 'n (number of examples)',
    yLabel: 'test loss minus training loss',
  };
}
