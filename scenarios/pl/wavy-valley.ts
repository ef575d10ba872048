import { scenario } from 'boundlab/define';
import { filter, list, positive, real, record, rotated, safelyBelow, separable } from 'boundlab/functions';
import { REFLECTION } from '../shared/formulas.ts';
import { wavySquare as link, WAVY_MU } from '../shared/functions/links.ts';

/**
 * `f(x) = sum_i weights_i*(y_i^2 + 3*sin(y_i)^2)`, where y is x reflected along `normal`. It is nonconvex, not
 * separable, and PL with a constant proportional to the smallest weight. The minimum is 0 at 0, and L is 8 times the
 * largest weight.
 * @experimental
 */
export const wavyValley = scenario({
  title: 'Rotated sum of x^2 + 3 sin^2 x',
  formula: `f(x) = sum_i weights_i*(y_i^2 + 3*sin(y_i)^2), ${REFLECTION}`,
  satisfies: ['smooth(L)', 'pl(mu)', 'minimizer', 'nearest-minimizer'],
  instance: filter(
    record(
      { weights: list('d', positive(0.2, 5)), normal: list('d', real(-1, 1)), start: list('d', real(-10, 10)) },
      { d: [2, 6] },
    ),
    'a normal that is not zero',
    ({ normal }) => Math.hypot(...normal) > 1e-3,
  ),

  build({ weights, normal, start }) {
    return {
      dim: weights.length,
      start,
      minimizer: weights.map(() => 0),
      minimum: 0,
      objective: rotated(separable(link, weights), normal),
      constants: { L: 8 * Math.max(...weights), mu: safelyBelow(WAVY_MU * Math.min(...weights)) },
    };
  },
});
