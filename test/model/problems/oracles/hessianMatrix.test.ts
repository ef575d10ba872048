/** Tests the Hessians that come from differentiating a gradient: of a written function, and of an empirical risk. */

import { describe, it } from 'vitest';
import { on, theorem } from '../../../../src/index.ts';
import { contradictingLabels, linearLosses } from '../../../../src/scenarios.ts';
import { expectClose, sides } from '../../../support/claimSides.ts';

describe('a function that a theorem writes out', () => {
  const sizeAfterStep = (method: string, f: string, x0: number | number[]): number =>
    sides(theorem({ method, where: { 'f(x)': f }, claim: '|x| <= 1' }), undefined, on({ x0, T: 1 })).left;

  it('has Newton’s step, which maps x to -x³ on √(1 + x²)', () => {
    expectClose(sizeAfterStep("x+ = x - f'(x)/f''(x)", 'sqrt(1 + x^2)', 2), 8);
  });

  // At x = (3, 4), the gradient of |x|^4/4 is 25 x, and x is an eigenvector of the Hessian with the eigenvalue 75.
  it.each([
    ['x+ = x - ∇²f(x)^-1*∇f(x)', 5 * (1 - 25 / 75)],
    ['x+ = x - (∇²f(x) + 25*I)^(-1)*∇f(x)', 5 * (1 - 25 / 100)],
    ['x+ = x - ∇²f(x)*∇f(x)/1e4', 5 * (1 - (75 * 25) / 1e4)],
  ])('takes the step %s', (method, expected) => {
    expectClose(sizeAfterStep(method, '|x|^4/4', [3, 4]), expected);
  });
});

describe('a training set', () => {
  const regularizedNewton = (claim: string) =>
    theorem({
      assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
      method: 'x_{k+1} = x_k - (∇²f(x_k) + I)^(-1)*∇f(x_k)',
      claim,
    });

  // The losses log(cosh(x/2)) ± x/2 have the slopes ±1/2 and the curvature 1/4 at 0.
  it('has the Hessian of its empirical risk', () => {
    const losses = contradictingLabels({ rows: [[1]], minimizer: [0], start: [0] });
    const { left } = sides(regularizedNewton('argStability_k <= 1'), undefined, on(losses, { n: 1, T: 1 }));
    expectClose(left, 1 / (1 / 4 + 1));
  });

  it('has the size n that the bound of a system uses', () => {
    const losses = linearLosses({ examples: [[1], [-1]], L: 1, start: [0] });
    const { left, right } = sides(
      regularizedNewton('argStability_k <= 2*G*k/n'),
      undefined,
      on(losses, { n: 4, T: 1 }),
    );
    expectClose(left, 1 / 2);
    expectClose(right, 1 / 2);
  });
});
