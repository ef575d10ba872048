/**
 * Large linear models on n random rows of unit length, with labels that come from a "planted" random weight vector.
 * They serve to measure rates at a realistic size, and `experimentOnly` keeps them out of the ordinary random tests.
 */

import { scenario } from 'boundlab/define';
import {
  type Constants,
  diagonalQuadratic,
  type Link,
  logistic,
  type Objective,
  record,
  ridges,
  type ScenarioProblem,
  sumObjective,
} from 'boundlab/functions';
import { plainKernels, stream } from 'boundlab/internal';
import { dot } from 'boundlab/math';
import { Matrix, solve } from 'ml-matrix';
import { dimension, examples, magnitude, ridge } from './shared/sizes.ts';

/** An upper bound on the computed length of a row, and on its square. */
const UNIT = 1 + 1e-12;

interface Table {
  readonly rows: readonly number[][];
  readonly offsets: readonly number[];
}

/**
 * Draws the weights and the rows. The data depend only on the arguments, so all methods and seeds get the same problem.
 */
function plant(n: number, d: number) {
  const random = stream('planted', d);
  const weights = Array.from({ length: d }, () => random.normal());
  const rows = Array.from({ length: n }, () => {
    const row = weights.map(() => random.normal());
    const length = Math.sqrt(dot(row, row));
    return row.map((entry) => entry / length);
  });
  return { random, weights, rows };
}

/** Rows times their labels, which are drawn from the logistic model. */
function classification(n: number, d: number): Table {
  const { random, weights, rows } = plant(n, d);
  const signed = rows.map((row) =>
    random.uniform() < 1 / (1 + Math.exp(-2 * dot(row, weights))) ? row : row.map((entry) => -entry),
  );
  return { rows: signed, offsets: rows.map(() => 0) };
}

/** f_i(x) = link(<a_i, x> - b_i) + ridge/2 |x|^2 */
function linearModel(link: Link, { rows, offsets }: Table, constants: Constants, ridge = 0) {
  const n = rows.length;
  const dim = rows[0].length;
  const penalty = diagonalQuadratic(new Array<number>(dim).fill(ridge));
  const penalized = (loss: Objective): Objective => (ridge > 0 ? sumObjective([loss, penalty]) : loss);
  return {
    dim,
    objective: penalized(ridges(link, rows, offsets, new Array<number>(n).fill(1 / n))),
    components: rows.map((row, i) => penalized(ridges(link, [row], [offsets[i]]))),
    constants: { ...constants, n },
  };
}

/**
 * Logistic regression on n generated examples with noisy labels. Stability experiments draw their samples from it.
 * @experimental
 */
export const plantedClassification = scenario({
  title: 'Logistic regression, noisy labels',
  formula: 'f_i(x) = log(1 + exp(-<a_i, x>)), with random unit vectors a_i',
  satisfies: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experimentOnly: true,
  instance: record({ n: examples, d: dimension }),
  build: ({ n, d }) => ({
    ...linearModel(logistic, classification(n, d), { L: UNIT / 4, G: UNIT }),
    start: new Array<number>(d).fill(0),
  }),
});

/** Undamped Newton steps from 0 reach the minimizer to rounding error well within this number. */
const NEWTON_STEPS = 12;

/**
 * A ridge-regularized model, solved by Newton's method. Every coordinate starts at the distance `start` from the
 * minimizer.
 */
function regularized(
  link: Link,
  curvature: (t: number) => number,
  table: Table,
  { ridge, start }: { ridge: number; start: number },
  constants: Constants,
): ScenarioProblem {
  const { rows, offsets } = table;
  const model = linearModel(link, table, { ...constants, mu: ridge }, ridge);
  const { dim } = model;
  const direction = (x: number[], gradient: number[]): number[] => {
    const hessian = Array.from({ length: dim }, (_, j) => new Float64Array(dim).fill(ridge, j, j + 1));
    for (const [i, row] of rows.entries()) {
      const weight = curvature(dot(row, x) - offsets[i]) / rows.length;
      for (let j = 0; j < dim; j++) for (let l = 0; l < dim; l++) hessian[j][l] += weight * row[j] * row[l];
    }
    return solve(new Matrix(hessian), Matrix.columnVector(gradient)).to1DArray();
  };
  const f = model.objective.float64(plainKernels);
  const x = new Float64Array(dim);
  const gradient = new Float64Array(dim);
  for (let k = 0; k < NEWTON_STEPS; k++) {
    f.gradient(x, gradient);
    plainKernels.addScaled(x, -1, Float64Array.from(direction([...x], [...gradient])));
  }
  return {
    ...model,
    start: Array.from(x, (xi) => xi + start),
    minimizer: [...x],
    minimum: f.value(x),
    newton(A, at, g, out) {
      for (const [j, entry] of direction(Array.from(at, A.toNumber), Array.from(g, A.toNumber)).entries())
        out[j] = A.of(entry);
    },
  };
}

/** Ridge-regularized logistic regression on n generated examples with noisy labels. @experimental */
export const plantedRidgeLogistic = scenario({
  title: 'Ridge-regularized logistic regression, noisy labels',
  formula: 'f_i(x) = log(1 + exp(-<a_i, x>)) + ridge/2*|x|^2, with random unit vectors a_i',
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'twice-differentiable',
    'hessian-lipschitz(M)',
    'minimizer',
  ],
  experimentOnly: true,
  instance: record({ n: examples, d: dimension, ridge, start: magnitude }),
  build: (given) =>
    regularized(logistic, (t) => 0.25 / Math.cosh(t / 2) ** 2, classification(given.n, given.d), given, {
      L: UNIT * (0.25 + given.ridge),
      // The third derivative of the logistic loss is at most 1/(6 sqrt 3).
      M: UNIT / (6 * Math.sqrt(3)),
    }),
});
