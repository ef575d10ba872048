import { scenario } from 'boundlab/define';
import {
  choice,
  cosine,
  linear,
  list,
  meanObjective,
  positive,
  real,
  record,
  safelyAbove,
  separable,
  square,
  sumObjective,
} from 'boundlab/functions';
import { BALANCED_TILTS } from '../shared/formulas.ts';
import { largestSquare, meanSquare } from '../shared/functions/finiteSum.ts';
import { balanced } from '../shared/functions/workerMatrices.ts';

/**
 * All workers have the same quadratic or wavy function, each plus a linear term from `linearTerms`. The linear terms
 * sum to exactly 0, and the gradient dissimilarity is the same everywhere.
 * @experimental
 */
export const tiltedCopies = scenario({
  title: 'One function with a different linear term for each worker',
  formula: `f_i(x) = curvature*sum_j phi(x_j) + <t_i, x>, phi(u) = u^2/2 (quadratic) or 1 - cos(u) (waves); ${BALANCED_TILTS}`,
  satisfies: ['finite-sum(n)', 'minimizer', 'smooth(L)@each', 'dissimilarity(zeta2)'],
  instance: record(
    {
      shape: choice('quadratic', 'waves'),
      curvature: positive(0.1, 5),
      start: list('d', real(-5, 5)),
      linearTerms: list('n', list('d', real(-5, 5))),
    },
    { n: [1, 9], d: [1, 3] },
  ),

  build({ shape, curvature, start, linearTerms }) {
    const common = separable(
      { quadratic: square, waves: cosine }[shape],
      start.map(() => curvature),
    );
    const slopes = balanced(linearTerms);
    const components = slopes.map((slope) => sumObjective([common, linear(slope)]));
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: meanObjective(components),
      components,
      constants: { n: slopes.length, L: safelyAbove(curvature), zeta2: safelyAbove(meanSquare(slopes)) },
      extraConstants: { largestDissimilarity: safelyAbove(largestSquare(slopes)) },
    };
  },
});
