/** Turns a classifier on real data into scenarios, with certified constants or with constants from a pilot run. */
import { sharedArena } from '../numerics/arena.js';
import { plainKernels } from '../numerics/kernels.js';
import { type Stream, stream } from '../numerics/random.js';
import { largestEigenvalue } from '../numerics/spectrum.js';
import { record } from '../problems/generators.js';
import type { Objective } from '../problems/problem.js';
import { noise, type ScenarioInstance, scenario } from '../problems/scenario.js';
import { type Classifier, type LabeledData, logisticRegression, tanhNetwork } from './classifiers.js';

export type ModelName = 'logistic' | 'mlp';

export interface DataProblem {
  readonly objective: ScenarioInstance;
  readonly noise: ScenarioInstance;
  readonly constants: 'certified' | 'estimated';
}

interface Constants {
  readonly L: number;
  /** Bounds on the norm of the full gradient and of a minibatch gradient. */
  readonly fullNorm: number;
  readonly batchNorm: number;
  /** The variance of a minibatch gradient. */
  readonly sigma2: number;
}

const BATCH_SIZE = 32;
const HIDDEN_UNITS = 48;

const { dot, addScaled } = plainKernels;
const norm = (x: Float64Array): number => Math.sqrt(dot(x, x));
const drawBatch = (n: number, random: Stream): number[] => Array.from({ length: BATCH_SIZE }, () => random.index(n));

/**
 * Returns the scenarios for training a model on the data: its loss, and its minibatch noise. The loss is nonnegative,
 * so 0 is used instead of f*, and a bound that grows with Delta stays valid.
 */
export function dataProblem(data: LabeledData, model: ModelName): DataProblem {
  const isLinear = model === 'logistic';
  const classifier = isLinear ? logisticRegression(data) : tanhNetwork(data, HIDDEN_UNITS, stream('initial weights'));
  const n = data.rows.length;
  const { L, fullNorm, batchNorm, sigma2 } = isLinear ? certify(data) : estimate(classifier, n);
  const { start } = classifier;
  const objective = scenario({
    title: `${isLinear ? 'Multinomial logistic regression' : `Network with ${HIDDEN_UNITS} tanh units`} on ${data.title}`,
    satisfies: 'smooth lipschitz bounded-below',
    instance: record({}),
    build: () => ({
      ...{ dim: start.length, start, minimum: 0, objective: fullLoss(classifier, n) },
      facts: { smooth: [L], lipschitz: [fullNorm], 'bounded-below': [] },
    }),
  });
  const minibatches = noise({
    title: `Minibatches of ${BATCH_SIZE} examples, sampled with replacement`,
    satisfies: 'unbiased bounded-variance surely-bounded-gradient',
    instance: record({}),
    build: () => ({
      facts: { unbiased: [], 'bounded-variance': [sigma2], 'surely-bounded-gradient': [batchNorm] },
      // The Euclidean norm bounds the maximum norm.
      constants: { Ginf: batchNorm },
      float64(kernels) {
        const loss = classifier.compile(kernels);
        return (x, out, random) => void loss(x, drawBatch(n, random), out);
      },
    }),
  });
  return { objective: objective({}), noise: minibatches({}), constants: isLinear ? 'certified' : 'estimated' };
}

/**
 * Returns the mean loss over all n examples as an objective. It caches the last gradient, because a measure and the
 * method usually need it at the same point.
 */
function fullLoss(classifier: Classifier, n: number): Objective {
  const dim = classifier.start.length;
  const all = Array.from({ length: n }, (_, i) => i);
  return {
    dim,
    float64(kernels) {
      const loss = classifier.compile(kernels);
      const [point, gradient] = [new Float64Array(dim).fill(Number.NaN), new Float64Array(dim)];
      return {
        value: (x) => loss(x, all),
        gradient(x, out) {
          if (point.some((entry, j) => entry !== x[j])) loss(x, all, gradient);
          point.set(x);
          out.set(gradient);
        },
      };
    },
  };
}

/** A relative margin that is far above the rounding error of sums over the examples. */
const MARGIN = 1 + 1e-8;

/**
 * The Hessian of the cross-entropy in the logits is at most I/2 (Böhning 1992), and its gradient has norm at most sqrt(2).
 * So L is half the largest eigenvalue of the second moment of the rows, and one example's gradient is at most sqrt(2) |a_i|.
 */
function certify({ rows }: LabeledData): Constants {
  const moment = Array.from(rows[0], () => new Float64Array(rows[0].length));
  for (const row of rows) for (let j = 0; j < row.length; j++) addScaled(moment[j], row[j] / rows.length, row);
  const meanSquare = moment.reduce((trace, row, j) => trace + row[j], 0);
  const symmetric = moment.map((row, j) => Array.from(row, (entry, l) => (entry + moment[l][j]) / 2));
  return {
    L: (MARGIN * largestEigenvalue(symmetric)) / 2,
    fullNorm: MARGIN * Math.sqrt(2 * meanSquare),
    batchNorm: MARGIN * Math.SQRT2 * rows.reduce((longest, row) => Math.max(longest, norm(row)), 0),
    sigma2: (MARGIN * 2 * meanSquare) / BATCH_SIZE,
  };
}

const PILOT = { stepSize: 0.5, checkpoints: [0, 100, 1000], batches: 30, curvatureExamples: 1000, powerSteps: 15 };

/**
 * Estimates the constants by their largest values at three points of a pilot run of SGD. The results are not bounds.
 */
function estimate(classifier: Classifier, n: number): Constants {
  const arena = sharedArena();
  return arena.during(() => {
    const loss = classifier.compile(arena);
    const random = stream('pilot run');
    const all = Array.from({ length: n }, (_, i) => i);
    const subset = all.slice(0, PILOT.curvatureExamples);
    const x = arena.copyIn(classifier.start);
    const [gradient, full, moved] = [0, 1, 2].map(() => arena.floats(x.length));

    /** Power iteration with finite differences of the gradient. */
    const curvature = (): number => {
      const step = 1e-5;
      const direction = x.map(() => random.normal());
      loss(x, subset, gradient);
      for (let i = 0; i < PILOT.powerSteps; i++) {
        moved.set(x);
        addScaled(moved, step / norm(direction), direction);
        loss(moved, subset, direction);
        addScaled(direction, -1, gradient);
      }
      return norm(direction) / step;
    };

    const largest = { L: 0, fullNorm: 0, batchNorm: 0, sigma2: 0 };
    const observe = (name: keyof Constants, value: number): void => {
      largest[name] = Math.max(largest[name], value);
    };
    let k = 0;
    for (const checkpoint of PILOT.checkpoints) {
      for (; k < checkpoint; k++) {
        loss(x, drawBatch(n, random), gradient);
        addScaled(x, -PILOT.stepSize, gradient);
      }
      observe('L', curvature());
      loss(x, all, full);
      observe('fullNorm', norm(full));
      let variance = 0;
      for (let i = 0; i < PILOT.batches; i++) {
        loss(x, drawBatch(n, random), gradient);
        observe('batchNorm', norm(gradient));
        addScaled(gradient, -1, full);
        variance += dot(gradient, gradient) / PILOT.batches;
      }
      observe('sigma2', variance);
    }
    return largest;
  });
}
