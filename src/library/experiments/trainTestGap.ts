/** The experiment that measures how well a trained model generalizes. */

import type { ConfiguredMethod } from '../../definitions/method.js';
import type { Vector } from '../../numerics/spaces/space.js';
import { experiment } from './experiment.js';
import { mean, sum, tabulate } from './vectors.js';

/**
 * Builds an experiment that estimates `gap`, the expected test loss minus the training loss, without bias.
 *
 * The components of the objective are the population. A run draws two independent samples, trains on each, and tests on the
 * other. If one sample is harder by chance, this cancels in the mean of the two gaps.
 *
 * @param configured - The method. A sample has `n` examples for each of `M` workers. `g(x)` draws one example of the entire
 *   sample, and `∇f_i(x)` draws one of worker i.
 * @example
 * trainTestGap(stochasticGradientDescent({ eta: '1/L' }))({ n: 1000, M: 1 });
 */
export function trainTestGap({ method, with: parameters }: ConfiguredMethod) {
  return experiment({
    instance: { n: '1..10000000', M: '1..1000' },
    run({ n, M }, { setup, machine, lastIterate, A, formula, number, random }) {
      const { oracle } = machine();
      const { start } = setup.objective!;
      const loss = (examples: readonly number[], w: Vector): number =>
        mean(examples.map((example) => A.toNumber(oracle.componentValue(example, w))));
      const gap = (training: readonly number[], test: readonly number[]): number => {
        const w = lastIterate(method, parameters, { start, examples: training, workers: M });
        return loss(test, w) - loss(training, w);
      };
      const [first, second] = tabulate(2, () => tabulate(M * n, () => random.index(oracle.components)));
      const { eta = 'eta' } = parameters;
      return {
        gap: (gap(first, second) + gap(second, first)) / 2,
        sumEta: sum(tabulate(number('T'), (k) => A.toNumber(formula(eta, { k })))),
      };
    },
  });
}
