/** Assumptions that only concern the sublevel set of the initial point. */

import { plainKernels } from '../../../numerics/kernels.js';
import { pow } from '../../../numerics/pow.js';
import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';
import { difference, dot, sampledPoints } from './pairs.js';

/** The number of points at which a segment is tested for lying in the sublevel set. */
const CUTS = 8;

export const sublevelSmooth = assumption({
  axis: 'objective',
  definition:
    'Smoothness on the initial sublevel set: |grad f(x) - grad f(y)| <= L |x - y| on every segment in {f <= ' +
    'f(x_0)}. A gradient step with step size below 2/L cannot leave this set.',
  latex: '\\|\\nabla f(x) - \\nabla f(y)\\| \\le L\\,\\|x - y\\| \\text{ for } [x, y] \\subseteq \\{f \\le f(x_0)\\}',
  constants: [{ symbol: 'L', dimension: 'F/X^2', is: 'upper' }],
  implies: [implication(['smooth'], 'sublevel-smooth', ([L]) => [L])],
  audit(setup, [L], stream) {
    const problem = setup.objective;
    if (!problem?.objective) return 'the problem has no objective';
    const { value, gradient } = problem.objective.float64(plainKernels);
    const level = value(plainKernels.copyIn(problem.start));
    const inside = sampledPoints(problem, problem.objective, stream, 60).filter(({ f }) => f <= level);
    for (const { x, g } of inside) {
      const direction = x.map(() => stream.normal());
      const size = Math.sqrt(dot(x, x)) + 1;
      const stepLength = (size * pow(10, -6 * stream.uniform())) / Math.sqrt(dot(direction, direction));
      const y = Float64Array.from(x, (xi, i) => xi + stepLength * direction[i]);
      const on = (t: number): Float64Array => Float64Array.from(x, (xi, i) => xi + t * (y[i] - xi));
      if (Array.from({ length: CUTS }, (_, c) => value(on((c + 1) / CUTS))).some((f) => f > level)) continue;
      const end = new Float64Array(x.length);
      gradient(y, end);
      const step = difference(y, x);
      const gradientChange = difference(end, g);
      const length = Math.sqrt(dot(step, step));
      const change = Math.sqrt(dot(gradientChange, gradientChange));
      const noise = 1e-12 * (Math.sqrt(dot(g, g)) + L * size);
      if (change > L * length * (1 + 1e-9) + noise) return `gradients differ by ${change / length} per unit length`;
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
