import { method } from '../../simulation/method.js';

// d(x) is a vector near the gradient at x: the theorem says how near.

export const inexactGradientDescent = method({
  title: 'Gradient descent with inexact gradients',
  steps: 'x+ = x - eta*d(x)',
});

/** d(x) - ∇f(x) is the residual of a Newton system that is not solved to the end. */
export const inexactNewton = method({ title: 'Inexact Newton', steps: 'x+ = x - ∇²f(x)^-1*d(x)' });

export const inexactSteepestDescent = method({
  title: 'Gradient descent with inexact gradients and exact line search',
  steps: ['t = argmin_s f(x - s*d(x))', 'x+ = x - t*d(x)'],
});
