/** The assumption that a problem can solve its gradient flow exactly. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { assumption } from '../../problems/assumption.ts';
import { difference, dot, sampledPoints, scalars } from './pairs.ts';

/** The allowed error of the trapezoid rule over a short time, relative to the change of the gradient. */
const TOLERANCE = 0.05;

const lengthOf = (v: Float64Array): number => Math.sqrt(dot(v, v));

export const flowing = assumption({
  axis: 'objective',
  definition: 'Exact gradient flow: the solution of dx/dt = -grad f(x) is known in closed form.',
  latex: '\\dot x = -\\nabla f(x) \\text{ is solved}',
  /** Tests the semigroup property, and that a short flow follows the mean of the gradients at its ends. */
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.flow) return 'the problem gives no flow';
    const { gradient } = problem.objective.float64(plainKernels);
    const run = (x: Float64Array, t: number): Float64Array => {
      const end = new Float64Array(x);
      problem.flow!(FLOAT, scalars(end), FLOAT.of(t), scalars(end));
      return end;
    };
    /** Returns by how much a short flow misses the mean of the gradients, or 0 if that can be explained. */
    const errorOfSlope = (x: Float64Array, g: Float64Array, time: number): number => {
      const endPoint = run(x, time);
      const endGradient = new Float64Array(x.length);
      gradient(endPoint, endGradient);
      const residual = endPoint.map((y, i) => (x[i] - y) / time - (g[i] + endGradient[i]) / 2);
      const error = lengthOf(residual);
      const change = lengthOf(difference(endGradient, g));
      // The difference quotient magnifies the rounding of x.
      const rounding = 1e-9 * (1 + lengthOf(g)) + (2 * Number.EPSILON * lengthOf(x)) / time;
      // A large change of the gradient indicates a nonsmooth point, where this test does not apply.
      return error > TOLERANCE * change + rounding && change < 0.1 * lengthOf(g) ? error : 0;
    };
    for (const { x, g } of sampledPoints(problem, problem.objective, stream, 20)) {
      const t = pow(10, 2 * stream.uniform() - 1);
      const once = run(x, t);
      const twice = run(run(x, 0.3 * t), 0.7 * t);
      const discrepancy = difference(once, twice);
      if (lengthOf(discrepancy) > 1e-9 * (1 + lengthOf(x))) return `two flows in a row end elsewhere than one`;
      // A jump of the curvature within the first time disturbs the mean, and rarely lies within the second one too.
      const errors = [1e-4, 1e-6].map((time) => errorOfSlope(x, g, time));
      if (errors.every((error) => error > 0))
        return `the flow leaves ${JSON.stringify([...x])} by ${errors[0]} off the gradient`;
    }
    return undefined;
  },
});
