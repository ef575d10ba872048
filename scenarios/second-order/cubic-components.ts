/** A finite sum of strongly convex components with Lipschitz Hessians, for stochastic Newton methods. */

import { scenario } from 'boundlab/define';
import {
  integer,
  linear,
  list,
  meanObjective,
  positive,
  real,
  record,
  safelyAbove,
  sumObjective,
  table,
} from 'boundlab/functions';
import { cubicSum } from '../shared/functions/cubicSum.ts';
import { meanSquare } from '../shared/functions/finiteSum.ts';

/**
 * `f_i(x) = sum_j (curvatures_ij/2*x_j^2 + M_i/6*|x_j|^3) + <t_i,
 * x>`. The t_i are the cyclic differences of the integer `linearTerms`, so the minimizer 0 of the mean need not
 * minimize any component.
 * @experimental
 */
export const cubicComponents = scenario({
  title: 'Quadratics plus cubics, with different minimizers',
  formula: 'f_i(x) = sum_j (curvatures_ij*x_j^2/2 + M_i*|x_j|^3/6) + <linearTerms_i - linearTerms_{i+1}, x>',
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'strongly-convex(mu)',
    'hessian-lipschitz(M)@each',
    'hessian-lipschitz(M)',
    'twice-differentiable',
    'minimizer',
    'variance-at-minimizer(sigma2)',
  ],
  onlyFor: [
    ['finite-sum', 'hessian-lipschitz@each'],
    ['hessian-lipschitz', 'hessian-lipschitz@each'],
  ],
  instance: record(
    {
      curvatures: table('n', 'd', positive(0.1, 10)),
      M: list('n', positive(0.1, 10)),
      linearTerms: table('n', 'd', integer(-3, 3)),
      start: list('d', real(-2, 2)),
    },
    { n: [1, 4], d: [1, 3] },
  ),

  build({ curvatures, M, linearTerms, start }) {
    const n = M.length;
    const tilts = linearTerms.map((row, i) => row.map((entry, j) => entry - linearTerms[(i + 1) % n][j]));
    const pieces = M.map((cubic, i) => cubicSum(curvatures[i], cubic));
    const mu = Math.min(...curvatures.flat());
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: meanObjective(pieces),
      components: pieces.map((piece, i) => sumObjective([piece, linear(tilts[i])])),
      newton(A, x, g, out) {
        for (let j = 0; j < start.length; j++) {
          const terms = M.map((cubic, i) => A.add(A.of(curvatures[i][j]), A.mul(A.of(cubic), A.abs(x[j]))));
          out[j] = A.div(
            A.mul(A.of(n), g[j]),
            terms.reduce((total, term) => A.add(total, term)),
          );
        }
      },
      constants: { n, mu, M: Math.max(...M), sigma2: safelyAbove(meanSquare(tilts)) },
    };
  },
});
