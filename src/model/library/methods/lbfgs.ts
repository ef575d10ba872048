/** The limited-memory BFGS method. */

import { method } from '../../simulation/define/defineMethod.ts';
import { CURVATURE_PAIR, limitedMemory, pseudocode, QUASI_NEWTON_STEP } from '../pseudocode.ts';
import { applyInverseHessian, backtracking, type CurvaturePair } from '../searchDirections.ts';

/**
 * L-BFGS: `x+ = x - t*H*∇f(x)`, where t is halved from 1 until the Armijo condition holds. H is built from the last m
 * pairs with `<s, y> > eps*|s|^2`, starting from `<s, y>/|y|^2` times I for the newest pair. Without a pair, it is
 * `I/L`.
 * The formulas are pseudocode.
 * Parameters: `m` (memory), `c` (constant of the Armijo condition), `eps` (curvature threshold), `L` (smoothness
 * constant).
 *
 * @experimental
 * @see Liu and Nocedal (1989), "On the limited memory BFGS method for large scale optimization".
 */
export const lbfgs = method({
  title: 'L-BFGS with backtracking',
  latex: pseudocode`
    ${QUASI_NEWTON_STEP}
    t_k \text{: the first of } 1, \tfrac{1}{2}, \tfrac{1}{4}, \dots \text{ with } f(x_{k+1}) \le f(x_k) - c t_k \nabla f(x_k)^\top H_k \nabla f(x_k)
    ${CURVATURE_PAIR}
    \text{store } (s_k, y_k) \text{ if } s_k^\top y_k > \varepsilon \|s_k\|^2
    ${limitedMemory('H_k', 'L')}
  `,
  parameters: {
    m: ['integer', 'm', '[0, inf)'],
    c: ['scalar', 'c', '[0, 1)'],
    eps: ['scalar', 'eps', '[0, inf)'],
    L: ['scalar', 'L', '(0, inf)'],
  },
  init({ space, oracle }, { m: memory, c: decrease, eps: threshold, L }) {
    const { of, mul, div, compare } = space.scalar;
    const search = backtracking(space, (x) => oracle.value(x), of(1), of(0.5));
    const gradient = space.zeros();
    const direction = space.zeros();
    const pairs: CurvaturePair[] = [];
    let initial = div(of(1), L);
    return (x) => {
      const s = space.zeros();
      const y = space.zeros();
      oracle.gradient(x, gradient);
      space.copy(direction, gradient);
      applyInverseHessian(space, pairs, initial, direction);
      const t = search(x, direction, mul(decrease, space.dot(gradient, direction)));
      space.subtractScaled(s, t, direction);
      oracle.gradient(x, y);
      space.subtractScaled(y, of(1), gradient);
      const sy = space.dot(s, y);
      const yy = space.dot(y, y);
      // |y|^2 can underflow before <s, y> does.
      if (compare(sy, mul(threshold, space.dot(s, s))) <= 0 || compare(yy, of(0)) === 0) return;
      initial = div(sy, yy);
      pairs.push({ s, y, sy });
      if (pairs.length > memory) pairs.shift();
    };
  },
});
