/** Splits a smooth function into components whose mean it is, for methods with workers or with sampled examples. */

import {
  generatedAs,
  integer,
  linear,
  type Objective,
  type ScenarioProblem,
  safelyAbove,
  sumObjective,
} from 'boundlab/functions';
import { tabulate } from 'boundlab/math';
import { magnitude } from './sizes.ts';

/** There are n components, and the gradient of each differs from that of f by at most `tilt` at the minimizer. */
export const COMPONENTS = { n: generatedAs(integer(2, 4), integer(2, 100_000), 4), tilt: magnitude };
type Components = Readonly<Record<keyof typeof COMPONENTS, number>>;

/** The weights of the components in {@link withWeights} differ from 1 by this much. */
export const EXTRA_WEIGHT = 1 / 4;

const SIGNS = 'e_i is 1 in the first half of the components and -1 in the second';
export const TILTED = `f_i(x) = f(x) + e_i*tilt*sum_j x_j/sqrt(d), ${SIGNS}`;
export const WEIGHTED = `f_i(x) = (1 + e_i/4)*f(x) + e_i*tilt*sum_j x_j/sqrt(d), ${SIGNS}`;

/** The components differ by linear terms, so their gradients differ by the same amount everywhere. */
export function withTilts(problem: ScenarioProblem, components: Components): ScenarioProblem {
  const tilted = split(problem, components, 0);
  return { ...tilted, constants: { ...tilted.constants, zeta2: tilted.constants.sigma2 } };
}

/** The curvatures differ too. With linear terms alone, SVRG would be gradient descent. */
export const withWeights = (problem: ScenarioProblem, components: Components): ScenarioProblem =>
  split(problem, components, EXTRA_WEIGHT);

function split(problem: ScenarioProblem, { n, tilt }: Components, extraWeight: number) {
  const { dim, objective, constants = {} } = problem;
  const slope = linear(tabulate(dim, () => tilt / Math.sqrt(dim)));
  const component = (sign: number): Objective => sumObjective([objective!, slope], [1 + sign * extraWeight, sign]);
  const bySign = [-1, 0, 1].map(component);
  return {
    ...problem,
    // If n is odd, the middle component is f.
    components: tabulate(n, (i) => bySign[1 + Math.sign(n - 1 - 2 * i)]),
    constants: { ...constants, n, Li: (1 + extraWeight) * constants.L, sigma2: safelyAbove(tilt * tilt) },
  };
}
