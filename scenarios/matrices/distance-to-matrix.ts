import { scenario } from 'boundlab/define';
import { choice, diagonalQuadratic, real, record, safelyAbove, table } from 'boundlab/functions';
import { largestDual, largestSquare, NORMS, steepestIn } from '../shared/functions/unitBalls.ts';

/**
 * `f(X) = |X - target|_F^2/2` on m by n matrices, started at 0. Its smoothness constant in the chosen `norm` is
 * `min(m, n)` for the spectral norm, and `m*n` for the largest entry.
 * @experimental
 */
export const distanceToMatrix = scenario({
  title: 'Squared distance to a matrix',
  formula: 'f(X) = |X - target|_F^2/2',
  satisfies: [
    'smooth(L)',
    'strongly-convex(mu)',
    'quadratic',
    'minimizer',
    'curvature(C)',
    'dual-ratio(rho)',
    'sublevel-radius(R)',
  ],
  instance: record({ norm: choice(...NORMS), target: table('m', 'n', real(-4, 4)) }, { m: [1, 4], n: [1, 4] }),

  build({ norm, target }) {
    const center = target.flat();
    const m = target.length;
    const n = target[0].length;
    return {
      dim: m * n,
      start: center.map(() => 0),
      minimizer: center,
      minimum: 0,
      objective: diagonalQuadratic(
        center.map(() => 1),
        center,
      ),
      matrices: [[m, n]],
      steepest: steepestIn(norm, m),
      constants: {
        L: 1,
        mu: 1,
        C: largestSquare(norm, m, n),
        rho: largestDual(norm, m, n),
        R: safelyAbove(Math.hypot(...center)),
      },
    };
  },
});
