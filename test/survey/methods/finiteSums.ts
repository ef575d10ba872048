/** The pseudocode of variance reduction, and of SGD with other sampling rules and step sizes. */
import { addScaled, dot, mean, meanVector, sum, tabulate } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import type { Stream } from '../../../src/numerics/random.ts';
import {
  combine,
  EXAMPLES,
  gradient,
  loss,
  lossGradient,
  lossMinimum,
  minus,
  type Point,
  randomOf,
  START,
  sample,
  times,
  ZERO,
} from './problem.ts';
import { decreasing, onProblem, pseudocode, write } from './pseudocode.ts';

/** The smoothness constants that importance sampling is given. */
const SMOOTHNESS = [1, 3, 2, 5];

const storedPoint = (example: number): Point => times(example - 1.5, START);

const drawBatch = (size: number, random: Stream): number[] => tabulate(size, () => random.index(EXAMPLES));

/** The change of the mean gradient of a batch between two points. */
const change = (batch: number[], from: Point, to: Point): Point =>
  meanVector(batch.map((i) => minus(lossGradient(i, to), lossGradient(i, from))));

function sagaIteration(eta: number, initialPoint: (example: number) => Point) {
  const table = tabulate(EXAMPLES, (i) => lossGradient(i, initialPoint(i)));
  return (x: Point, _k: number, random: Stream): Point => {
    const i = random.index(EXAMPLES);
    const estimate = combine([1, -1, 1], [lossGradient(i, x), table[i], meanVector(table)]);
    table[i] = lossGradient(i, x);
    return addScaled(x, -eta, estimate);
  };
}

/** The Fisher-Yates shuffle, which fills the list from its end. */
function shuffledExamples(random: Stream): number[] {
  const order = tabulate(EXAMPLES, (i) => i);
  for (let last = EXAMPLES - 1; last > 0; last--) {
    const position = random.index(last + 1);
    const drawn = order[position];
    order[position] = order[last];
    order[last] = drawn;
  }
  return order;
}

