/** The assumption of self-concordance, for Newton's method. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { assumption } from '../../problems/assumption.ts';
import { difference, dot, sampledPoints, scalars } from './pairs.ts';

export const selfConcordant = assumption({
  axis: 'objective',
  definition: "Self-concordance of f/s: along every line, |f'''| <= 2/sqrt(s) (f'')^(3/2).",
  statement:
    'Let $f$ be convex with $|\\nabla^3 f(x)[v, v, v]| \\le \\tfrac{2}{\\sqrt{#1}} \\langle v, \\nabla^2 f(x) ' +
    'v\\rangle^{3/2}$ for all $v$, and all $x$ in an open domain that contains the start and at whose boundary ' +
    '$f$ tends to infinity',
  constants: [{ symbol: 's', dimension: 'F', is: 'lower' }],
  /**
   * Tests a consequence: <grad f(y) - grad f(x), y - x> >= r^2/(1 + r/sqrt(s)), where r is ||y - x|| in the norm of the
   * Hessian at x.
   */
  audit(setup, [s], stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.newton) return 'the problem has no Hessian solve';
    const { gradient, value } = problem.objective.float64(plainKernels);
    for (const { x, g, f } of sampledPoints(problem, problem.objective, stream, 40)) {
      if (!Number.isFinite(f)) continue;
      // In the norm of the Hessian H, the step d = H^-1 u has the squared length <u, d>.
      const u = g.map(() => stream.normal());
      const d = new Float64Array(problem.dim);
      problem.newton(FLOAT, scalars(x), scalars(u), scalars(d));
      const stepLength = (Math.sqrt(s) * 2 * stream.uniform()) / Math.sqrt(dot(u, d));
      const y = x.map((xi, i) => xi + stepLength * d[i]);
      if (!Number.isFinite(value(y))) continue;
      const there = new Float64Array(problem.dim);
      gradient(y, there);
      const r = stepLength * Math.sqrt(dot(u, d));
      const gradientChange = dot(difference(there, g), difference(y, x));
      const least = r ** 2 / (1 + r / Math.sqrt(s));
      if (gradientChange < least * (1 - 1e-6))
        return `gradients turn by ${gradientChange}, less than ${least}, from ${JSON.stringify([...x])}`;
    }
    return undefined;
  },
});
