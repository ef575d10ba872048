/** Momentum methods and accelerated methods. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * Polyak's heavy-ball method.
 * Update: `x+ = x - eta*∇f(x) + beta*(x - x-)`.
 * Parameters: `eta` (step size), `beta` (momentum).
 *
 * @see Polyak (1964), "Some methods of speeding up the convergence of iteration methods".
 */
export const heavyBall = method<'eta' | 'beta'>({ title: 'Heavy ball', steps: 'x+ = x - eta*∇f(x) + beta*(x - x-)' });

/**
 * SGD with momentum. With `eta = (1 - beta)*alpha`, it takes steps of size alpha along a moving average of the
 * gradients.
 * Update: `x+ = x - eta*g(x) + beta*(x - x-)`.
 * Parameters: `eta` (step size), `beta` (momentum).
 *
 * @experimental
 * @see Polyak (1964), "Some methods of speeding up the convergence of iteration methods"; Sebbouh, Gower and Defazio
 *   (2021), arXiv:2006.07867.
 */
export const stochasticHeavyBall = method<'eta' | 'beta'>({
  title: 'SGD with momentum',
  steps: 'x+ = x - eta*g(x) + beta*(x - x-)',
});

const WEIGHTS = ['t0 = 1', 't+ = (1 + sqrt(1 + 4*t^2))/2'];

/**
 * Nesterov's accelerated gradient method for convex functions.
 * Update: `t0 = 1`; `t+ = (1 + sqrt(1 + 4*t^2))/2`; `x+ = y - eta*∇f(y)`; `y+ = x+ + (t - 1)/t+*(x+ - x)`.
 * Parameter: `eta` (step size).
 *
 * @see Nesterov (1983), "A method for solving the convex programming problem with convergence rate O(1/k^2)".
 */
export const nesterov = method<'eta'>({
  title: 'Nesterov accelerated gradient',
  steps: [...WEIGHTS, 'x+ = y - eta*∇f(y)', 'y+ = x+ + (t - 1)/t+*(x+ - x)'],
});

/**
 * Nesterov's method with a given momentum, such as `(sqrt(kappa) - 1)/(sqrt(kappa) + 1)` or `k/(k + 3)`.
 * Update: `x+ = y - eta*∇f(y)`; `y+ = x+ + beta*(x+ - x)`.
 * Parameters: `eta` (step size), `beta` (momentum).
 *
 * @experimental
 * @see Nesterov (2018), "Lectures on convex optimization".
 */
export const nesterovWithMomentum = method<'eta' | 'beta'>({
  title: 'Nesterov accelerated gradient, momentum given',
  steps: ['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)'],
});

/**
 * SGD with Nesterov momentum. For the iterates of PyTorch, see `nesterovSgd`.
 * Update: `x+ = y - eta*g(y)`; `y+ = x+ + beta*(x+ - x)`.
 * Parameters: `eta` (step size), `beta` (momentum).
 *
 * @experimental
 * @see Sutskever et al. (2013), "On the importance of initialization and momentum in deep learning".
 */
export const stochasticNesterov = method<'eta' | 'beta'>({
  title: 'SGD with Nesterov momentum',
  steps: ['x+ = y - eta*g(y)', 'y+ = x+ + beta*(x+ - x)'],
});

/**
 * SGD with Nesterov momentum, as PyTorch (`nesterov=True`) and TensorFlow.js (`useNesterov`) have it. With constant
 * parameters, its iterate is the point y of `stochasticNesterov`.
 * Update: `m+ = beta*m + g(x)`; `x+ = x - eta*(g(x) + beta*m+)`.
 * Parameters: `beta` (momentum), `eta` (step size).
 *
 * @experimental
 * @see Bengio, Boulanger-Lewandowski and Pascanu (2013), arXiv:1212.0901.
 */
export const nesterovSgd = method<'beta' | 'eta'>({
  title: 'SGD with Nesterov momentum, as in PyTorch',
  steps: ['m+ = beta*m + g(x)', 'x+ = x - eta*(g(x) + beta*m+)'],
});

