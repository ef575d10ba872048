import { scenario } from 'boundlab/define';
import { list, positive, real, record, ridges, safelyAbove, separable, square, sumObjective } from 'boundlab/functions';
import { doubleWell } from '../shared/functions/links.ts';

/**
 * `f(x) = sum_i (x_i^2 - 1)^2/4 + coupling/2*sum_i (x_i - x_{i+1})^2`, with the minimum 0 at ±(1, ..., 1) and saddles
 * between. On the initial sublevel set, `x_i^2 <= 1 + 2*sqrt(f0)`, so `L = 2 + 6*sqrt(f0) + 4*coupling`.
 * @experimental
 */
export const coupledDoubleWell = scenario({
  title: 'Coupled double wells',
  formula: 'f(x) = sum_i (x_i^2 - 1)^2/4 + coupling/2*sum_{i<d} (x_i - x_{i+1})^2',
  satisfies: ['minimizer', 'sublevel-smooth(L)'],
  instance: record({ coupling: positive(0.01, 5), start: list('d', real(-3, 3)) }, { d: [1, 5] }),

  build({ coupling, start }) {
    const dim = start.length;
    const wells = separable(doubleWell, new Array<number>(dim).fill(1));
    const steps = start.slice(1).map((_, i) => start.map((_, j) => (j === i ? 1 : j === i + 1 ? -1 : 0)));
    const zeros = steps.map(() => 0);
    const couplings = steps.map(() => coupling);
    const level =
      start.reduce((total, x) => total + ((x - 1) * (x + 1)) ** 2 / 4, 0) +
      start.slice(1).reduce((total, x, i) => total + (coupling / 2) * (x - start[i]) ** 2, 0);
    return {
      dim,
      start,
      minimizer: start.map(() => 1),
      minimum: 0,
      objective: dim > 1 ? sumObjective([wells, ridges(square, steps, zeros, couplings)]) : wells,
      constants: { L: safelyAbove(2 + 6 * Math.sqrt(level) + (dim > 1 ? 4 * coupling : 0)) },
    };
  },
});
