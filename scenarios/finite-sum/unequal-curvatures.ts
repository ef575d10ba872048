import { scenario } from 'boundlab/define';
import { generatedAs, integer, list, positive, real, record, roundedUp, table } from 'boundlab/functions';
import { CYCLIC_TILTS } from '../shared/formulas.ts';
import { tiltedSum } from '../shared/functions/tiltedSum.ts';

/**
 * A finite sum of tilted diagonal quadratics whose smoothness constants are known integer multiples of h, for
 * importance sampling. Each curvature is a fraction of its component's constant.
 * @experimental
 */
export const unequalCurvatures = scenario({
  title: 'Quadratics of known, unequal curvatures',
  formula: `f_i(x) = h*multiples_i*sum_j fractions_ij*u_j^2/2 + <t_i, u>, ${CYCLIC_TILTS}`,
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mui)@each',
    'smooth(Li)@each',
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'variance-at-minimizer(sigma2)',
    'component-minima(S)',
    'known-curvatures(Lknown)',
    'curvature-sampled-variance(weightedVariance)',
  ],
  instance: record(
    {
      h: positive(0.1, 10),
      multiples: list('n', generatedAs(integer(1, 4), integer(1, 100))),
      fractions: table('n', 'd', real(0.05, 1)),
      linearTerms: table('n', 'd', integer(-3, 3)),
      minimizer: list('d', real(-2, 2)),
      start: list('d', real(-4, 4)),
    },
    { n: [2, 4], d: [1, 3] },
  ),

  build({ h, multiples, fractions, ...rest }) {
    const curvatures = fractions.map((row, i) => row.map((fraction) => h * multiples[i] * fraction));
    const problem = tiltedSum({ curvatures, ...rest });
    const mean = multiples.reduce((sum, count) => sum + count, 0) / multiples.length;
    const atMinimizer = rest.linearTerms.map((linearTerm, i) =>
      linearTerm.reduce((sum, t, j) => sum + (t - rest.linearTerms[(i + 1) % multiples.length][j]) ** 2, 0),
    );
    const weighted = atMinimizer.reduce((sum, square, i) => sum + (mean / multiples[i]) * square, 0) / multiples.length;
    return {
      ...problem,
      samplingWeight: (_A, i) => multiples[i],
      constants: { ...problem.constants, Lknown: roundedUp(h * mean), weightedVariance: roundedUp(weighted) },
    };
  },
});
