import { scenario } from 'boundlab/define';
import { list, meanObjective, positive, quadraticForm, real, record } from 'boundlab/functions';
import { BALANCED_TILTS } from '../shared/formulas.ts';
import { balanced, convexity, similarity, smoothness, tiltedMatrix } from '../shared/functions/workerMatrices.ts';

/**
 * Worker m has `f_m(x) = <x, A_m*x>/2 + <linearTerm_m, x>` with `A_m = diag(spectrum) + rankOne*rankOne^T`. The last
 * linear term is replaced so that these terms sum to exactly 0, and the mean has the minimum 0 at 0. `start` and the
 * three vectors of each worker have the same length d.
 * @experimental
 */
export const pulledQuadratics = scenario({
  title: 'Heterogeneous quadratics whose mean has its minimizer at 0',
  formula: `f_i(x) = sum_j spectrum_ij*x_j^2/2 + <rankOne_i, x>^2/2 + <t_i, x>; ${BALANCED_TILTS}`,
  satisfies: [
    'finite-sum(n)',
    'minimizer',
    'quadratic@each',
    'strongly-convex(mui)@each',
    'strongly-convex(mu)',
    'smooth(Li)@each',
    'smooth(L)',
    'mean-squared-smooth(Lt)',
    'similar-hessians(delta)',
  ],
  instance: record(
    {
      start: list('d', real(-10, 10)),
      workers: list(
        'n',
        record({
          spectrum: list('d', positive(0.05, 5)),
          rankOne: list('d', real(-1.5, 1.5)),
          linearTerm: list('d', real(-5, 5)),
        }),
      ),
    },
    { n: [1, 9], d: [1, 4] },
  ),

  build({ start, workers }) {
    const matrices = workers.map(({ spectrum, rankOne }) => tiltedMatrix(spectrum, rankOne));
    const linearTerms = balanced(workers.map(({ linearTerm }) => linearTerm));
    const origin = start.map(() => 0);
    const components = matrices.map((matrix, m) => quadraticForm(matrix, origin, linearTerms[m]));
    return {
      dim: start.length,
      start,
      minimizer: origin,
      minimum: 0,
      objective: meanObjective(components),
      components,
      constants: { n: workers.length, ...convexity(matrices), ...smoothness(matrices), ...similarity(matrices) },
    };
  },
});
