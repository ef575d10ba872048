/** Methods for monotone operators, games and fixed points. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * The forward step for an operator A. In a game it is gradient descent-ascent.
 * Update: `x+ = x - eta*A(x)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Facchinei and Pang (2003), "Finite-dimensional variational inequalities and complementarity problems".
 */
export const forwardStep = method<'eta'>({ title: 'Forward step', steps: 'x+ = x - eta*A(x)' });

/**
 * The extragradient method.
 * Update: `w = x - eta*A(x)`; `x+ = x - eta*A(w)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Korpelevich (1976), "The extragradient method for finding saddle points and other problems".
 */
export const extragradient = method<'eta'>({
  title: 'Extragradient',
  steps: ['w = x - eta*A(x)', 'x+ = x - eta*A(w)'],
});

/**
 * The proximal point method for a monotone operator.
 * Update: `x+ = prox(eta*A, x)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Gu and Yang (2020), "Tight sublinear convergence rate of the proximal point algorithm for maximal monotone
 *   inclusion problems".
 */
export const resolventIteration = method<'eta'>({
  title: 'Proximal point method for operators',
  steps: 'x+ = prox(eta*A, x)',
});

/**
 * Douglas-Rachford splitting. The sequence y converges to a zero of A + B.
 * Update: `y = prox(eta*B, x)`; `x+ = x + theta*(prox(eta*A, 2*y - x) - y)`.
 * Parameters: `eta` (step size), `theta` (relaxation parameter).
 *
 * @experimental
 * @see Giselsson and Boyd (2017), "Linear convergence and metric selection for Douglas-Rachford splitting and ADMM".
 */
export const douglasRachford = method<'eta' | 'theta'>({
  title: 'Douglas-Rachford splitting',
  steps: ['y = prox(eta*B, x)', 'x+ = x + theta*(prox(eta*A, 2*y - x) - y)'],
});

/**
 * The Krasnoselskii-Mann iteration for a nonexpansive map T.
 * Update: `x+ = (1 - w)*x + w*T(x)`.
 * Parameter: `w` (averaging weight).
 *
 * @experimental
 * @see Lieder (2018), "Projection based methods for conic linear programming: optimal first order complexities and norm
 *   constrained quasi Newton methods".
 */
export const krasnoselskiiMann = method<'w'>({
  title: 'Krasnoselskii-Mann iteration',
  steps: 'x+ = (1 - w)*x + w*T(x)',
});

/**
 * Halpern's iteration for a nonexpansive map T.
 * Update: `x+ = a*x0 + (1 - a)*T(x)`.
 * Parameter: `a` (weight of the anchor).
 *
 * @experimental
 * @see Lieder (2021), "On the convergence rate of the Halpern-iteration".
 */
export const halpern = method<'a'>({ title: 'Halpern iteration', steps: 'x+ = a*x0 + (1 - a)*T(x)' });
