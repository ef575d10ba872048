import { scenario } from 'boundlab/define';
import { integer, list, meanObjective, quadraticForm, real, record } from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { BALANCED_TILTS } from '../shared/formulas.ts';
import { proxOfForms } from '../shared/functions/proxOfForms.ts';
import { balanced } from '../shared/functions/workerMatrices.ts';

/**
 * Worker m has `f_m(x) = h_m/2*|x - b_m|^2 - h_m/2*|b_m|^2`. The curvatures are powers of two, some of them tiny, and
 * `sum_m h_m*b_m` is exactly 0, so the mean has the minimum 0 at 0.
 * @experimental
 */
export const balancedQuadratics = scenario({
  title: 'Isotropic quadratics whose mean has its minimizer at 0',
  formula: `f_i(x) = 2^log2Curvature_i*|x|^2/2 + <t_i, x>; ${BALANCED_TILTS}`,
  satisfies: ['finite-sum(n)', 'minimizer', 'smooth(L)@each', 'strongly-convex(mu)@each'],
  instance: record(
    {
      start: list('d', real(-5, 5)),
      workers: list('n', record({ log2Curvature: integer(-10, 3), linearTerm: list('d', real(-5, 5)) })),
    },
    { n: [1, 6], d: [1, 3] },
  ),

  build({ start, workers }) {
    const curvatures = workers.map(({ log2Curvature }) => pow(2, log2Curvature));
    const origin = start.map(() => 0);
    const components = balanced(workers.map(({ linearTerm }) => linearTerm)).map((linearTerm, m) => {
      const matrix = start.map((_, i) => start.map((_, j) => (i === j ? curvatures[m] : 0)));
      return {
        ...quadraticForm(matrix, origin, linearTerm),
        form: { matrix, center: linearTerm.map((p) => -p / curvatures[m]) },
      };
    });
    return {
      dim: start.length,
      start,
      minimizer: origin,
      minimum: 0,
      objective: meanObjective(components),
      components,
      componentProx: proxOfForms(components),
      constants: { n: workers.length, L: Math.max(...curvatures), mu: Math.min(...curvatures) },
    };
  },
});
