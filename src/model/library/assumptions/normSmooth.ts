/** The assumption of smoothness in a norm other than the Euclidean one. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import { difference, dot, sampledPoints, scalars } from './pairs.ts';

export const normSmooth = assumption({
  axis: 'objective',
  definition: 'Smoothness in a general norm: |grad f(x) - grad f(y)|_* <= C |x - y|, where |.|_* is the dual norm.',
  statement:
    'Let $N$ be a norm, called the norm of the steps, and $\\|\\cdot\\|_*$ its dual. Assume $\\|\\nabla f(x) ' +
    '- \\nabla f(y)\\|_* \\le #1\\,N(x - y)$ for all $x$ and $y$',
  constants: [{ symbol: 'C', dimension: 'F/X^2', is: 'upper' }],
  implies: [
    implication(['norm-smooth'], 'curvature', ([C]) => [C]),
    // Nesterov, Introductory lectures on convex optimization, 2004, Theorem 2.1.5, whose proof holds in any norm.
    implication(['convex', 'curvature'], 'norm-smooth', (_, [C]) => [C]),
  ],
  /** Tests along vertices of the unit ball, where the operator norm of a Hessian is attained. */
  audit(setup, [C], stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.steepest) return 'the problem gives no steepest directions';
    const { gradient } = problem.objective.float64(plainKernels);
    const [s, end, down] = Array.from({ length: 3 }, () => new Float64Array(problem.dim));
    for (const { x, g } of sampledPoints(problem, problem.objective, stream, 40)) {
      problem.steepest(FLOAT, scalars(x.map(() => stream.normal())), scalars(s));
      const t = pow(10, 3 * stream.uniform() - 2);
      gradient(
        x.map((xi, i) => xi + t * s[i]),
        end,
      );
      const gradientChange = difference(end, g);
      problem.steepest(FLOAT, scalars(gradientChange), scalars(down));
      const change = -dot(gradientChange, down);
      if (change > C * t * (1 + 1e-9) + 1e-12 * Math.sqrt(problem.dim * dot(g, g)))
        return `gradients differ by ${change / t} per unit length`;
    }
    return undefined;
  },
});
