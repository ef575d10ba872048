/** Experiments that compare two runs of a method, for contraction and for algorithmic stability. */

import type { Stream } from '../../numerics/random.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import type { ConfiguredMethod, Method } from '../../simulation/method.js';
import { gradientDescent } from '../methods/gradientSteps.js';
import { experiment } from './experiment.js';
import { outcomes } from './outcomes.js';
import { tabulate } from './vectors.js';

const tuned = (method: Method | ConfiguredMethod): ConfiguredMethod =>
  'method' in method ? method : { method, with: {} };

/**
 * Builds an experiment that runs a method twice on one function, from its initial point and from another point, and measures the
 * distance between the runs at each iteration.
 *
 * @example
 * coupledRuns(gradientDescent({ eta: '1/L' }));
 */
export function coupledRuns(of: Method | ConfiguredMethod) {
  const { method, with: parameters } = tuned(of);
  const runs = experiment({
    instance: { other: '[-3, 3]^m', m: '1..3' },
    precision: 'any',
    run({ other }, { setup, machine, path, A }) {
      const { space } = machine();
      const { start } = setup.objective!;
      const one = path(method, parameters, { start });
      const two = path(method, parameters, { start: start.map((_, i) => other[i % other.length]) });
      const apart = one.map((x, k) => {
        space.subtractScaled(x, A.of(1), two[k]);
        return A.sqrt(space.dot(x, x));
      });
      return apart.map((distance, k) => ({ k, apart: distance, apart0: apart[0] }));
    },
  });
  Object.assign(runs.observe, { twoRunsOf: tuned(of) });
  return runs;
}

/**
 * Builds an experiment for algorithmic stability. It runs a method, and also gradient descent, on a sample of two or three
 * examples and on a copy with one example replaced. Both runs have the same initial point and the same random draws.
 * Expectations are exact: they average over all orders of the examples, and the generalization gap `gap` also over all samples
 * of two examples.
 *
 * @example
 * neighbouringDatasetRuns(stochasticGradientDescent({ eta: '1/L' }));
 * @see Hardt, Recht and Singer (2016), arXiv:1509.01240.
 */
export function neighbouringDatasetRuns(of: Method | ConfiguredMethod) {
  const { method, with: parameters } = tuned(of);
  return experiment({
    instance: { n: '2..3', sample: '0..2^n', place: '0..2', by: '0..2' },
    precision: 'any',
    run({ sample: drawn, place: position, by }, { machine, path, A, formula, number }) {
      const { space, oracle } = machine();
      const n = drawn.length;
      const sample = drawn.map((z) => z % oracle.components);
      const other = sample.with(position % n, by % oracle.components);
      const orders = outcomes(tabulate(n, Number), number('T'));
      const add = (terms: readonly Scalar[]): Scalar => terms.reduce((sum, term) => A.add(sum, term), A.of(0));
      const mean = (terms: readonly Scalar[]): Scalar => A.div(add(terms), A.of(terms.length));
      // The last iterate depends only on the sequence of examples, so runs on different samples can be reused.
      const runs = new Map<string, { end: Vector; losses: Scalar[] }>();
      const run = (examples: readonly number[], order: readonly number[]) => {
        const draws = order.map((position) => examples[position]);
        const key = String(draws);
        const cached = runs.get(key);
        if (cached) return cached;
        const end = path(method, parameters, { examples: draws, order: draws.map((_, t) => t) }).at(-1)!;
        const result = { end, losses: [0, 1].map((z) => oracle.componentValue(z, end)) };
        runs.set(key, result);
        return result;
      };
      const apart = (one: Vector, two: Vector): Scalar => {
        const difference = space.zeros();
        space.copy(difference, one);
        space.subtractScaled(difference, A.of(1), two);
        return A.sqrt(space.dot(difference, difference));
      };
      const distances = orders.map((order) => apart(run(sample, order).end, run(other, order).end));
      const gaps = outcomes([0, 1], n).flatMap((examples) =>
        orders.map((order) => {
          const { losses } = run(examples, order);
          return A.sub(mean(losses), mean(examples.map((z) => losses[z])));
        }),
      );
      const { eta = 'eta' } = parameters;
      const fullBatchEnd = (examples: readonly number[]): Vector =>
        path(gradientDescent, { eta }, { examples }).at(-1)!;
      return {
        n,
        fullBatch: apart(fullBatchEnd(sample), fullBatchEnd(other)),
        separation: mean(distances),
        largest: distances.reduce((most, distance) => (A.compare(distance, most) > 0 ? distance : most)),
        gap: mean(gaps),
        sumEta: add(tabulate(number('T'), (k) => formula(eta, { k }))),
      };
    },
  });
}

/**
 * Draws T indices uniformly from 0..n-1, conditioned on the event that 0 is among them.
 *
 * For T < n most coupled runs never draw the replaced example, and stay equal. A distance that is measured on this order and
 * multiplied by `probability` is an unbiased estimate with a much smaller variance.
 */
export function orderWithFirstExample(n: number, T: number, random: Stream): { order: number[]; probability: number } {
  const logMiss = Math.log1p(-1 / n);
  const probability = -Math.expm1(T * logMiss);
  const firstHit = Math.floor(Math.log1p(-random.uniform() * probability) / logMiss);
  const order = tabulate(T, (k) => (k < firstHit ? 1 + random.index(n - 1) : k === firstHit ? 0 : random.index(n)));
  return { order, probability };
}

/**
 * The sampled form of {@link neighbouringDatasetRuns}, for the `experiment` of a demonstration. Each run draws n examples from
 * the components and one order, so `separation` is an unbiased estimate, and large n and T are affordable.
 */
export function sampledNeighbouringRuns(of: Method | ConfiguredMethod) {
  const { method, with: parameters } = tuned(of);
  return experiment({
    instance: { n: '2..10000000' },
    run({ n }, { machine, lastIterate, A, formula, number, random }) {
      const { space, oracle } = machine();
      const sample = tabulate(n, () => random.index(oracle.components));
      const neighbour = sample.with(0, random.index(oracle.components));
      const { order, probability } = orderWithFirstExample(n, number('T'), random);
      const [x, y] = [sample, neighbour].map((examples) => lastIterate(method, parameters, { examples, order }));
      space.subtractScaled(x, A.of(1), y);
      const { eta = 'eta' } = parameters;
      return {
        separation: probability * Math.sqrt(A.toNumber(space.dot(x, x))),
        sumEta: order.reduce((sum, _, k) => sum + A.toNumber(formula(eta, { k })), 0),
      };
    },
  });
}
