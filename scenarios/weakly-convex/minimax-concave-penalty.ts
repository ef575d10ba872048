import { scenario } from 'boundlab/define';
import {
  boxSet,
  type Field,
  lengthOf,
  list,
  positive,
  real,
  record,
  type Scalar,
  safelyAbove,
  separable,
} from 'boundlab/functions';
import { penaltyFlow, separableFlow } from '../shared/functions/flows.ts';
import { minimaxConcave } from '../shared/functions/links.ts';

/**
 * `f(x) = sum_i weights_i*p(x_i)`, where `p(t) = |t| - t^2/(2*width)` up to `|t| = width`, and p is constant beyond. It
 * is weakly convex with `max_i weights_i/width`, and `G = |weights|`.
 *
 * @experimental
 * @see Zhang (2010), "Nearly unbiased variable selection under minimax concave penalty".
 */
export const minimaxConcavePenalty = scenario({
  title: 'Minimax concave penalty',
  formula: 'f(x) = sum_i weights_i*(u_i - u_i^2/(2*width)), u_i = min(|x_i|, width)',
  satisfies: ['weakly-convex(rho)', 'lipschitz(G)', 'minimizer', 'constrained', 'proximable', 'flowing'],
  instance: record(
    { weights: list('d', positive(0.1, 5)), width: positive(0.1, 5), start: list('d', real(-6, 6)) },
    { d: [1, 4] },
  ),

  build({ weights, width, start }) {
    const everywhere = weights.map(() => Number.POSITIVE_INFINITY);
    return {
      dim: weights.length,
      start,
      minimizer: weights.map(() => 0),
      minimum: 0,
      objective: separable(minimaxConcave(width), weights),
      proximal: boxSet(
        everywhere.map((end) => -end),
        everywhere,
      ),
      proximalPoint: (A, x, step, out) =>
        weights.forEach((weight, i) => (out[i] = firmThreshold(A, x[i], A.mul(A.of(weight), step), A.of(width)))),
      flow: separableFlow(weights.map((weight) => penaltyFlow(weight, width))),
      constants: { rho: safelyAbove(Math.max(...weights) / width), G: lengthOf(weights) },
    };
  },
});

/** argmin_y s p(y) + (y - x)^2 / 2 for s < width: 0, a stretched soft threshold, or x itself. */
function firmThreshold(A: Field, x: Scalar, s: Scalar, width: Scalar): Scalar {
  const size = A.abs(x);
  if (A.compare(size, s) <= 0) return A.of(0);
  if (A.compare(size, width) >= 0) return x;
  const shrunk = A.div(A.sub(size, s), A.sub(A.of(1), A.div(s, width)));
  return A.compare(x, A.of(0)) < 0 ? A.neg(shrunk) : shrunk;
}
