/** The quasi-Newton methods BFGS and L-BFGS with exact line search. */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { MethodContext, Step } from '../../definitions/methodContext.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { BFGS_UPDATE, CURVATURE_PAIR, pseudocode, QUASI_NEWTON_STEP } from '../pseudocode.ts';
import { applyInverseHessian, type CurvaturePair } from '../searchDirections.ts';

const EXACT_STEP = String.raw`${QUASI_NEWTON_STEP}
  t_k = \operatorname*{argmin}_t f(x_k - t H_k \nabla f(x_k))
  ${CURVATURE_PAIR}`;

/**
 * BFGS with exact line search: `x+ = x - t*H*∇f(x)`, from `H_0 = I/L`. It stores all pairs of steps and gradient
 * differences instead of H.
 * The formulas are pseudocode.
 * Parameter: `L` (smoothness constant).
 *
 * @experimental
 * @see Nocedal and Wright (2006), "Numerical optimization".
 */
export const exactBfgs = method({
  title: 'BFGS with exact line search',
  latex: pseudocode`
    H_0 = I/L
    ${EXACT_STEP}
    ${BFGS_UPDATE}
  `,
  parameters: { L: ['scalar', 'L', '(0, inf)'] },
  init: (context, { L }) => exactStep(context, L, Number.POSITIVE_INFINITY),
});

/**
 * L-BFGS with exact line search: `x+ = x - t*H*∇f(x)`. H is built from the last m pairs, starting from `I/L`.
 * The formulas are pseudocode.
 * Parameters: `m` (memory), `L` (smoothness constant).
 *
 * @experimental
 * @see Nocedal and Wright (2006), "Numerical optimization".
 */
export const exactLbfgs = method({
  title: 'L-BFGS with exact line search',
  latex: pseudocode`
    ${EXACT_STEP}
    H_k \text{: the BFGS updates of } I/L \text{ by the last } m \text{ pairs } (s, y)
  `,
  parameters: { m: ['integer', 'm', '[0, inf)'], L: ['scalar', 'L', '(0, inf)'] },
  init: (context, { m, L }) => exactStep(context, L, m),
});

function exactStep({ space, oracle }: MethodContext, L: Scalar, memory: number): Step {
  const { of, div, compare } = space.scalar;
  const pairs: CurvaturePair[] = [];
  const gradient = space.zeros();
  const direction = space.zeros();
  return (x) => {
    const s = space.zeros();
    const y = space.zeros();
    oracle.gradient(x, gradient);
    space.copy(direction, gradient);
    applyInverseHessian(space, pairs, div(of(1), L), direction);
    space.subtractScaled(s, oracle.exactLineSearch(x, direction), direction);
    space.subtractScaled(x, of(-1), s);
    oracle.gradient(x, y);
    space.subtractScaled(y, of(1), gradient);
    const sy = space.dot(s, y);
    if (compare(sy, of(0)) > 0) pairs.push({ s, y, sy });
    if (pairs.length > memory) pairs.shift();
  };
}
