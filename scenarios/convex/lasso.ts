import { scenario } from 'boundlab/define';
import {
  choice,
  filter,
  l1Norm,
  largestCurvature,
  linear,
  list,
  positive,
  real,
  record,
  ridges,
  shifted,
  square,
  sumObjective,
  table,
} from 'boundlab/functions';
import { LASSO_TERM } from '../shared/formulas.ts';
import { hasNonzeroRow } from './shared/rows.ts';

/**
 * A lasso with a planted solution c: `F(x) = |A*(x - c)|^2/2 - weight*<s, x> + weight*|x|_1`, where s is a subgradient
 * of the 1-norm at c. The minimum is 0, and `L = lambda_max(A^T*A)`. `support` marks the nonzero coordinates of c,
 * `values` gives them, and `dual` is s on the others.
 * @experimental
 */
export const lasso = scenario({
  title: 'Lasso',
  formula: `f(x) = |rows*(x - c)|^2/2 - weight*<s, x>, ${LASSO_TERM}`,
  satisfies: ['convex', 'smooth(L)', 'composite'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', real(-3, 3)),
        weight: positive(0.05, 10),
        support: list('d', choice(1, 0)),
        values: list('d', real(-3, 3)),
        dual: list('d', real(-1, 1)),
        start: list('d', real(-10, 10)),
      },
      { n: [1, 10], d: [1, 6] },
    ),
    'a row that is not zero',
    hasNonzeroRow,
  ),

  build({ rows, weight, support, values, dual, start }) {
    const L = largestCurvature(rows);
    const solution = values.map((value, i) => support[i] * value + 0);
    const slope = solution.map((c, i) => -weight * (Math.sign(c) || dual[i]));
    return {
      dim: solution.length,
      start,
      minimizer: solution,
      minimum: 0,
      objective: sumObjective([shifted(ridges(square, rows), solution), linear(slope)]),
      proximal: l1Norm(weight),
      constants: { L },
    };
  },
});
