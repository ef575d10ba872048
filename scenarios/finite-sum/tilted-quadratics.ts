/** Strongly convex finite sums whose components have different minimizers. */

import { scenario } from 'boundlab/define';
import { integer, list, positive, real, record, table } from 'boundlab/functions';
import { CYCLIC_TILTS } from '../shared/formulas.ts';
import { tiltedSum } from '../shared/functions/tiltedSum.ts';

const SHARED = [
  'finite-sum(n)',
  'strongly-convex(mui)@each',
  'smooth(Li)@each',
  'strongly-convex(mu)',
  'smooth(L)',
  'minimizer',
  'variance-at-minimizer(sigma2)',
  'component-minima(S)',
] as const;
const SIZES = { n: [2, 5], d: [1, 3] } as const;
const fields = {
  curvatures: table('n', 'd', positive(0.1, 10)),
  linearTerms: table('n', 'd', integer(-3, 3)),
  minimizer: list('d', real(-2, 2)),
  start: list('d', real(-4, 4)),
};

/**
 * `f_i(x) = sum_j curvatures_ij/2*u_j^2 + <t_i, u>` with `u = x - minimizer`. The t_i are the cyclic differences of the
 * integer `linearTerms`, so the minimizer of the mean need not minimize any component.
 * @experimental
 */
export const tiltedQuadratics = scenario({
  title: 'Strongly convex quadratics with different minimizers',
  formula: `f_i(x) = sum_j curvatures_ij*u_j^2/2 + <t_i, u>, ${CYCLIC_TILTS}`,
  satisfies: SHARED,
  instance: record(fields, SIZES),
  build: tiltedSum,
});

/**
 * {@link tiltedQuadratics} with one arbitrary `stored` point for each component, for methods that start with a table of
 * gradients.
 * @experimental
 */
export const rememberedQuadratics = scenario({
  title: 'Strongly convex quadratics with different minimizers, and an initial gradient table',
  formula: `f_i(x) = sum_j curvatures_ij*u_j^2/2 + <t_i, u>, ${CYCLIC_TILTS}`,
  satisfies: [...SHARED, 'stored-points'],
  instance: record({ ...fields, stored: table('n', 'd', real(-4, 4)) }, SIZES),

  build: ({ stored, ...sum }) => ({ ...tiltedSum(sum), stored }),
});
