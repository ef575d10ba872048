/** A finite sum with a layer-wise norm, on which layer-wise methods are tested with mini-batch noise. */

import { scenario } from 'boundlab/define';
import { diagonalQuadratic, integer, list, positive, real, record, roundedUp } from 'boundlab/functions';
import { meanSquare, planted } from '../shared/functions/finiteSum.ts';
import { steepestIn } from '../shared/functions/unitBalls.ts';

/**
 * f_±(x) = 1/2 sum_j spectrum_j x_j^2 ± <shift, x>, where each coordinate is a layer. The norm of a step is its largest
 * entry, so the smoothness constant in that norm is the sum of the spectrum.
 * @experimental
 */
export const layeredQuadratics = scenario({
  title: 'Two quadratics with different minimizers, on layers of one weight',
  formula: 'f_1(x), f_2(x) = sum_j spectrum_j*x_j^2/2 ± <shift, x>',
  satisfies: ['finite-sum(n)', 'minimizer', 'dissimilarity(zeta2)', 'norm-smooth(C)', 'dual-ratio(rho)'],
  instance: record(
    { spectrum: list('d', positive(0.05, 5)), shift: list('d', integer(-3, 3)), start: list('d', real(-5, 5)) },
    { d: [1, 3] },
  ),

  build({ spectrum, shift, start }) {
    const linearTerms = [shift, shift.map((entry) => -entry)];
    const problem = planted(
      linearTerms.map(() => diagonalQuadratic(spectrum)),
      { minimizer: start.map(() => 0), start, linearTerms },
      {
        n: 2,
        zeta2: roundedUp(meanSquare(linearTerms)),
        C: roundedUp(spectrum.reduce((sum, h) => sum + h, 0)),
        rho: roundedUp(Math.sqrt(start.length)),
      },
    );
    return { ...problem, matrices: start.map(() => [1, 1] as const), steepest: steepestIn('entries', 1) };
  },
});
