/** Turns a classifier on real data into a problem, with certified constants or with constants from a pilot run. */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import type { Noise, Objective, Problem } from '../../../model/problems/problem.ts';
import { at, fixedScenario, type ScenarioInstance } from '../../../model/problems/scenario.ts';
import { sharedArena } from '../../../numerics/arena.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { stream } from '../../../numerics/random.ts';
import { largestEigenvalue } from '../../../numerics/spectrum.ts';
import { type Classifier, type LabeledData, logisticRegression, RIDGE, tanhNetwork, withRidge } from './classifiers.ts';
import { drawBatch } from './miniBatches.ts';
import { estimateOptimum } from './optimum.ts';

export type ModelName = 'logistic' | 'mlp';

/** The loss on a data set, and the noise of sampling its rows. */
export interface DataParts {
  readonly title: string;
  readonly objective: Problem;
  readonly noise: Noise;
}

interface Constants {
  readonly L: number;
  /** Bounds on the norm of the full gradient and of a minibatch gradient. */
  readonly fullNorm: number;
  readonly batchNorm: number;
  /** The variance of a minibatch gradient. */
  readonly sigma2: number;
}

export const BATCH_SIZE = 32;
const HIDDEN_UNITS = 48;

const { dot, addScaled } = plainKernels;
const norm = (x: Float64Array): number => Math.sqrt(dot(x, x));

function buildClassifier(data: LabeledData, model: ModelName): { title: string; classifier: Classifier } {
  if (model === 'logistic')
    return { title: `Multinomial logistic regression on ${data.title}`, classifier: logisticRegression(data) };
  const classifier = tanhNetwork(data, HIDDEN_UNITS, stream('initial weights'));
  return { title: `Network with ${HIDDEN_UNITS} tanh units on ${data.title}`, classifier };
}

/**
 * Returns the losses of the single examples as a finite sum, from which each run draws its training set.
 *
 * The facts are certified for logistic regression, as in `certify`. A network does NOT satisfy them. It gets them only
 * so that it is trained with the same parameters, and the caller must not compare it with a bound.
 */
export function population(data: LabeledData, model: ModelName): ScenarioInstance {
  const byModel = populations.getOrInsertComputed(data, () => ({}));
  byModel[model] ??= buildPopulation(data, model);
  return byModel[model];
}

/** A population is built once, because its buffers are never freed. */
const populations = new WeakMap<LabeledData, Partial<Record<ModelName, ScenarioInstance>>>();

function buildPopulation(data: LabeledData, model: ModelName): ScenarioInstance {
  const { title, classifier } = buildClassifier(data, model);
  const { start } = classifier;
  const n = data.rows.length;
  const dim = start.length;
  // All components share one set of buffers, which must outlive the memory of a run.
  const arena = sharedArena();
  const loss = arena.permanently(() => classifier.compile(arena));
  const components = data.rows.map(
    (_, i): Objective => ({
      dim,
      float64: () => ({ value: (x) => loss(x, [i]), gradient: (x, out) => void loss(x, [i], out) }),
    }),
  );
  const longest = MARGIN * maxOf(data.rows.map(norm));
  const facts = {
    'finite-sum': [n],
    'convex@each': [],
    'smooth@each': [longest ** 2 / 2],
    'lipschitz@each': [Math.SQRT2 * longest],
  };
  const problem = { dim, start, objective: fullLoss(classifier, n), components, facts, dataSet: {} };
  return at(fixedScenario('objective', title, problem), {});
}

/**
 * Returns the problem of training a model on the data: its loss, and its minibatch noise. The loss is nonnegative,
 * so 0 is used instead of f*, and a bound that grows with Delta stays valid.
 *
 * @param needsMinimizer - Adds a ridge term to logistic regression, which may have no minimizer without it, and
 *   computes f*.
 */
