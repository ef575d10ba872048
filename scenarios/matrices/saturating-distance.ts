import { saturating } from '../../src/problems/functions/links.js';
import { separable } from '../../src/problems/functions/ridges.js';
import { shifted } from '../../src/problems/functions/shifted.js';
import { largestDual, NORMS, steepestIn } from '../../src/problems/functions/unitBalls.js';
import { choice, real, record, table } from '../../src/problems/generators.js';
import { scenario } from '../../src/problems/scenario.js';

/**
 * f(X) = sum_ij r_ij^2/(1 + r_ij^2) with R = X - A on m x n matrices, held row by row, from X = 0: a robust fit, not convex, its
 * gradient dying out far from A. No curvature exceeds 2, so that the gradient is Lipschitz from the norm in which steps are
 * measured to its dual with twice the square of the largest dual norm.
 */
export const saturatingDistance = scenario({
  title: 'Distance to a matrix, saturating',
  satisfies: 'minimizer norm-smooth dual-ratio',
  instance: record({ norm: choice(...NORMS), target: table('m', 'n', real(-4, 4)) }, { m: [1, 4], n: [1, 4] }),

  build({ norm, target }) {
    const center = target.flat();
    const [m, n] = [target.length, target[0].length];
    const weights = center.map(() => 1);
    const ratio = largestDual(norm, m, n);
    return {
      dim: m * n,
      start: center.map(() => 0),
      minimizer: center,
      minimum: 0,
      objective: shifted(separable(saturating, weights), center),
      matrices: [[m, n]],
      steepest: steepestIn(norm, m),
      facts: { minimizer: [], 'norm-smooth': [2 * ratio ** 2], 'dual-ratio': [ratio] },
    };
  },
});
