/**
 * Finite sums whose sampled gradients have bounded variance on the whole space, although the mean is strongly convex.
 */

import { scenario } from 'boundlab/define';
import {
  boxSet,
  diagonalQuadratic,
  integer,
  list,
  positive,
  real,
  record,
  ridges,
  roundedUp,
  sumObjective,
  table,
} from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { largestSquare, meanSquare, planted } from '../shared/functions/finiteSum.ts';
import { logCosh } from '../shared/functions/logCosh.ts';

const withNegatives = (rows: readonly (readonly number[])[]): number[][] =>
  rows.flatMap((row) => [[...row], row.map((entry) => -entry)]);

/**
 * f_i(x) = 1/2 sum_j spectrum_j x_j^2 ± <shift_i, x>: least squares in which the examples differ only in their targets.
 * With two or four components and integer shifts, the variance is exact in floating point.
 * @experimental
 */
export const shiftedQuadratics = scenario({
  title: 'Quadratics with a common Hessian and different minimizers',
  formula: 'f_{2i-1}(x), f_{2i}(x) = sum_j spectrum_j*x_j^2/2 ± <shifts_i, x>',
  satisfies: [
    'finite-sum(n)',
    'quadratic@each',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'quadratic',
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'dissimilarity(zeta2)',
    'variance-at-minimizer(sigma2)',
    'component-minima(S)',
  ],
  instance: record(
    {
      spectrum: list('d', positive(0.05, 20)),
      shifts: table('m', 'd', integer(-3, 3)),
      start: list('d', real(-10, 10)),
    },
    { m: [1, 2], d: [1, 3] },
  ),

  build({ spectrum, shifts, start }) {
    const linearTerms = withNegatives(shifts);
    const depths = linearTerms.map((linearTerm) =>
      linearTerm.reduce((total, t, j) => total + (t * t) / (2 * spectrum[j]), 0),
    );
    const problem = planted(
      linearTerms.map(() => diagonalQuadratic(spectrum)),
      { minimizer: start.map(() => 0), start, linearTerms },
      {
        n: linearTerms.length,
        mu: Math.min(...spectrum),
        L: Math.max(...spectrum),
        zeta2: roundedUp(meanSquare(linearTerms)),
        sigma2: roundedUp(meanSquare(linearTerms)),
        S: roundedUp(depths.reduce((total, depth) => total + depth, 0) / depths.length),
      },
    );
    return {
      ...problem,
      extraConstants: { largestDissimilarity: roundedUp(largestSquare(linearTerms)) },
      componentMinimum: (A, i) =>
        linearTerms[i].reduce((total, t, j) => A.sub(total, A.div(A.of(t * t), A.of(2 * spectrum[j]))), A.of(0)),
    };
  },
});

const LOGISTIC = { rows: table('m', 'd', real(-2, 2)), ridge: positive(0.05, 5) };
const SIZES = { m: [1, 2], d: [1, 3] } as const;

/**
 * The logistic loss of each row a_i under both labels, plus ridge/2 |x|^2. The minimizer is 0. The gradient of each
 * loss has norm at most |a_i|, and the ridge term is common to all components, so the variance is at most the mean of
 * |a_i|^2.
 */
function regularizedLogistic(rows: readonly number[][], ridge: number, start: readonly number[]) {
  const penalty = diagonalQuadratic(start.map(() => ridge));
  const variance = roundedUp(meanSquare(rows));
  return planted(
    rows.flatMap((row) => {
      const piece = sumObjective([ridges(logCosh, [row]), penalty]);
      return [piece, piece];
    }),
    { minimizer: start.map(() => 0), start, linearTerms: withNegatives(rows.map((row) => row.map((a) => a / 2))) },
    {
      n: 2 * rows.length,
      mu: ridge,
      L: roundedUp(ridge + variance / 4),
      // The third derivative of the logistic loss is at most 1/(6 sqrt(3)) < 1/10.
      M: rows.reduce((total, row) => total + pow(Math.hypot(...row), 3), 0) / (10 * rows.length),
      zeta2: variance,
    },
  );
}

/**
 * Ridge-regularized logistic regression in which each row occurs with both labels. The noise of a sampled component
 * depends on the point.
 * @experimental
 */
export const ridgeLogistic = scenario({
  title: 'Regularized logistic regression on contradicting labels',
  formula: 'f_{2i-1}(x), f_{2i}(x) = log((1 + exp(±<rows_i, x>))/2) + ridge/2*|x|^2',
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)',
    'smooth(L)',
    'hessian-lipschitz(M)',
    'minimizer',
    'dissimilarity(zeta2)',
  ],
  instance: record({ ...LOGISTIC, start: list('d', real(-10, 10)) }, SIZES),
  build: ({ rows, ridge, start }) => regularizedLogistic(rows, ridge, start),
});

/**
 * {@link ridgeLogistic} on the box `[-radius, radius]^d`, where the gradient is bounded. `start` is in units of the
 * radius. @experimental
 */
export const ridgeLogisticOnBox = scenario({
  title: 'Regularized logistic regression on a box',
  formula: 'f_{2i-1}(x), f_{2i}(x) = log((1 + exp(±<rows_i, x>))/2) + ridge/2*|x|^2 for |x_j| <= radius',
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)',
    'smooth(L)',
    'hessian-lipschitz(M)',
    'minimizer',
    'dissimilarity(zeta2)',
    'lipschitz(G)@set',
    'constrained',
    'box(Dinf)',
    'bounded-set(diam)',
  ],
  instance: record({ ...LOGISTIC, radius: positive(0.1, 10), start: list('d', real(-1, 1)) }, SIZES),

  build({ rows, ridge, radius, start }) {
    const problem = regularizedLogistic(
      rows,
      ridge,
      start.map((fraction) => radius * fraction),
    );
    const corner = roundedUp(radius * Math.sqrt(start.length));
    return {
      ...problem,
      proximal: boxSet(
        start.map(() => -radius),
        start.map(() => radius),
      ),
      constants: {
        ...problem.constants,
        G: roundedUp(ridge * corner + Math.sqrt(meanSquare(rows)) / 2),
        Dinf: 2 * radius,
        diam: 2 * corner,
      },
    };
  },
});
