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
import { absoluteQuadratic as link } from '../shared/functions/links.ts';

/**
 * `f(x) = sum_i weights_i*|x_i^2 - root^2|` on the box with the half-width `side = boxRatio*root`, started at
 * `side*relativeStart`. It is weakly convex with twice the largest weight, and `G = 2*side*|weights|`.
 * @experimental
 */
export const absoluteQuadratic = scenario({
  title: 'Absolute value of a quadratic, on a box',
  formula: 'f(x) = sum_i weights_i*|x_i^2 - root^2| for |x_i| <= boxRatio*root',
  satisfies: ['weakly-convex(rho)', 'lipschitz(G)@set', 'constrained', 'proximable'],
  instance: record(
    {
      weights: list('d', positive(0.1, 5)),
      root: positive(0.1, 3),
      boxRatio: real(1, 4),
      relativeStart: list('d', real(-1, 1)),
    },
    { d: [1, 4] },
  ),

  build({ weights, root, boxRatio, relativeStart }) {
    const side = boxRatio * root;
    const ends = weights.map(() => side);
    return {
      dim: weights.length,
      start: relativeStart.map((c) => side * c),
      minimizer: weights.map(() => root),
      minimum: 0,
      objective: separable(link(root), weights),
      proximal: boxSet(
        ends.map((end) => -end),
        ends,
      ),
      proximalPoint: (A, x, step, out) =>
        weights.forEach((weight, i) => {
          out[i] = proximal(A, x[i], A.mul(A.of(2 * weight), step), A.of(root), A.of(side));
        }),
      constants: { rho: 2 * Math.max(...weights), G: safelyAbove(2 * side * lengthOf(weights)) },
    };
  },
});

/**
 * Minimizes |y^2 - root^2| + (y - x)^2 / s over |y| <= side, for s < 1. Without the constraint, the minimizer is the
 * stationary point with |y| > root, the one with |y| < root, or the kink between them. The objective is convex, so
 * clipping that point to the interval gives the result.
 */
function proximal(A: Field, x: Scalar, s: Scalar, root: Scalar, side: Scalar): Scalar {
  const outside = A.div(x, A.add(A.of(1), s));
  const inside = A.div(x, A.sub(A.of(1), s));
  const signed = (size: Scalar): Scalar => (A.compare(x, A.of(0)) < 0 ? A.neg(size) : size);
  const free =
    A.compare(A.abs(outside), root) > 0 ? outside : A.compare(A.abs(inside), root) < 0 ? inside : signed(root);
  return A.compare(A.abs(free), side) > 0 ? signed(side) : free;
}