export const FINITE_SUMS = [
  pseudocode(methods.sag, { eta: 0.1 }, ({ eta }) => {
    const table = tabulate(EXAMPLES, () => ZERO);
    return (x, _k, random) => {
      const i = random.index(EXAMPLES);
      table[i] = lossGradient(i, x);
      return addScaled(x, -eta, meanVector(table));
    };
  }),

  pseudocode(methods.saga, { eta: 0.1 }, ({ eta }) => sagaIteration(eta, () => START)),

  ...onProblem({ oracles: { storedPoint: (i: number, out: Point) => write(out, storedPoint(i)) } }, [
    pseudocode(methods.sagaFromMemory, { eta: 0.1 }, ({ eta }) => sagaIteration(eta, storedPoint)),
  ]),

  // SVRG and SARAH return a random inner iterate, so they can skip the steps after it.
  pseudocode(methods.svrg, { eta: 0.1, m: 5 }, ({ eta, m }) => {
    const choices = randomOf();
    return (snapshot, _k, random) => {
      const chosen = choices.index(m);
      let w = snapshot;
      for (let t = 1; t <= chosen; t++) {
        const estimate = addScaled(gradient(snapshot), 1, change(drawBatch(1, random), snapshot, w));
        w = addScaled(w, -eta, estimate);
      }
      return w;
    };
  }),

  pseudocode(methods.sarah, { eta: 0.1, m: 5 }, ({ eta, m }) => {
    const choices = randomOf();
    return (x, _k, random) => {
      const chosen = choices.index(m + 1);
      // The library also draws an example for the first step, which does not depend on it.
      const examples = drawBatch(chosen, random);
      let v = gradient(x);
      const w = [x, addScaled(x, -eta, v)];
      for (let t = 1; t < chosen; t++) {
        v = addScaled(v, 1, change([examples[t]], w[t - 1], w[t]));
        w.push(addScaled(w[t], -eta, v));
      }
      return w[chosen];
    };
  }),

  pseudocode(methods.looplessSvrg, { eta: 0.1, m: 3 }, ({ eta, m }) => {
    const coins = randomOf();
    let snapshot = START;
    return (x, _k, random) => {
      const estimate = addScaled(gradient(snapshot), 1, change(drawBatch(1, random), snapshot, x));
      if (coins.index(m) === 0) snapshot = x;
      return addScaled(x, -eta, estimate);
    };
  }),

  pseudocode(methods.page, { eta: 0.1, m: 3, b: 2 }, ({ eta, m, b }) => {
    const coins = randomOf();
    let estimate = ZERO;
    let previous = START;
    return (x, k, random) => {
      const batch = drawBatch(b, random);
      const isReset = coins.index(m) === 0 || k === 0;
      estimate = isReset ? gradient(x) : addScaled(estimate, 1, change(batch, previous, x));
      previous = x;
      return addScaled(x, -eta, estimate);
    };
  }),

  // SpiderBoost, which does not normalize the step.
  pseudocode(methods.spider, { eta: 0.1, m: 5, b: 2 }, ({ eta, m, b }) => {
    let estimate = ZERO;
    let previous = START;
    return (x, k, random) => {
      const batch = drawBatch(b, random);
      estimate = k % m === 0 ? gradient(x) : addScaled(estimate, 1, change(batch, previous, x));
      previous = x;
      return addScaled(x, -eta, estimate);
    };
  }),

  // The paper computes eta and a from the gradients, and starts with one sample.
  pseudocode(methods.nonAdaptiveStorm, { eta: 0.1, a: 0.3, b: 3 }, ({ eta, a, b }) => {
    let d = meanVector(tabulate(b, (j) => sample(START, randomOf(j))));
    return (x, _k, random) => {
      const next = addScaled(x, -eta, d);
      const i = random.index(EXAMPLES);
      d = addScaled(lossGradient(i, next), 1 - a, minus(d, lossGradient(i, x)));
      return next;
    };
  }),

  pseudocode(methods.randomReshuffling, { eta: decreasing(0.1) }, ({ eta }) => (x, k, random) => {
    let y = x;
    for (const i of shuffledExamples(random).reverse()) y = addScaled(y, -eta(k), lossGradient(i, y));
    return y;
  }),

  ...onProblem({ oracles: { samplingWeight: (i: number) => SMOOTHNESS[i] } }, [
    pseudocode(methods.importanceSampledSgd, { eta: decreasing(0.1) }, ({ eta }) => (x, k, random) => {
      const ticket = random.index(sum(SMOOTHNESS));
      const i = SMOOTHNESS.findIndex((_, j) => ticket < sum(SMOOTHNESS.slice(0, j + 1)));
      const weight = SMOOTHNESS[i] / mean(SMOOTHNESS);
      return addScaled(x, -eta(k) / weight, lossGradient(i, x));
    }),
  ]),

  pseudocode(methods.stochasticPolyak, { c: 0.8, cap: 0.5 }, ({ c, cap }) => (x, _k, random) => {
    const i = random.index(EXAMPLES);
    const g = lossGradient(i, x);
    const stepSize = (loss(i, x) - lossMinimum(i)) / (c * dot(g, g));
    return addScaled(x, -Math.min(stepSize, cap), g);
  }),

  // Every search starts at the largest step size. The smaller limit m ends some searches early.
  ...[30, 4].map((limit) =>
    pseudocode(
      methods.stochasticLineSearch,
      { c: 0.6, cap: 1.5, b: 0.7, m: limit },
      ({ c, cap, b, m }) =>
        (x, _k, random) => {
          const i = random.index(EXAMPLES);
          const g = lossGradient(i, x);
          const isTooLong = (t: number) => loss(i, addScaled(x, -t, g)) > loss(i, x) - c * t * dot(g, g);
          let t = cap;
          for (let trial = 0; trial < m && isTooLong(t); trial++) t *= b;
          return addScaled(x, -t, g);
        },
    ),
  ),
];
