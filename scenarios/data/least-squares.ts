/** Least squares and ridge regression on small real data sets. */

import { scenario } from 'boundlab/define';
import { choice, filter, integer, list, positive, real, record } from 'boundlab/functions';
import { DATA_ROWS } from '../shared/formulas.ts';
import { fittedLeastSquares } from './shared/fit.ts';
import { columnsOf, DATASETS, type DatasetName } from './shared/tables.ts';

const fits = ({ dataset, start }: { dataset: DatasetName; start: number[] }): boolean =>
  start.length <= columnsOf(dataset, 'regression');

/**
 * `f(x) = mean_i (<a_i, x> - b_i)^2/2` on the first `samples` rows of a data set, with an intercept and standardized
 * features; the length of `start` sets their number. The targets are iris petal width, penguin body mass, log wages, or
 * the digit 3 against 8. L, mu and the minimizer are computed from the data.
 * @experimental
 */
export const leastSquares = scenario({
  title: 'Least squares on real data',
  formula: `f_i(x) = (<a_i, x> - b_i)^2/2; ${DATA_ROWS}`,
  satisfies: [
    'finite-sum(n)',
    'quadratic',
    'strongly-convex(mu)',
    'smooth(L)',
    'convex@each',
    'smooth(Li)@each',
    'minimizer',
    'variance-at-minimizer(sigma2)',
    'nonnegative@each',
  ],
  instance: filter(
    record({ dataset: choice(...DATASETS), samples: integer(40, 150), start: list('d', real(-2, 2)) }, { d: [2, 6] }),
    'no more coordinates than the data set has columns',
    fits,
  ),
  build: ({ dataset, samples, start }) => ({ start, ...fittedLeastSquares(dataset, samples, start.length, 0) }),
});

/** {@link leastSquares} with `ridge/2*|x|^2` added to each component, and up to ten columns. @experimental */
export const ridgeRegression = scenario({
  title: 'Ridge regression on real data',
  formula: `f_i(x) = (<a_i, x> - b_i)^2/2 + ridge/2*|x|^2; ${DATA_ROWS}`,
  satisfies: [
    'finite-sum(n)',
    'quadratic',
    'strongly-convex(mu)',
    'smooth(L)',
    'strongly-convex(mui)@each',
    'smooth(Li)@each',
    'minimizer',
    'variance-at-minimizer(sigma2)',
    'nonnegative@each',
  ],
  instance: filter(
    record(
      {
        dataset: choice(...DATASETS),
        samples: integer(20, 150),
        ridge: positive(0.01, 1),
        start: list('d', real(-2, 2)),
      },
      { d: [2, 10] },
    ),
    'no more coordinates than the data set has columns',
    fits,
  ),
  build: ({ dataset, samples, ridge, start }) => ({
    start,
    ...fittedLeastSquares(dataset, samples, start.length, ridge),
  }),
});
