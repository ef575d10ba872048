/** The strongly convex problem of the survey. It is not quadratic, since many methods are better on quadratics. */

import { scenario } from 'boundlab/define';
import { generatedAs, piecewiseQuadratic, positive, record, safelyBelow, separable } from 'boundlab/functions';
import { COMPONENTS, EXTRA_WEIGHT, TILTED, WEIGHTED, withTilts, withWeights } from '../large/shared/components.ts';
import { alternatingPoint, dimension, weightsOf } from '../large/shared/sizes.ts';

const FORMULA = 'f(x) = sum_j c_j*phi(x_j), c_j log-spaced in [2/kappa, 1], phi(u) = u^2/4 for u > 0, else u^2/2';
const FIELDS = { d: dimension, kappa: generatedAs(positive(2, 100), positive(2, 1e16), 10) };

const phi = piecewiseQuadratic({ knots: [], curvatures: [1 / 2] }, { knots: [], curvatures: [1] });

/**
 * A sum of d parabolas that are half as steep on the right, with L = 1, mu = 1/kappa and the initial distance 1.
 * For an even d, the initial point has both extreme curvatures.
 * @experimental
 */
export const halfParabolas = scenario({
  title: 'Parabolas with unequal halves',
  formula: FORMULA,
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  experimentOnly: true,
  instance: record(FIELDS),

  build({ d, kappa }) {
    const weights = weightsOf(d, kappa / 2);
    return {
      dim: d,
      start: alternatingPoint(d),
      minimizer: weights.map(() => 0),
      minimum: 0,
      objective: separable(phi, weights),
      constants: { mu: safelyBelow(weights[d - 1] / 2), L: 1 },
    };
  },
});

/** {@link halfParabolas} as the mean of n components that differ by linear terms. @experimental */
export const tiltedHalfParabolas = scenario({
  title: 'Parabolas with unequal halves, with tilted components',
  formula: `${TILTED}; ${FORMULA}`,
  satisfies: [
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(Li)@each',
    'variance-at-minimizer(sigma2)',
    'dissimilarity(zeta2)',
  ],
  experimentOnly: true,
  instance: record({ ...FIELDS, ...COMPONENTS }),
  build: (instance) => withTilts(halfParabolas.build(instance), instance),
});

/**
 * {@link halfParabolas} as the mean of n components that differ in their curvatures and by linear terms. @experimental
 */
export const weightedHalfParabolas = scenario({
  title: 'Parabolas with unequal halves, with weighted components',
  formula: `${WEIGHTED}; ${FORMULA}`,
  satisfies: [
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'finite-sum(n)',
    'strongly-convex(mui)@each',
    'smooth(Li)@each',
    'variance-at-minimizer(sigma2)',
  ],
  experimentOnly: true,
  instance: record({ ...FIELDS, ...COMPONENTS }),
  build(instance) {
    const mean = halfParabolas.build(instance);
    const constants = { ...mean.constants, mui: (1 - EXTRA_WEIGHT) * mean.constants.mu };
    return withWeights({ ...mean, constants }, instance);
  },
});
