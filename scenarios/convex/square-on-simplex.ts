import { scenario } from 'boundlab/define';
import { count, diagonalQuadratic, positive, record, simplexSet } from 'boundlab/functions';
import { simplexCorner } from 'boundlab/internal';

/**
 * `f(x) = L/2*|x|^2` on the simplex in R^n, started at the first vertex. The minimum is `L/(2*n)`, and the diameter is
 * `sqrt(2)`. A method that adds one vertex in each iteration has a gap of at least `L/2*(1/(k + 1) - 1/n)`.
 *
 * @experimental
 * @see Jaggi (2013), "Revisiting Frank-Wolfe: projection-free sparse convex optimization".
 */
export const squareOnSimplex = scenario({
  title: 'Square on the simplex',
  formula: 'f(x) = L/2*|x|^2 on the simplex',
  satisfies: ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)', 'linearly-minimizable'],
  instance: record({ L: positive(0.1, 10), n: count(2, 60) }),

  build({ L, n }) {
    const all = new Array<number>(n).fill(0);
    return {
      dim: n,
      start: all.map((_, i) => (i === 0 ? 1 : 0)),
      minimizer: all.map(() => 1 / n),
      minimum: L / (2 * n),
      objective: diagonalQuadratic(all.map(() => L)),
      proximal: simplexSet,
      linearMinimizer: simplexCorner,
      constants: { L, diam: Math.SQRT2 * (1 + 2 * Number.EPSILON) },
    };
  },
});
