import { scenario } from 'boundlab/define';
import { diagonalQuadratic, list, meanObjective, positive, real, record } from 'boundlab/functions';
import { proxOfForms } from '../shared/functions/proxOfForms.ts';

/** Worker m has `f_m(x) = curvature/2*|x - centers_m|^2`. The mean of the centers minimizes f. @experimental */
export const sameCurvature = scenario({
  title: 'Quadratics of one curvature around different centers',
  formula: 'f_i(x) = curvature/2*|x - centers_i|^2',
  satisfies: ['finite-sum(n)', 'isotropic(h)@each', 'quadratic-form@each', 'mean-squared-smooth(Lt)'],
  instance: record(
    {
      curvature: positive(0.05, 20),
      start: list('d', real(-10, 10)),
      centers: list('n', list('d', real(-5, 5))),
    },
    { n: [1, 9], d: [1, 3] },
  ),

  build({ curvature, centers, start }) {
    const spectrum = start.map(() => curvature);
    const matrix = spectrum.map((h, i) => spectrum.map((_, j) => (i === j ? h : 0)));
    const components = centers.map((center) => ({ ...diagonalQuadratic(spectrum, center), form: { matrix, center } }));
    return {
      dim: start.length,
      start,
      objective: meanObjective(components),
      components,
      componentProx: proxOfForms(components),
      constants: { n: centers.length, h: curvature, Lt: curvature },
    };
  },
});
