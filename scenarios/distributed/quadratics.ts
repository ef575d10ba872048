import { scenario } from 'boundlab/define';
import { list, meanObjective, positive, quadraticForm, real, record } from 'boundlab/functions';
import { proxOfForms } from '../shared/functions/proxOfForms.ts';
import { smoothness, tiltedMatrix } from '../shared/functions/workerMatrices.ts';

/**
 * Worker m has `f_m(x) = <x - center_m, A_m*(x - center_m)>/2` with `A_m = diag(spectrum) + rankOne*rankOne^T`. The
 * minimizer of the mean is not representable in float64 in general, so none is certified.
 * @experimental
 */
export const quadratics = scenario({
  title: 'Heterogeneous quadratics, one for each worker',
  formula: 'f_i(x) = sum_j spectrum_ij*(x_j - center_ij)^2/2 + <rankOne_i, x - center_i>^2/2',
  // A property with `@each` holds for every f_m, and one without it for their mean.
  satisfies: ['finite-sum(n)', 'quadratic-form@each', 'smooth(Li)@each', 'smooth(L)', 'mean-squared-smooth(Lt)'],
  instance: record(
    {
      start: list('d', real(-10, 10)),
      workers: list(
        'n',
        record({
          spectrum: list('d', positive(0.05, 5)),
          rankOne: list('d', real(-1.5, 1.5)),
          center: list('d', real(-5, 5)),
        }),
      ),
    },
    { n: [1, 9], d: [1, 3] },
  ),

  build({ workers, start }) {
    const matrices = workers.map(({ spectrum, rankOne }) => tiltedMatrix(spectrum, rankOne));
    const components = workers.map(({ center }, m) => quadraticForm(matrices[m], center));
    return {
      dim: start.length,
      start,
      objective: meanObjective(components),
      components,
      componentProx: proxOfForms(components),
      constants: { n: workers.length, ...smoothness(matrices) },
    };
  },
});
