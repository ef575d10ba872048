/** Assumptions that only concern the sublevel set of the initial point. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import { difference, dot, sampledPoints } from './pairs.ts';

/** The number of points at which a segment is tested for lying in the sublevel set. */
const SEGMENT_POINTS = 8;

const norm = (v: Parameters<typeof dot>[0]): number => Math.sqrt(dot(v, v));

export const sublevelSmooth = assumption({
  axis: 'objective',
  isAboutStart: true,
  definition:
    'Smoothness on the initial sublevel set: |grad f(x) - grad f(y)| <= L |x - y| on every segment in {f <= ' +
    'f(x_0)}. A gradient step with step size below 2/L cannot leave this set.',
  latex: '\\|\\nabla f(x) - \\nabla f(y)\\| \\le L\\,\\|x - y\\| \\text{ for } [x, y] \\subseteq \\{f \\le f(x_0)\\}',
  constants: [{ symbol: 'L', dimension: 'F/X^2', is: 'upper' }],
  implies: [implication(['smooth'], 'sublevel-smooth', ([L]) => [L])],
  // Validates the constant of a scenario on random short segments, and describes the first violation.
  audit(setup, [L], stream) {
    const problem = setup.problem;
    if (!problem?.objective) return 'the problem has no objective';
    const { value, gradient } = problem.objective.float64(plainKernels);
    const initialValue = value(plainKernels.copyIn(problem.start));
    const sublevelPoints = sampledPoints(problem, problem.objective, stream, 60).filter(({ f }) => f <= initialValue);
    for (const { x, g } of sublevelPoints) {
      const direction = x.map(() => stream.normal());
      const size = norm(x) + 1;
      // The length of the segment is log-uniform over six orders of magnitude.
      const stepLength = (size * pow(10, -6 * stream.uniform())) / norm(direction);
      const y = Float64Array.from(x, (xi, i) => xi + stepLength * direction[i]);
      const pointOnSegment = (t: number): Float64Array => Float64Array.from(x, (xi, i) => xi + t * (y[i] - xi));
      const segmentValues = Array.from({ length: SEGMENT_POINTS }, (_, i) =>
        value(pointOnSegment((i + 1) / SEGMENT_POINTS)),
      );
      if (segmentValues.some((f) => f > initialValue)) continue;
      const gradientAtY = new Float64Array(x.length);
      gradient(y, gradientAtY);
      const length = norm(difference(y, x));
      const gradientChange = norm(difference(gradientAtY, g));
      const roundingError = 1e-12 * (norm(g) + L * size);
      if (gradientChange > L * length * (1 + 1e-9) + roundingError)
        return `gradients differ by ${gradientChange / length} per unit length`;
    }
    return undefined;
  },
});

export const sublevelRadius = assumption({
  axis: 'objective',
  definition: 'Bounded initial sublevel set, with radius R around x*.',
  holds: '|x - x*| <= R when f(x) <= f(x0)',
  constants: { R: 'upper' },
});