/**
 * Nesterov's method with periodic restarts.
 * Update: `t0 = 1`; `s = (1 + sqrt(1 + 4*t^2))/2`; `t+ = 1 if mod(k + 1, P) = 0 else s`; `x+ = y - eta*∇f(y)`;
 * `y+ = x+ if mod(k + 1, P) = 0 else x+ + (t - 1)/s*(x+ - x)`.
 * Parameters: `P` (iterations between restarts), `eta` (step size).
 *
 * @experimental
 * @see O'Donoghue and Candès (2015), arXiv:1204.3982.
 */
export const restartedNesterov = method<'P' | 'eta'>({
  title: 'Restarted accelerated gradient',
  steps: [
    't0 = 1',
    's = (1 + sqrt(1 + 4*t^2))/2',
    't+ = 1 if mod(k + 1, P) = 0 else s',
    'x+ = y - eta*∇f(y)',
    'y+ = x+ if mod(k + 1, P) = 0 else x+ + (t - 1)/s*(x+ - x)',
  ],
});

/**
 * FISTA, the accelerated proximal gradient method for f + h.
 * Update: `t0 = 1`; `t+ = (1 + sqrt(1 + 4*t^2))/2`; `x+ = prox(eta*h, y - eta*∇f(y))`; `y+ = x+ + (t - 1)/t+*(x+ - x)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Beck and Teboulle (2009), "A fast iterative shrinkage-thresholding algorithm for linear inverse problems".
 */
export const fista = method<'eta'>({
  title: 'FISTA',
  steps: [...WEIGHTS, 'x+ = prox(eta*h, y - eta*∇f(y))', 'y+ = x+ + (t - 1)/t+*(x+ - x)'],
});

/**
 * FISTA with a given momentum.
 * Update: `x+ = prox(eta*h, y - eta*∇f(y))`; `y+ = x+ + beta*(x+ - x)`.
 * Parameters: `eta` (step size), `beta` (momentum).
 *
 * @experimental
 * @see Beck and Teboulle (2009), "A fast iterative shrinkage-thresholding algorithm for linear inverse problems".
 */
export const fistaWithMomentum = method<'eta' | 'beta'>({
  title: 'FISTA, momentum given',
  steps: ['x+ = prox(eta*h, y - eta*∇f(y))', 'y+ = x+ + beta*(x+ - x)'],
});

/**
 * The optimized gradient method (OGM), which has the smallest worst-case gap after T iterations. The iterate is the
 * query point.
 * Update: `t0 = 1`; `t+ = (1 + sqrt(1 + (8 if k = T - 1 else 4)*t^2))/2`; `y+ = x - eta*∇f(x)`;
 * `x+ = y+ + (t - 1)/t+*(y+ - y) + t/t+*(y+ - x)`.
 * Parameters: `T` (horizon), `eta` (step size).
 *
 * @experimental
 * @see Kim and Fessler (2016), arXiv:1406.5468.
 */
export const optimizedGradient = method<'T' | 'eta'>({
  title: 'Optimized gradient method',
  steps: [
    't0 = 1',
    't+ = (1 + sqrt(1 + (8 if k = T - 1 else 4)*t^2))/2',
    'y+ = x - eta*∇f(x)',
    'x+ = y+ + (t - 1)/t+*(y+ - y) + t/t+*(y+ - x)',
  ],
});

/**
 * The triple momentum method for smooth strongly convex functions.
 * Update: `z+ = z + rho^2/(2 - rho)*(z - z-) - (1 + rho)/L*∇f(z + rho^2/((1 + rho)*(2 - rho))*(z - z-))`;
 * `x+ = z+ + rho^2/(1 - rho^2)*(z+ - z)`.
 * Parameters: `rho` (rate, `1 - 1/sqrt(kappa)`), `L` (smoothness constant).
 *
 * @experimental
 * @see Van Scoy, Freeman and Lynch (2018), "The fastest known globally convergent first-order method for minimizing
 *   strongly convex functions".
 */
export const tripleMomentum = method<'rho' | 'L'>({
  title: 'Triple momentum',
  steps: [
    'z+ = z + rho^2/(2 - rho)*(z - z-) - (1 + rho)/L*∇f(z + rho^2/((1 + rho)*(2 - rho))*(z - z-))',
    'x+ = z+ + rho^2/(1 - rho^2)*(z+ - z)',
  ],
});

