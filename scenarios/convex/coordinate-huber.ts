import { scenario } from 'boundlab/define';
import { huberLink, list, positive, real, record, separable } from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';

/** `f(x) = L*sum_i huber(x_i, kink)`, with the minimum 0 at 0. @experimental */
export const coordinateHuber = scenario({
  title: 'Sum of Huber functions of the coordinates',
  formula: `f(x) = L*sum_i huber(x_i, kink), ${HUBER}`,
  satisfies: ['convex', 'smooth(L)', 'minimizer', 'coordinates(d)', 'coordinate-smooth(Lmax, d)'],
  instance: record({ L: positive(0.1, 10), kink: positive(1e-3, 10), start: list('d', real(-10, 10)) }, { d: [2, 4] }),

  build({ L, kink, start }) {
    const dim = start.length;
    return {
      dim,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: separable(
        huberLink(kink),
        start.map(() => L),
      ),
      constants: { L, d: dim, Lmax: L },
    };
  },
});
