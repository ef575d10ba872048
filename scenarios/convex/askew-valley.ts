import { scenario } from 'boundlab/define';
import {
  huberLink,
  list,
  positive,
  real,
  record,
  ridges,
  safelyAbove,
  separable,
  square,
  sumObjective,
} from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';

/**
 * A valley that is not aligned with the coordinates: `f(x) = L*<u, x>^2/(2*|u|^2) + l*sum_i huber(x_i, kink)` with u =
 * (1, `direction`), and the minimum 0 at 0. The initial point is on the valley floor, where the gradient is a multiple
 * of (1, -1, 0, ..., 0). The first steps then increase the 1-norm and the maximum norm of the gradient, which random
 * initial points rarely do.
 * @experimental
 */
export const askewValley = scenario({
  title: 'Valley that is not aligned with the axes',
  formula: `f(x) = L*<u, x>^2/(2*|u|^2) + l*sum_i huber(x_i, kink), u = (1, direction), ${HUBER}`,
  satisfies: ['convex', 'smooth(L)', 'minimizer'],
  instance: record(
    {
      L: positive(0.1, 10),
      l: positive(0.01, 1),
      kink: positive(1e-3, 0.1),
      direction: list('n', real(0.4, 0.8)),
      start: real(1, 10),
    },
    { n: [3, 6] },
  ),

  build({ L, l, kink, direction, start }) {
    const normal = [1, ...direction];
    const dim = normal.length;
    const squaredNorm = normal.reduce((total, ui) => total + ui * ui, 0);
    return {
      dim,
      start: normal.map((_, i) => (i === 0 ? start * direction[0] : i === 1 ? -start : 0)),
      minimizer: normal.map(() => 0),
      minimum: 0,
      objective: sumObjective([
        ridges(square, [normal], [0], [L / squaredNorm]),
        separable(
          huberLink(kink),
          normal.map(() => l),
        ),
      ]),
      constants: { L: safelyAbove(L + l) },
    };
  },
});
