import { scenario } from 'boundlab/define';
import { absolute, lengthOf, list, positive, real, record, separable, shifted } from 'boundlab/functions';
import { separableFlow, slide } from '../shared/functions/flows.ts';

/**
 * `f(x) = sum_i weights_i*|x_i - center_i|`, with the minimum 0, the Lipschitz constant `|weights|`, and the
 * subgradient 0 at the kinks.
 * @experimental
 */
export const absoluteValues = scenario({
  title: 'Weighted absolute values',
  formula: 'f(x) = sum_i weights_i*|x_i - center_i|',
  satisfies: [
    'convex',
    'lipschitz(G)',
    'minimizer',
    'sharp(s)',
    'proximable',
    'flowing',
    'coordinates(d)',
    'nonnegative',
  ],
  instance: record(
    {
      weights: list('d', positive(0.01, 10)),
      center: list('d', real(-3, 3)),
      start: list('d', real(-10, 10)),
    },
    { d: [1, 8] },
  ),

  build({ weights, center, start }) {
    return {
      dim: weights.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(separable(absolute(), weights), center),
      proximalPoint: (A, x, step, out) =>
        weights.forEach((weight, i) => {
          const offset = A.sub(x[i], A.of(center[i]));
          const threshold = A.mul(step, A.of(weight));
          if (A.compare(A.abs(offset), threshold) <= 0) out[i] = A.of(center[i]);
          else out[i] = A.compare(offset, A.of(0)) > 0 ? A.sub(x[i], threshold) : A.add(x[i], threshold);
        }),
      flow: separableFlow(weights.map((weight, i) => slide(weight, center[i]))),
      constants: { G: lengthOf(weights), s: Math.min(...weights), d: weights.length },
    };
  },
});
