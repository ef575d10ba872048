/** The assumption that f is a given piecewise quadratic function, whose derivative has three linear pieces. */

import { assumption } from '../../problems/assumption.ts';
import { sampledPoints } from './pairs.ts';

export const threeSlopes = assumption({
  axis: 'objective',
  definition:
    "Piecewise quadratic function of one variable with minimizer 0: f'' = L for x < s, mu for s < x < 2s, and L " +
    'for x > 2s.',
  statement:
    "Let $f$ have one variable and $f'(0) = 0$. For some $#1 > 0$, let $f''(x) = \\mu$ if $#1 < x < 2 #1$, " +
    "and else $f''(x) = L$",
  constants: [{ symbol: 's', dimension: 'X', is: 'exact' }],
  audit(setup, [s], stream) {
    const problem = setup.problem;
    const [L] = problem?.facts.smooth ?? [];
    const [mu] = problem?.facts['strongly-convex'] ?? [];
    if (!problem?.objective || L === undefined || mu === undefined)
      return 'it needs the facts smooth and strongly-convex';
    const claimed = (x: number): number => (x < s ? L * x : x < 2 * s ? L * s + mu * (x - s) : L * (x - s) + mu * s);
    for (const { x, g } of sampledPoints(problem, problem.objective, stream, 60))
      if (Math.abs(g[0] - claimed(x[0])) > 1e-12 * L * (Math.abs(x[0]) + s))
        return `f'(${x[0]}) = ${g[0]}, not ${claimed(x[0])}`;
    return undefined;
  },
});