export function dataProblem(data: LabeledData, model: ModelName, needsMinimizer = false): DataParts {
  const isLinear = model === 'logistic';
  const hasRidge = isLinear && needsMinimizer;
  const { title, classifier: plain } = buildClassifier(data, model);
  const n = data.rows.length;
  const { L, fullNorm, batchNorm, sigma2 } = isLinear ? certify(data) : estimate(plain, n);
  const ridge = hasRidge ? RIDGE : 0;
  // The ball contains the minimizer, because RIDGE/2 |x*|^2 <= f(0) = log(classes).
  const radius = Math.sqrt((2 * Math.log(data.classes)) / RIDGE);
  const classifier = hasRidge ? withRidge(plain, radius) : plain;
  const { start } = classifier;
  const facts = {
    smooth: [L + ridge],
    lipschitz: [fullNorm + ridge * radius],
    'bounded-below': [],
    ...(isLinear && { convex: [] }),
    ...(hasRidge && { minimizer: [] }),
  };
  const loss: Problem = { dim: start.length, start, objective: fullLoss(classifier, n), facts };
  const objective = { ...loss, ...(hasRidge ? minimize(loss) : { minimum: 0 }) };
  const G = batchNorm + ridge * radius;
  const noise: Noise = {
    facts: { unbiased: [], 'bounded-variance': [sigma2], 'surely-bounded-gradient': [G] },
    // The Euclidean norm bounds the maximum norm.
    extraConstants: { Ginf: G },
    float64(kernels) {
      const loss = classifier.compile(kernels);
      return (x, out, random) => void loss(x, drawBatch(n, BATCH_SIZE, random), out);
    },
  };
  return { title: hasRidge ? `${title}, ridge ${RIDGE}` : title, objective, noise };
}

/** At this gradient norm, the distance to the minimizer is below 1e-9, and the gap is far below its rounding error. */
const SEARCH = { mu: RIDGE, tolerance: 1e-12, maxIterations: 5000, report() {} };

function minimize(loss: Problem): Pick<Problem, 'minimizer' | 'minimum'> {
  const optimum = estimateOptimum(loss, SEARCH);
  if (optimum && optimum.accuracy.distance! < 1e-8) return { minimizer: optimum.minimizer, minimum: optimum.minimum };
  throw new UnsupportedError(`the minimizer was not found in ${SEARCH.maxIterations} iterations`);
}

/**
 * Returns the mean loss over all n examples as an objective. It caches the last evaluation, because a measure and the
 * method usually need it at the same point.
 */
function fullLoss(classifier: Classifier, n: number): Objective {
  const dim = classifier.start.length;
  const all = Array.from({ length: n }, (_, i) => i);
  return {
    dim,
    float64(kernels) {
      const loss = classifier.compile(kernels);
      const point = new Float64Array(dim).fill(Number.NaN);
      const gradient = new Float64Array(dim);
      let value = Number.NaN;
      let hasGradient = false;
      function evaluate(x: Float64Array, needsGradient: boolean): number {
        if ((hasGradient || !needsGradient) && point.every((entry, j) => entry === x[j])) return value;
        value = loss(x, all, needsGradient ? gradient : undefined);
        hasGradient = needsGradient;
        point.set(x);
        return value;
      }
      return {
        value: (x) => evaluate(x, false),
        gradient(x, out) {
          evaluate(x, true);
          out.set(gradient);
        },
      };
    },
  };
}

/** A relative margin that is far above the rounding error of sums over the examples. */
const MARGIN = 1 + 1e-8;

/**
 * Certifies the constants of logistic regression. The Hessian of the cross-entropy in the logits is at most I/2
 * (Böhning 1992), and its gradient has norm at most sqrt(2). So L is half the largest eigenvalue of the second moment
 * of the rows, and one example's gradient is at most sqrt(2) |a_i|.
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
    const gradient = arena.floats(x.length);
    const full = arena.floats(x.length);
    const moved = arena.floats(x.length);

    /** Estimates the largest curvature by power iteration, with finite differences of the gradient. */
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
        loss(x, drawBatch(n, BATCH_SIZE, random), gradient);
        addScaled(x, -PILOT.stepSize, gradient);
      }
      observe('L', curvature());
      loss(x, all, full);
      observe('fullNorm', norm(full));
      let variance = 0;
      for (let i = 0; i < PILOT.batches; i++) {
        loss(x, drawBatch(n, BATCH_SIZE, random), gradient);
        observe('batchNorm', norm(gradient));
        addScaled(gradient, -1, full);
        variance += dot(gradient, gradient) / PILOT.batches;
      }
      observe('sigma2', variance);
    }
    return largest;
  });
}
