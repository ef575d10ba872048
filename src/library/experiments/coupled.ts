/** Experiments that compare two runs of a method, for contraction and for algorithmic stability. */

import { countWork } from '../../common/work.js';
import type { ConfiguredMethod, Method } from '../../definitions/method.js';
import { parseFormula } from '../../language/check/formula.js';
import { freeSymbols } from '../../language/ir/formula.js';
import { type Streams, seededStreams } from '../../numerics/random.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import { gradientDescent } from '../methods/gradientSteps.js';
import { type ExperimentContext, experiment } from './experiment.js';
import { outcomesOrSample } from './outcomes.js';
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

/** The samples of the generalization gap are enumerated if they have at most three examples. */
const MAX_REMAINDERS = 4;
const WORK_PER_EXAMPLE = 10;

/**
 * Builds an experiment for algorithmic stability. It runs a method on a `sample` of components, and on a copy whose first
 * example is replaced `by` another. Both runs start at 0 and draw the same positions. Any other random numbers of the
 * method are fixed by the instance, so the expectations are conditional on them.
 *
 * Three results are for use inside `E[...]`. They are exact means for short runs on small samples, and otherwise come from
 * one random order of the examples:
 * - `separation`: the distance of the last iterates.
 * - `stability`: the absolute difference of their losses on the example `test`.
 * - `gap`: the generalization gap, if each example is component 0 or 1 with equal probability. By the replace-one identity, it
 *   is a difference of the losses of coupled runs. On G-Lipschitz losses, its size is at most G/2 times their distance.
 *
 * `largest` is the largest distance among the orders, `n` the size of the sample, and `sumEta` the sum of the step sizes.
 * With `.but({ fullBatch: true })`, `fullBatch` is the distance for gradient descent with the same step sizes.
 * With `.but({ weightDecay: 'mu' })`, the losses of `stability` include mu/2 |x|^2. The method must add the gradient of that term.
 *
 * @example
 * neighbouringDatasetRuns(stochasticGradientDescent({ eta: '1/L' }));
 * @see Hardt, Recht and Singer (2016), arXiv:1509.01240.
 */
export function neighbouringDatasetRuns(of: Method | ConfiguredMethod) {
  const configured = tuned(of);
  const { eta = 'eta' } = configured.with;
  return experiment({
    instance: { n: '2..inf', sample: '0..2^n', by: '0..2', test: '0..2' },
    testRanges: { n: '2..3' },
    estimates: ['separation', 'stability', 'gap'],
    variant: { fullBatch: false, weightDecay: '' },
    precision: 'any',
    run({ sample: indices, by, test }, context) {
      const { A, machine, lastIterate, number, random, variant } = context;
      const { components } = machine().oracle;
      const n = indices.length;
      const sample = indices.map((z) => z % components);
      const other = sample.with(0, by % components);
      const train = createTrainer(configured, seededStreams(...indices, by, test), context);

      const allOrders = outcomesOrSample(tabulate(n, Number), number('T'), random);
      // In all other orders, the two runs coincide.
      const orders = allOrders.filter((order) => order.includes(0));
      const meanOverOrders = (terms: readonly Scalar[]): Scalar => A.div(total(A, terms), A.of(allOrders.length));
      const pairs = orders.map((order) => [train(sample, order), train(other, order)]);
      const distances = pairs.map(([one, two]) => distance(context, one.weights, two.weights));
      const testLoss = ({ loss, weights }: Model): Scalar =>
        variant.weightDecay ? A.add(loss(test), penalty(context, variant.weightDecay, weights)) : loss(test);
      const lossChanges = pairs.map(([one, two]) => A.sub(testLoss(one), testLoss(two)));

      const remainders = outcomesOrSample([0, 1 % components], n - 1, random, MAX_REMAINDERS);
      const gaps = remainders.flatMap((remainder) =>
        orders.map((order) =>
          replaceOneGap(A, train([0, ...remainder], order), train([1 % components, ...remainder], order)),
        ),
      );

      const descend = (examples: readonly number[]): Vector => lastIterate(gradientDescent, { eta }, { examples });
      return {
        n,
        separation: meanOverOrders(distances),
        stability: meanOverOrders(lossChanges.map((change) => larger(A, change, A.sub(A.of(0), change)))),
        gap: A.div(meanOverOrders(gaps), A.of(remainders.length)),
        largest: distances.reduce((most, next) => larger(A, most, next), A.of(0)),
        sumEta: sumOverIterations(context, eta),
        ...(variant.fullBatch && { fullBatch: distance(context, descend(sample), descend(other)) }),
      };
    },
  });
}

type Context = ExperimentContext<unknown>;

/** The last iterate of a run. */
interface Model {
  readonly weights: Vector;
  loss(example: number): Scalar;
}

/** Returns a function that runs the method. Samples and orders that give the same sequence of examples share one run. */
function createTrainer(
  { method, with: parameters }: ConfiguredMethod,
  streams: Streams,
  { machine, lastIterate }: Context,
) {
  const { oracle } = machine();
  const models = new Map<string, Model>();
  return (sample: readonly number[], order: readonly number[]): Model => {
    const examples = order.map((position) => sample[position]);
    const key = examples.join('');
    countWork(WORK_PER_EXAMPLE * examples.length);
    const cached = models.get(key);
    if (cached) return cached;
    const weights = lastIterate(method, parameters, { examples, order: examples.map((_, t) => t), streams });
    const losses: Scalar[] = [];
    const model: Model = {
      weights,
      loss: (z) => (losses[z] ??= oracle.componentValue(z % oracle.components, weights)),
    };
    models.set(key, model);
    return model;
  };
}

/**
 * Returns the mean increase of the loss on the first example when it is drawn anew, given the models for its values 0 and 1.
 * In two of the four cases the example stays the same.
 */
function replaceOneGap(A: Field, withZero: Model, withOne: Model): Scalar {
  const onZero = A.sub(withOne.loss(0), withZero.loss(0));
  const onOne = A.sub(withZero.loss(1), withOne.loss(1));
  return A.div(A.add(onZero, onOne), A.of(4));
}

function sumOverIterations({ A, formula, number }: Context, schedule: string): Scalar {
  const T = number('T');
  if (!freeSymbols(parseFormula(schedule)).includes('k')) return A.mul(A.of(T), formula(schedule));
  const terms = tabulate(T, (k) => formula(schedule, { k }));
  return total(A, terms);
}

function penalty({ A, machine, formula }: Context, weightDecay: string, weights: Vector): Scalar {
  const squaredNorm = machine().space.dot(weights, weights);
  return A.div(A.mul(formula(weightDecay), squaredNorm), A.of(2));
}

function distance({ A, machine }: Context, one: Vector, two: Vector): Scalar {
  const { space } = machine();
  const difference = space.zeros();
  space.copy(difference, one);
  space.subtractScaled(difference, A.of(1), two);
  return A.sqrt(space.dot(difference, difference));
}

const total = (A: Field, terms: readonly Scalar[]): Scalar => terms.reduce((sum, term) => A.add(sum, term), A.of(0));

const larger = (A: Field, a: Scalar, b: Scalar): Scalar => (A.compare(a, b) > 0 ? a : b);
