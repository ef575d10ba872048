/** The assumption that the objective has a known minimizer. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { assumption } from '../../problems/assumption.ts';
import { sampledPoints } from './pairs.ts';

export const minimizer = assumption({
  axis: 'objective',
  definition:
    'Existence of a minimizer: x* is known, and f* = f(x*) = min f. In a constrained or composite problem, x* solves ' +
    'that problem.',
  latex: 'f^\\star = f(x^\\star) = \\min f',
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.minimizer || problem.minimum === undefined) return 'the problem gives no minimizer or no minimum';
    if (!problem.objective) return undefined;
    const h = (x: Float64Array): number => Number(problem.proximal?.value(FLOAT, x as never) ?? 0);
    const f = problem.objective.float64(plainKernels);
    const at = plainKernels.copyIn(problem.minimizer);
    const value = f.value(at) + h(at);
    const slack = 1e-9 * Math.max(1, Math.abs(problem.minimum));
    if (Math.abs(value - problem.minimum) > slack) return `f(x*) = ${value}, but f* is given as ${problem.minimum}`;
    const lower = sampledPoints(problem, problem.objective, stream, 40).find(
      ({ x, f: fx }) => fx + h(x) < problem.minimum! - slack,
    );
    return lower ? `f is ${lower.f} at ${JSON.stringify([...lower.x])}, below f* = ${problem.minimum}` : undefined;
  },
});
