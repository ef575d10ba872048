import { scenario } from 'boundlab/define';
import { positive, real, record } from 'boundlab/functions';
import { tiltedSum } from '../shared/functions/tiltedSum.ts';

/**
 * Two quadratics of one variable with the curvatures `steep` and `flat` and opposite linear terms. It starts near the
 * minimizer 0 of their mean, so the error comes from local steps or sampling rather than from the initial distance.
 * @experimental
 */
export const settledWorkers = scenario({
  title: 'Two parabolas pulled apart, started next to the optimum',
  formula: 'f_1(x) = steep*x^2/2 + 3*x, f_2(x) = flat*x^2/2 - 3*x',
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mui)@each',
    'smooth(Li)@each',
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'variance-at-minimizer(sigma2)',
    'component-minima(S)',
  ],
  instance: record({ steep: positive(1, 10), flat: positive(0.01, 0.5), start: real(-0.01, 0.01) }),
  build: ({ steep, flat, start }) =>
    tiltedSum({ curvatures: [[steep], [flat]], linearTerms: [[3], [0]], minimizer: [0], start: [start] }),
});