/**
 * The information-theoretic exact method (ITEM), which has the smallest worst-case distance on smooth strongly convex
 * functions. The iterate x is the sequence z of the source, and z is its sequence x.
 * Update: `q = mu/L`; `a+ = ((1 + q)*a + 2*(1 + sqrt((1 + a)*(1 + q*a))))/(1 - q)^2`; `b = a/((1 - q)*a+)`;
 * `d = ((1 - q)^2*a+ - (1 + q)*a)/(2*(1 + q + q*a))`; `y = (1 - b)*x + b*z`; `x+ = (1 - q*d)*x + q*d*y - d/L*∇f(y)`;
 * `z+ = y - ∇f(y)/L`.
 * Parameters: `mu` (strong convexity constant), `L` (smoothness constant).
 *
 * @experimental
 * @see Taylor and Drori (2022), arXiv:2101.09741.
 */
export const informationTheoreticExact = method<'mu' | 'L'>({
  title: 'Information-theoretic exact method',
  steps: [
    'q = mu/L',
    'a+ = ((1 + q)*a + 2*(1 + sqrt((1 + a)*(1 + q*a))))/(1 - q)^2',
    'b = a/((1 - q)*a+)',
    'd = ((1 - q)^2*a+ - (1 + q)*a)/(2*(1 + q + q*a))',
    'y = (1 - b)*x + b*z',
    'x+ = (1 - q*d)*x + q*d*y - d/L*∇f(y)',
    'z+ = y - ∇f(y)/L',
  ],
});

/**
 * The Chebyshev iteration for quadratics with eigenvalues in [mu, L].
 * Update: `c = (L + mu)/2`; `s = (L - mu)/2`; `r+ = s/c if k = 0 else 1/(2*c/s - r)`;
 * `x+ = x - ∇f(x)/c if k = 0 else x + r+*r*(x - x-) - 2*r+/s*∇f(x)`.
 * Parameters: `L` (smoothness constant), `mu` (strong convexity constant).
 *
 * @experimental
 * @see Golub and Varga (1961), "Chebyshev semi-iterative methods, successive overrelaxation iterative methods, and
 *   second order Richardson iterative methods".
 */
export const chebyshevIteration = method<'L' | 'mu'>({
  title: 'Chebyshev semi-iteration',
  steps: [
    'c = (L + mu)/2',
    's = (L - mu)/2',
    'r+ = s/c if k = 0 else 1/(2*c/s - r)',
    'x+ = x - ∇f(x)/c if k = 0 else x + r+*r*(x - x-) - 2*r+/s*∇f(x)',
  ],
});

/**
 * The conjugate gradient method for quadratics.
 * Update: `r0 = -∇f(x0)`; `p0 = -∇f(x0)`; `t = |r|^2/<p, ∇²f(x)*p> if <p, ∇²f(x)*p> > 0 else 0`; `x+ = x + t*p`;
 * `r+ = r - t*(∇²f(x)*p)`; `p+ = r+ + |r+|^2/|r|^2*p`.
 *
 * @experimental
 * @see Hestenes and Stiefel (1952), "Methods of conjugate gradients for solving linear systems".
 */
export const conjugateGradient = method<never>({
  title: 'Conjugate gradient',
  steps: [
    'r0 = -∇f(x0)',
    'p0 = -∇f(x0)',
    't = |r|^2/<p, ∇²f(x)*p> if <p, ∇²f(x)*p> > 0 else 0',
    'x+ = x + t*p',
    'r+ = r - t*(∇²f(x)*p)',
    'p+ = r+ + |r+|^2/|r|^2*p',
  ],
});

/**
 * Accelerated SGD. Both sequences use the same sample.
 * Update: `y = (x + tau*z)/(1 + tau)`; `x+ = y - eta*g(y)`; `z+ = (1 - tau)*z + tau*y - s*g(y)`.
 * Parameters: `tau` (coupling weight), `eta` (step size), `s` (step size of z; default `tau/mu`).
 *
 * @experimental
 * @see Vaswani, Bach and Schmidt (2019), arXiv:1810.07288.
 */
export const acceleratedSgd = method<'tau' | 'eta' | 's'>({
  title: 'Accelerated SGD',
  steps: ['y = (x + tau*z)/(1 + tau)', 'x+ = y - eta*g(y)', 'z+ = (1 - tau)*z + tau*y - s*g(y)'],
  where: { s: 'tau/mu' },
});

