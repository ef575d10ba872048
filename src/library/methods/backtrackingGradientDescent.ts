/** Gradient descent with the Armijo line search. */

import { method } from '../../simulation/method.js';

/**
 * Gradient descent with the largest step size `eta = s*b^j` such that `f(x - eta*∇f(x)) <= f(x) - c*eta*|∇f(x)|^2`. Claims can
 * use the last gradient `d-` and the last step size `step`.
 * Parameters: `s` (first trial step size), `b` (shrink factor), `c` (Armijo constant).
 *
 * @see Armijo (1966), "Minimization of functions having Lipschitz continuous first partial derivatives".
 */
export const backtrackingGradientDescent = method({
  title: 'Gradient descent with backtracking',
  latex:
    'x_{k+1} = x_k - \\eta_k \\nabla f(x_k),\\; \\eta_k = \\max\\{s b^j : f(x_{k+1}) \\le f(x_k) - c\\,\\eta_k \\|\\nabla f(x_k)\\|^2\\}',
  parameters: { s: ['scalar', 's'], b: ['scalar', 'b'], c: ['scalar', 'c'] },

  variables: { 'd-': 'vector', s: 'scalar' },
  init({ space, oracle }, { s: firstTestCase, b: shrink, c: decrease }) {
    const { scalar } = space;
    const gradient = space.zeros();
    const testCase = space.zeros();
    let acceptedStep = scalar.of(0);
    return {
      views: { 'd-': gradient, s: () => acceptedStep },
      step(x) {
        oracle.gradient(x, gradient);
        const value = oracle.value(x);
        const slope = scalar.mul(decrease, space.dot(gradient, gradient));
        for (let eta = firstTestCase; ; eta = scalar.mul(eta, shrink)) {
          acceptedStep = eta;
          space.copy(testCase, x);
          space.subtractScaled(testCase, eta, gradient);
          const target = scalar.sub(value, scalar.mul(eta, slope));
          const reached = oracle.value(testCase);
          if (scalar.compare(reached, target) <= 0) break;
          const excess = scalar.sub(reached, target);
          // An excess of a few units in the last place is a rounding error. Rejecting the step for it would shorten
          // steps at random.
          if (scalar.compare(scalar.add(value, scalar.div(excess, scalar.of(16))), value) <= 0) break;
        }
        space.copy(x, testCase);
      },
    };
  },
});
