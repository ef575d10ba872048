/** Heterogeneous workers whose mean loss is not convex, but satisfies the PL inequality. */

import { scenario } from 'boundlab/define';
import {
  linear,
  list,
  positive,
  real,
  record,
  safelyAbove,
  safelyBelow,
  separable,
  sumObjective,
} from 'boundlab/functions';
import { BALANCED_TILTS } from '../shared/formulas.ts';
import { WAVY_MU, wavySquare } from '../shared/functions/links.ts';
import { balanced } from '../shared/functions/workerMatrices.ts';

/**
 * Each worker has the PL function `weight*(x^2 + 3*sin(x)^2)` plus a linear term. The linear terms sum to exactly 0.
 * @experimental
 */
export const tiltedWavySquares = scenario({
  title: 'A non-convex PL function with a different linear term for each worker',
  formula: `f_i(x) = weight*(x^2 + 3*sin(x)^2) + t_i*x; ${BALANCED_TILTS}`,
  satisfies: ['finite-sum(n)', 'pl(mu)', 'minimizer', 'smooth(L)@each', 'dissimilarity(zeta2)'],
  onlyFor: [['dissimilarity']],
  instance: record(
    { weight: positive(0.1, 10), start: real(-10, 10), linearTerms: list('n', real(-5, 5)) },
    { n: [1, 9] },
  ),

  build({ weight, start, linearTerms }) {
    const common = separable(wavySquare, [weight]);
    const slopes = balanced(linearTerms.map((slope) => [slope]));
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: common,
      components: slopes.map((slope) => sumObjective([common, linear(slope)])),
      constants: {
        n: slopes.length,
        mu: safelyBelow(WAVY_MU * weight),
        L: 8 * weight,
        zeta2: safelyAbove(slopes.reduce((total, [t]) => total + t * t, 0) / slopes.length),
      },
    };
  },
});