const where = { c: '1/(k + 2)' };

/**
 * Schedule-free gradient descent. With the default weight, x is the mean of all z.
 * Update: `y = (1 - beta)*z + beta*x`; `z+ = z - eta*∇f(y)`; `x+ = (1 - c)*x + c*z+`.
 * Parameters: `beta` (weight of x in the query point), `eta` (step size), `c` (averaging weight; default `1/(k + 2)`).
 *
 * @experimental
 * @see Defazio et al. (2024), arXiv:2405.15682.
 */
export const scheduleFree = method<'beta' | 'eta' | 'c'>({
  title: 'Schedule-free gradient descent',
  steps: ['y = (1 - beta)*z + beta*x', 'z+ = z - eta*∇f(y)', 'x+ = (1 - c)*x + c*z+'],
  where,
});

/**
 * Schedule-free SGD.
 * Update: `y = (1 - beta)*z + beta*x`; `z+ = z - eta*g(y)`; `x+ = (1 - c)*x + c*z+`.
 * Parameters: `beta` (weight of x in the query point), `eta` (step size), `c` (averaging weight; default `1/(k + 2)`).
 *
 * @experimental
 * @see Defazio et al. (2024), arXiv:2405.15682.
 */
export const stochasticScheduleFree = method<'beta' | 'eta' | 'c'>({
  title: 'Schedule-free SGD',
  steps: ['y = (1 - beta)*z + beta*x', 'z+ = z - eta*g(y)', 'x+ = (1 - c)*x + c*z+'],
  where,
});

/**
 * Lookahead around SGD. One iteration is one update of the slow weights.
 * Update: `y = x`; `m times: y = y - eta*g(y)`; `x+ = w*y + (1 - w)*x`.
 * Parameters: `m` (number of inner steps), `eta` (step size), `w` (interpolation weight).
 *
 * @experimental
 * @see Zhang et al. (2019), arXiv:1907.08610.
 */
export const lookahead = method<'m' | 'eta' | 'w'>({
  title: 'Lookahead',
  steps: ['y = x', 'm times: y = y - eta*g(y)', 'x+ = w*y + (1 - w)*x'],
});

/**
 * SGD with momentum, in the form that keeps a moving average m of the gradients.
 * Update: `m+ = beta*m + (1 - beta)*g(x)`; `x+ = x - alpha*m+`.
 * Parameters: `beta` (momentum), `alpha` (step size).
 *
 * @experimental
 * @see Liu, Gao and Yin (2020), arXiv:2007.07989.
 */
export const movingAverageSgd = method<'beta' | 'alpha'>({
  title: 'SGD with a moving average of the gradients',
  steps: ['m+ = beta*m + (1 - beta)*g(x)', 'x+ = x - alpha*m+'],
});

/**
 * SGD with heavy-ball momentum for `s = 0`, and with Nesterov's for `s = 1`.
 * Update: `y+ = x - s*alpha*g(x)`; `x+ = x - alpha*g(x) + beta*(y+ - y)`.
 * Parameters: `s` (interpolation between the two), `alpha` (step size), `beta` (momentum).
 *
 * @experimental
 * @see Yan et al. (2018), arXiv:1808.10396.
 */
export const unifiedMomentum = method<'s' | 'alpha' | 'beta'>({
  title: 'Unified heavy ball and Nesterov steps',
  steps: ['y+ = x - s*alpha*g(x)', 'x+ = x - alpha*g(x) + beta*(y+ - y)'],
});

/**
 * SGD with momentum and weight decay, projected onto a ball around 0.
 * Update: `y = x + beta*(x - x-) - eta*(g(x) + mu*x)`; `x+ = R/max(R, |y|)*y`.
 * Parameters: `beta` (momentum), `eta` (step size), `mu` (weight decay), `R` (radius).
 *
 * @experimental
 * @see Ramezani-Kebrya et al. (2024), arXiv:1809.04564.
 */
export const projectedHeavyBall = method<'beta' | 'eta' | 'mu' | 'R'>({
  title: 'Projected SGD with momentum',
  steps: ['y = x + beta*(x - x-) - eta*(g(x) + mu*x)', 'x+ = R/max(R, |y|)*y'],
});
