import { scenario } from 'boundlab/define';
import {
  choice,
  diagonalQuadratic,
  l1Norm,
  largestCurvature,
  linear,
  list,
  positive,
  real,
  record,
  safelyAbove,
  shifted,
  sumObjective,
  table,
} from 'boundlab/functions';
import { LASSO_TERM } from '../shared/formulas.ts';
import { sumOfSquares } from '../shared/functions/sumOfSquares.ts';

/**
 * {@link lasso} with `ridge/2*|x - c|^2` added to the smooth part, which then has `mu = ridge` and
 * `L = ridge + lambda_max(A^T*A)`.
 * @experimental
 */
export const elasticNet = scenario({
  title: 'Elastic net',
  formula: `f(x) = |rows*(x - c)|^2/2 + ridge/2*|x - c|^2 - weight*<s, x>, ${LASSO_TERM}`,
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'composite'],
  instance: record(
    {
      rows: table('n', 'd', real(-3, 3)),
      ridge: positive(0.01, 5),
      weight: positive(0.05, 10),
      support: list('d', choice(1, 0)),
      values: list('d', real(-3, 3)),
      dual: list('d', real(-1, 1)),
      start: list('d', real(-10, 10)),
    },
    { n: [1, 8], d: [1, 5] },
  ),

  build({ rows, ridge, weight, support, values, dual, start }) {
    const solution = values.map((value, i) => support[i] * value + 0);
    const slope = solution.map((c, i) => -weight * (Math.sign(c) || dual[i]));
    const penalty = diagonalQuadratic(solution.map(() => ridge));
    return {
      dim: solution.length,
      start,
      minimizer: solution,
      minimum: 0,
      objective: sumObjective([shifted(sumObjective([sumOfSquares(rows, 1), penalty]), solution), linear(slope)]),
      proximal: l1Norm(weight),
      constants: { mu: ridge, L: safelyAbove(ridge + largestCurvature(rows)) },
    };
  },
});
