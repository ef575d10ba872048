/**
 * Measures of generalization. A claim with one of them is about runs on training sets: see
 * simulation/setup/training.ts.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Observer, RunView, Training, TrainingSet } from '../../definitions/methodContext.ts';
import { measure } from '../../simulation/define/defineMeasure.ts';
import { gap } from './gaps.ts';

function trainingOf({ training }: RunView): Training {
  if (!training) throw new UnsupportedError('the claim is about runs on training sets');
  return training;
}

/** Makes an observer of a weighted sum of losses. The losses are the terms that cancel in it. */
function ofLosses(
  run: RunView,
  sum: (add: (sign: number, example: number, at: Vector) => void, x: Vector, k: number) => number,
): Observer {
  const { population } = trainingOf(run);
  const A = run.space.coordinates.field;
  let size = 0;
  return {
    read(x, k) {
      let total = A.of(0);
      let terms = 0;
      const add = (weight: number, example: number, at: Vector): void => {
        const term = A.mul(A.of(weight), population.componentValue(example, at));
        total = A.add(total, term);
        terms += Math.abs(A.toNumber(term));
      };
      const divisor = sum(add, x, k);
      size = terms / divisor;
      return A.div(total, A.of(divisor));
    },
    rounding: () => A.of(size),
  };
}

/**
 * The population risk of the iterate minus its empirical risk.
 * In a claim: `genGap`, in units of `F`.
 *
 * Where only its mean counts, it is replaced by a quantity with the same mean. An example that the run has not read is
 * independent of the iterate, so its term is left out. If runs are sampled, a coupled run on a second training set is
 * tested on the first, and conversely. What the two runs have in common then cancels.
 */
export const generalizationGap = measure({
  title: 'generalization gap',
  symbol: 'genGap',
  dimension: 'F',
  latex: 'R(x_k) - R_S(x_k)',
  signed: true,
  training: { set: 'drawn', meaning: 'the population risk minus f, for independent examples' },
  start(run) {
    const training = trainingOf(run);
    const { set, size, isAveraged, isEnumerated } = training;
    if (!isAveraged || isEnumerated) {
      const tested = training.testExamples();
      return ofLosses(run, (add, x) => {
        for (let position = 0; !isAveraged && position < size; position++) set.at(position);
        for (const example of tested) add(set.read.size, example, x);
        for (const example of set.read.values()) add(-tested.length, example, x);
        return size * tested.length;
      });
    }
    const ghost = training.ghost();
    const other = ghost.isTrainingSet ? training.coupled(ghost.set) : undefined;
    return ofLosses(run, (add, x, k) => {
      const addGap = (trained: TrainingSet, tested: TrainingSet, at: Vector): void => {
        for (const [position, example] of trained.read) {
          add(1, tested.peek(position), at);
          add(-1, example, at);
        }
      };
      addGap(set, ghost.set, x);
      if (other) addGap(ghost.set, set, other(k));
      return other ? 2 * size : size;
    });
  },
});

/**
 * The population risk of the iterate. On a data set, it is the mean loss on the other rows, without a ridge term.
 * In a claim: `testLoss`, in units of `F`.
 */
export const testLoss = measure({
  title: 'test loss',
  symbol: 'testLoss',
  dimension: 'F',
  latex: 'R(x_k)',
  signed: true,
  training: { set: 'drawn', meaning: 'the population risk, for independent examples' },
  start(run) {
    const { testExamples, dataSet } = trainingOf(run);
    const tested = testExamples();
    const loss = dataSet?.lossOn?.(tested).float64(plainKernels);
    if (loss) return (x) => floatField.of(loss.value(floatsOf(x)));
    return ofLosses(run, (add, x) => {
      for (const example of tested) add(1, example, x);
      return tested.length;
    });
  },
});

/**
 * The population risk of the iterate minus its minimum.
 * In a claim: `excessRisk`, in units of `F`.
 */
export const excessRisk = measure({
  title: 'excess risk',
  symbol: 'excessRisk',
  dimension: 'F',
  latex: 'R(x_k) - R^*',
  training: { set: 'population', meaning: 'the population risk minus its minimum, for independent examples' },
  start: (run) => gap.startWithRounding!({ ...run, oracle: trainingOf(run).population }),
});

/** Returns the iterates of the runs on the neighboring training sets of the test case. */
function neighboringRuns(training: Training) {
  const { first, second, probe } = training.fixedNeighbors();
  const onFirst = first && training.coupled(first);
  const onSecond = training.coupled(second);
  return { probe, at: (x: Vector, k: number) => [onFirst?.(k) ?? x, onSecond(k)] };
}

function ofDistance({ space }: RunView, pair: (x: Vector, k: number) => readonly Vector[]): Observer {
  const difference = space.zeros();
  const norm = (v: Vector): Scalar => space.coordinates.field.sqrt(space.dot(v, v));
  let latest = difference;
  return {
    read(x, k) {
      const [first, second] = pair(x, k);
      latest = first;
      space.copy(difference, first);
      space.subtractScaled(difference, space.scalar.of(1), second);
      return norm(difference);
    },
    rounding: () => norm(latest),
  };
}

/**
 * The change of the loss on an example if one training example is replaced. A claim is about all training sets and
 * examples. In a claim: `stability`, in units of `F`.
 */
export const uniformStability = measure({
  title: 'uniform stability',
  symbol: 'stability',
  dimension: 'F',
  latex: "|f(x_k; z) - f(x'_k; z)|",
  training: {
    set: 'fixed',
    meaning:
      'the absolute change of any loss if any example of any training set is replaced, with the same random numbers',
  },
  start(run) {
    const { probe, at } = neighboringRuns(trainingOf(run));
    const A = run.space.coordinates.field;
    const change = ofLosses(run, (add, x, k) => {
      const [first, second] = at(x, k);
      add(1, probe, first);
      add(-1, probe, second);
      return 1;
    });
    return { ...change, read: (x, k) => A.abs(change.read(x, k) as Scalar) };
  },
});

/**
 * The change of the iterate if one training example is replaced. A claim is about all training sets.
 * In a claim: `argStability`, in units of `X`.
 */
export const argumentStability = measure({
  title: 'argument stability',
  symbol: 'argStability',
  dimension: 'X',
  latex: "\\|x_k - x'_k\\|",
  training: {
    set: 'fixed',
    meaning:
      'the distance by which the iterate moves if any example of any training set is replaced, with the same random numbers',
  },
  start: (run) => ofDistance(run, neighboringRuns(trainingOf(run)).at),
});

/**
 * The change of the iterate if a random example of the random training set is drawn again.
 * In a claim: `onAverageStability`, in units of `X`.
 */
export const onAverageStability = measure({
  title: 'on-average model stability',
  symbol: 'onAverageStability',
  dimension: 'X',
  latex: '\\|x_k - x^{(i)}_k\\|',
  training: {
    set: 'drawn',
    meaning: 'the distance by which the iterate moves if a random one of the independent examples is drawn again',
  },
  start(run) {
    const training = trainingOf(run);
    const other = training.coupled(training.drawnNeighbor());
    return ofDistance(run, (x, k) => [x, other(k)]);
  },
});
