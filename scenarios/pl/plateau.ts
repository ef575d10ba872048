import { scenario } from 'boundlab/define';
import { list, positive, real, record, safelyBelow, separable } from 'boundlab/functions';
import { plateauLink } from '../shared/functions/plateau.ts';

/**
 * `f(x) = weight*sum_i phi(x_i)`, where phi is as flat as the PL constant mu allows outside its quadratic center. Rates
 * that need convexity fail on it. `start` is in units of the `width` of that center, and the flat part begins before 2.
 * @experimental
 */
export const plateau = scenario({
  title: 'The flattest PL function',
  formula:
    "f(x) = weight*sum_i phi(|x_i|), phi(0) = 0, phi'(t) = min(t, max(2*width - t, s + mu*(t - 2*width + s))), s = width*sqrt(2*mu/(1 + mu))",
  satisfies: ['smooth(L)', 'pl(mu)', 'minimizer', 'nearest-minimizer'],
  instance: record(
    { weight: positive(0.1, 10), mu: positive(1e-4, 0.3), width: positive(0.1, 10), start: list('d', real(1, 3)) },
    { d: [1, 3] },
  ),

  build({ weight, mu, width, start }) {
    return {
      dim: start.length,
      start: start.map((xi) => width * xi),
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: separable(
        plateauLink(mu, width),
        start.map(() => weight),
      ),
      constants: { L: weight, mu: safelyBelow(mu * weight) },
    };
  },
});
