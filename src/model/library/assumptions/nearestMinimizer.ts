/** The assumption that x* is the minimizer nearest to the initial point, for problems with several minimizers. */

import { hypotOf } from '../../../common/arrays.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import type { Stream } from '../../../numerics/random.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import type { Problem } from '../../problems/problem.ts';
import { difference, dot } from './pairs.ts';

/** The number of searches for another minimizer. */
const TRIES = 8;
/** The number of gradient steps in each search. */
const STEPS = 2000;

/** Runs gradient descent from a random point near x*. It ends at another minimizer if the minimizer is not unique. */
function otherMinimizer({ objective, minimizer, dim, facts }: Problem, stream: Stream): Float64Array {
  const { gradient } = objective!.float64(plainKernels);
  const x = Float64Array.from(minimizer!, (xi) => xi + stream.normal());
  const g = new Float64Array(dim);
  const L = facts.smooth?.[0] ?? facts['smooth@each']?.[0] ?? Number.POSITIVE_INFINITY;
  for (let k = 0; k < STEPS; k++) {
    gradient(x, g);
    plainKernels.addScaled(x, -1 / L, g);
  }
  return x;
}

export const nearestMinimizer = assumption({
  axis: 'objective',
  isAboutStart: true,
  definition: 'Nearest minimizer: among all minimizers, x* is the closest to x_0.',
  latex: 'x^\\star = \\operatorname{argmin}\\{\\|x - x_0\\| : f(x) = f^\\star\\}',
  implies: [implication(['strongly-convex', 'minimizer'], 'nearest-minimizer', () => [])],
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.minimizer || problem.minimum === undefined) return 'the problem gives no minimizer';
    if (!problem.objective || problem.proximal) return undefined;
    const { value } = problem.objective.float64(plainKernels);
    const xStar = plainKernels.copyIn(problem.minimizer);
    const start = plainKernels.copyIn(problem.start);
    const initialError = difference(start, xStar);
    for (let attempt = 0; attempt < TRIES; attempt++) {
      const direction = difference(otherMinimizer(problem, stream), xStar);
      const length = hypotOf(direction);
      const component = dot(initialError, direction) / length;
      if (!(Math.abs(component) > 1e-6 * Math.sqrt(dot(initialError, initialError)))) continue;
      const nearer = xStar.map((xi, i) => xi + (component / length) * direction[i]);
      if (value(nearer) <= problem.minimum + 1e-12 * component ** 2)
        return `${JSON.stringify([...nearer])} is a minimizer and nearer to the start`;
    }
    return undefined;
  },
});
