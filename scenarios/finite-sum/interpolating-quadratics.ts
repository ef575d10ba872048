/** Sums of diagonal quadratics that have a common minimizer. */

import { scenario } from 'boundlab/define';
import {
  diagonalQuadratic,
  filter,
  list,
  real,
  record,
  roundedDown,
  roundedUp,
  type ScenarioProblem,
  table,
} from 'boundlab/functions';
import { planted } from '../shared/functions/finiteSum.ts';

interface Shared {
  curvatures: number[][];
  minimizer: number[];
  start: number[];
}

const instance = record(
  { curvatures: table('n', 'd', real(0, 4)), minimizer: list('d', real(-2, 2)), start: list('d', real(-4, 4)) },
  { n: [1, 5], d: [1, 3] },
);

function build({ curvatures, minimizer, start }: Shared): ScenarioProblem {
  const problem = planted(
    curvatures.map((spectrum) => diagonalQuadratic(spectrum)),
    { minimizer, start },
    {
      n: curvatures.length,
      Li: Math.max(...curvatures.flat()),
      S: 0,
      muMean: roundedDown(curvatures.reduce((sum, spectrum) => sum + Math.min(...spectrum), 0) / curvatures.length),
    },
  );
  return { ...problem, componentMinimum: (A) => A.of(0) };
}

/** `f_i(x) = sum_j curvatures_ij/2*(x_j - minimizer_j)^2`, where curvatures may be 0. @experimental */
export const interpolatingQuadratics = scenario({
  title: 'Quadratics with a common minimizer',
  formula: 'f_i(x) = sum_j curvatures_ij*(x_j - minimizer_j)^2/2',
  satisfies: [
    'finite-sum(n)',
    'interpolation',
    'quadratic@each',
    'convex@each',
    'smooth(Li)@each',
    'convex',
    'minimizer',
    'component-minima(S)',
    'mean-strongly-convex(muMean)',
    'nonnegative@each',
  ],
  instance: filter(instance, 'some curvature above 0', ({ curvatures }) => Math.max(...curvatures.flat()) > 1e-3),
  build,
});

const meanCurvatures = ({ curvatures }: Shared): number[] =>
  curvatures[0].map((_, j) => curvatures.reduce((sum, spectrum) => sum + spectrum[j] / curvatures.length, 0));

/**
 * {@link interpolatingQuadratics} in which every coordinate has a positive curvature in some component, so that the
 * mean is strongly convex.
 * @experimental
 */
export const coveringQuadratics = scenario({
  title: 'Quadratics with a common minimizer that cover all directions',
  formula: 'f_i(x) = sum_j curvatures_ij*(x_j - minimizer_j)^2/2',
  satisfies: [
    'finite-sum(n)',
    'interpolation',
    'quadratic@each',
    'convex@each',
    'smooth(Li)@each',
    'convex',
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'component-minima(S)',
    'mean-strongly-convex(muMean)',
    'nonnegative@each',
  ],
  instance: filter(
    instance,
    'some curvature above 0 in every direction',
    (shared) => Math.min(...meanCurvatures(shared)) > 1e-2,
  ),

  build(shared) {
    const problem = build(shared);
    const mean = meanCurvatures(shared);
    return {
      ...problem,
      constants: { ...problem.constants, mu: roundedDown(Math.min(...mean)), L: roundedUp(Math.max(...mean)) },
    };
  },
});
