import { scenario } from 'boundlab/define';
import { count, positive, real, record } from 'boundlab/functions';
import { sawtooth as piece } from '../shared/functions/sawtooth.ts';

/**
 * The worst smooth nonconvex function for gradient descent with the step size h/L. Its derivative is `L*u` at the ends
 * of `teeth` intervals of length `h*u`, and dips at the rate L between them. The minimum is 0 at -u. From the end of a
 * tooth, every step meets the gradient `L*u`.
 *
 * @experimental
 * @see Abbaszadehpeivasti, de Klerk and Zamani (2022), arXiv:2104.05468.
 */
export const sawtooth = scenario({
  title: 'Sawtooth derivative',
  formula: "f(-u) = 0, f'(x) = L*(u - min_{j=0..teeth} |x - j*h*u|) for x <= teeth*h*u, else L*u",
  satisfies: ['smooth(L)', 'minimizer'],
  instance: record({
    L: positive(0.1, 10),
    u: positive(0.05, 5),
    h: positive(0.05, 2),
    teeth: count(1, 40),
    start: real(-10, 100),
  }),

  build({ L, u, h, teeth, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [-u],
      minimum: 0,
      objective: piece(L, u, h * u, teeth),
      constants: { L },
    };
  },
});
