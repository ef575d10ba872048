import { scenario } from 'boundlab/define';
import {
  choice,
  diagonalQuadratic,
  l1Norm,
  linear,
  list,
  positive,
  real,
  record,
  shifted,
  sumObjective,
} from 'boundlab/functions';
import { LASSO_TERM } from '../shared/formulas.ts';

/**
 * {@link lasso} with the diagonal Hessian `spectrum`, so that both parts have a proximal step. L and mu are the extreme
 * eigenvalues.
 * @experimental
 */
export const separableLasso = scenario({
  title: 'Separable lasso',
  formula: `f(x) = sum_i spectrum_i*(x_i - c_i)^2/2 - weight*<s, x>, ${LASSO_TERM}`,
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'composite', 'splittable'],
  instance: record(
    {
      spectrum: list('d', positive(0.05, 20)),
      weight: positive(0.05, 10),
      support: list('d', choice(1, 0)),
      values: list('d', real(-3, 3)),
      dual: list('d', real(-1, 1)),
      start: list('d', real(-10, 10)),
    },
    { d: [1, 6] },
  ),

  build({ spectrum, weight, support, values, dual, start }) {
    const solution = values.map((value, i) => support[i] * value + 0);
    const slope = solution.map((c, i) => -weight * (Math.sign(c) || dual[i]));
    const objective = sumObjective([shifted(diagonalQuadratic(spectrum), solution), linear(slope)]);
    const proximal = l1Norm(weight);
    return {
      dim: solution.length,
      start,
      minimizer: solution,
      minimum: 0,
      objective,
      proximal,
      operators: {
        A: {
          resolvent: (A, x, step, out) =>
            spectrum.forEach((lambda, i) => {
              const pull = A.sub(A.mul(A.of(lambda), A.of(solution[i])), A.of(slope[i]));
              out[i] = A.div(A.add(x[i], A.mul(step, pull)), A.add(A.of(1), A.mul(step, A.of(lambda))));
            }),
        },
        B: { resolvent: proximal.prox },
      },
      constants: { mu: Math.min(...spectrum), L: Math.max(...spectrum) },
    };
  },
});
