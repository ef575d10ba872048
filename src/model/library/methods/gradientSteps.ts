/** Gradient descent, SGD and their variants without momentum, and Newton's method. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * Gradient descent.
 * Update: `x+ = x - eta*∇f(x)`.
 * Parameter: `eta` (step size).
 *
 * @see Nesterov (2018), "Lectures on convex optimization".
 */
export const gradientDescent = method<'eta'>({ title: 'Gradient descent', steps: 'x+ = x - eta*∇f(x)' });

/**
 * Stochastic gradient descent (SGD).
 * Update: `x+ = x - eta*g(x)`.
 * Parameter: `eta` (step size).
 *
 * @see Robbins and Monro (1951), "A stochastic approximation method".
 */
export const stochasticGradientDescent = method<'eta'>({
  title: 'Stochastic gradient descent',
  steps: 'x+ = x - eta*g(x)',
});

/**
 * Data-parallel mini-batch SGD.
 * Update: `j = 1..M*b`; `x+ = x - eta*mean_j g_j(x)`.
 * Parameters: `M` (number of workers), `b` (batch size of each worker), `eta` (step size).
 *
 * @experimental
 * @see Dekel et al. (2012), arXiv:1012.1367.
 */
export const minibatchSgd = method<'M' | 'b' | 'eta'>({
  title: 'Data-parallel SGD',
  steps: ['j = 1..M*b', 'x+ = x - eta*mean_j g_j(x)'],
});

/**
 * The projected subgradient method. Here `∇f(x)` is a subgradient.
 * Update: `x+ = proj(x - eta*∇f(x))`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Shor (1985), "Minimization methods for non-differentiable functions".
 */
export const projectedSubgradient = method<'eta'>({
  title: 'Projected subgradient method',
  steps: 'x+ = proj(x - eta*∇f(x))',
});

/**
 * Projected SGD.
 * Update: `d = g(x)`; `x+ = proj(x - eta*d)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Nemirovski et al. (2009), "Robust stochastic approximation approach to stochastic programming".
 */
export const projectedSgd = method<'eta'>({
  title: 'Projected stochastic gradient descent',
  steps: ['d = g(x)', 'x+ = proj(x - eta*d)'],
});

/**
 * The proximal gradient method (ISTA) for f + h.
 * Update: `x+ = prox(eta*h, x - eta*∇f(x))`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Beck and Teboulle (2009), "A fast iterative shrinkage-thresholding algorithm for linear inverse problems".
 */
export const proximalGradient = method<'eta'>({
  title: 'Proximal gradient',
  steps: 'x+ = prox(eta*h, x - eta*∇f(x))',
});

/**
 * The proximal point method.
 * Update: `x+ = prox(eta*f, x)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Güler (1991), "On the convergence of the proximal point algorithm for convex minimization".
 */
export const proximalPoint = method<'eta'>({ title: 'Proximal point method', steps: 'x+ = prox(eta*f, x)' });

/**
 * Implicit SGD. The gradient is evaluated at the next iterate, and the noise at the current one.
 * Update: `x+ = prox(eta*f, x - eta*(g(x) - ∇f(x)))`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Toulis and Airoldi (2017), arXiv:1408.2923.
 */
export const implicitSgd = method<'eta'>({
  title: 'Implicit SGD',
  steps: 'x+ = prox(eta*f, x - eta*(g(x) - ∇f(x)))',
});

/**
 * Dual averaging, or lazy projected subgradient descent.
 * Update: `d = ∇f(x)`; `z+ = z - eta*d`; `x+ = proj(z+)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Nesterov (2009), "Primal-dual subgradient methods for convex problems".
 */
export const dualAveraging = method<'eta'>({
  title: 'Dual averaging',
  steps: ['d = ∇f(x)', 'z+ = z - eta*d', 'x+ = proj(z+)'],
});

/**
 * The Frank-Wolfe method. `lmo` minimizes a linear function over the feasible set.
 * Update: `x+ = (1 - w)*x + w*lmo(∇f(x))`.
 * Parameter: `w` (step size in [0, 1]).
 *
 * @experimental
 * @see Frank and Wolfe (1956), "An algorithm for quadratic programming".
 */
export const frankWolfe = method<'w'>({ title: 'Frank-Wolfe', steps: 'x+ = (1 - w)*x + w*lmo(∇f(x))' });

/**
 * Epoch SGD. One iteration is an epoch of projected SGD, and returns the mean of its query points.
 * Both parameters may depend on k. Epoch-GD of the source doubles the length and halves the step size after each epoch.
 * Update: `y = x`; `s = 0*x`; `m times: s = s + y/m, y = proj(y - eta*g(y))`; `x+ = s`.
 * Parameters: `m` (epoch length), `eta` (step size).
 *
 * @experimental
 * @see Hazan and Kale (2014), "Beyond the regret minimization barrier: optimal algorithms for stochastic
 *   strongly-convex optimization".
 */
export const epochSgd = method<'m' | 'eta'>({
  title: 'Epoch SGD',
  steps: ['y = x', 's = 0*x', 'm times: s = s + y/m, y = proj(y - eta*g(y))', 'x+ = s'],
});

/**
 * Gradient-free descent with a finite difference along a Gaussian direction.
 * Update: `u ~ normal`; `x+ = x - eta*(f(x + s*u) - f(x))/s*u`.
 * Parameters: `eta` (step size), `s` (smoothing radius).
 *
 * @experimental
 * @see Nesterov and Spokoiny (2017), "Random gradient-free minimization of convex functions".
 */
export const gradientFreeDescent = method<'eta' | 's'>({
  title: 'Gradient-free descent',
  steps: ['u ~ normal', 'x+ = x - eta*(f(x + s*u) - f(x))/s*u'],
});

/**
 * Coordinate descent with a uniformly random coordinate.
 * Update: `i ~ 1..n`; `x+ = x - eta*∇_i f(x)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Nesterov (2012), "Efficiency of coordinate descent methods on huge-scale optimization problems".
 */
export const randomCoordinateDescent = method<'eta'>({
  title: 'Random coordinate descent',
  steps: ['i ~ 1..n', 'x+ = x - eta*∇_i f(x)'],
});

/**
 * Gradient descent with exact line search.
 * Update: `t = argmin_s f(x - s*∇f(x))`; `x+ = x - t*∇f(x)`.
 *
 * @experimental
 * @see de Klerk, Glineur and Taylor (2017), arXiv:1606.09365.
 */
export const steepestDescent = method<never>({
  title: 'Gradient descent with exact line search',
  steps: ['t = argmin_s f(x - s*∇f(x))', 'x+ = x - t*∇f(x)'],
});

/**
 * Gradient descent with Polyak's step size, which needs the optimal value.
 * Update: `x+ = x - c*(f(x) - f*)/|∇f(x)|^2*∇f(x)`.
 * Parameter: `c` (multiplier of the step size).
 *
 * @experimental
 * @see Polyak (1969), "Minimization of unsmooth functionals".
 */
export const polyakGradientDescent = method<'c'>({
  title: 'Gradient descent with Polyak steps',
  steps: 'x+ = x - c*(f(x) - f*)/|∇f(x)|^2*∇f(x)',
});

/**
 * SGD with the stochastic Polyak step size.
 * Update: `i ~ 1..n`; `x+ = x - min((f_i(x) - f_i*)/(c*|∇f_i(x)|^2), cap)*∇f_i(x)`.
 * Parameters: `c` (divisor of the step size), `cap` (largest step size).
 *
 * @experimental
 * @see Loizou et al. (2021), arXiv:2002.10542.
 */
export const stochasticPolyak = method<'c' | 'cap'>({
  title: 'Stochastic Polyak steps',
  steps: ['i ~ 1..n', 'x+ = x - min((f_i(x) - f_i*)/(c*|∇f_i(x)|^2), cap)*∇f_i(x)'],
});

/**
 * SGD with an Armijo line search on the sampled component.
 * Update: `i ~ 1..n`; `t = cap`; `m times: t = t if f_i(x - t*∇f_i(x)) <= f_i(x) - c*t*|∇f_i(x)|^2 else b*t`;
 * `x+ = x - t*∇f_i(x)`.
 * Parameters: `cap` (largest step size), `m` (largest number of reductions), `c` (Armijo constant), `b` (shrink
 * factor).
 *
 * @experimental
 * @see Vaswani et al. (2019), arXiv:1905.09997.
 */
export const stochasticLineSearch = method<'cap' | 'm' | 'c' | 'b'>({
  title: 'SGD with line search on the sample',
  steps: [
    'i ~ 1..n',
    't = cap',
    'm times: t = t if f_i(x - t*∇f_i(x)) <= f_i(x) - c*t*|∇f_i(x)|^2 else b*t',
    'x+ = x - t*∇f_i(x)',
  ],
});

/**
 * Gradient descent with the Barzilai-Borwein step size, the inverse of the curvature along the last step.
 * If that curvature is not positive, it keeps the previous step size.
 * Update: `s0 = eta`; `d = ∇f(x)`; `q+ = d`; `s+ = |x - x-|^2/<x - x-, d - q> if k > 0 and <x - x-, d - q> > 0 else s`;
 * `x+ = x - s+*d`.
 * Parameter: `eta` (first step size).
 *
 * @experimental
 * @see Barzilai and Borwein (1988), "Two-point step size gradient methods".
 */
export const barzilaiBorwein = method<'eta'>({
  title: 'Barzilai-Borwein steps',
  steps: [
    's0 = eta',
    'd = ∇f(x)',
    'q+ = d',
    's+ = |x - x-|^2/<x - x-, d - q> if k > 0 and <x - x-, d - q> > 0 else s',
    'x+ = x - s+*d',
  ],
});

/**
 * Adaptive gradient descent. The step size is half the inverse of the local smoothness, and its growth is limited.
 * The ratio r of consecutive step sizes starts at infinity, so the second step size has no such limit.
 * Update: `s0 = eta`; `c = |x - x-|/(2*|∇f(x) - ∇f(x-)|) if |x - x-| > 0 else s`;
 * `s+ = c if k <= 1 else min(sqrt(1 + r)*s, c)`; `r+ = s+/s`; `x+ = x - s+*∇f(x)`.
 * Parameter: `eta` (first step size).
 *
 * @experimental
 * @see Malitsky and Mishchenko (2020), arXiv:1910.09529.
 */
export const adaptiveGradientDescent = method<'eta'>({
  title: 'Adaptive gradient descent',
  steps: [
    's0 = eta',
    'c = |x - x-|/(2*|∇f(x) - ∇f(x-)|) if |x - x-| > 0 else s',
    's+ = c if k <= 1 else min(sqrt(1 + r)*s, c)',
    'r+ = s+/s',
    'x+ = x - s+*∇f(x)',
  ],
});

/**
 * A variant of adaptive gradient descent whose ratio r of consecutive step sizes starts at 0, as in the second source.
 * Its second step is therefore finite even if the first two gradients are equal.
 * Update: `s0 = eta`; `s+ = min(sqrt(1 + r)*s, |x - x-|/(2*|∇f(x) - ∇f(x-)|)) if |x - x-| > 0 else s`;
 * `r+ = s+/s if |x - x-| > 0 else r`; `x+ = x - s+*∇f(x)`.
 * Parameter: `eta` (first step size).
 *
 * @experimental
 * @see Malitsky and Mishchenko (2020), arXiv:1910.09529; Malitsky and Mishchenko (2023), arXiv:2308.02261.
 */
export const slowStartAdaptiveDescent = method<'eta'>({
  title: 'Adaptive gradient descent, second step size at most the first',
  steps: [
    's0 = eta',
    's+ = min(sqrt(1 + r)*s, |x - x-|/(2*|∇f(x) - ∇f(x-)|)) if |x - x-| > 0 else s',
    'r+ = s+/s if |x - x-| > 0 else r',
    'x+ = x - s+*∇f(x)',
  ],
});

/**
 * Gradient descent that clips gradients to the norm L0/L1.
 * Update: `x+ = x - s/max(L0, L1*|∇f(x)|)*∇f(x)`.
 * Parameters: `s` (multiplier of the step size), `L0` (smoothness at a zero gradient), `L1` (its growth with the
 * gradient norm).
 *
 * @experimental
 * @see Zhang et al. (2020), arXiv:1905.11881.
 */
export const hardClippedGradientDescent = method<'s' | 'L0' | 'L1'>({
  title: 'Gradient descent with clipped gradients',
  steps: 'x+ = x - s/max(L0, L1*|∇f(x)|)*∇f(x)',
});

/**
 * Projected SGD with gradient clipping.
 * Update: `x+ = proj(x - eta*min(1, tau/|g(x)|)*g(x))`.
 * Parameters: `eta` (step size), `tau` (clipping threshold).
 *
 * @experimental
 * @see Zhang et al. (2020), arXiv:1912.03194.
 */
export const clippedSgd = method<'eta' | 'tau'>({
  title: 'Projected SGD with clipping',
  steps: 'x+ = proj(x - eta*min(1, tau/|g(x)|)*g(x))',
});

/**
 * Sharpness-aware minimization (SAM). It does not move at a stationary point.
 * Update: `x+ = x - eta*∇f(x + rho*∇f(x)/|∇f(x)|)`.
 * Parameters: `eta` (step size), `rho` (radius of the ascent step).
 *
 * @experimental
 * @see Foret et al. (2021), arXiv:2010.01412.
 */
export const sharpnessAwareMinimization = method<'eta' | 'rho'>({
  title: 'Sharpness-aware minimization',
  steps: 'x+ = x - eta*∇f(x + rho*∇f(x)/|∇f(x)|)',
});

/**
 * SAM without normalization of the ascent step.
 * Update: `x+ = x - eta*∇f(x + rho*∇f(x))`.
 * Parameters: `eta` (step size), `rho` (step size of the ascent).
 *
 * @experimental
 * @see Andriushchenko and Flammarion (2022), arXiv:2206.06232.
 */
export const unnormalizedSam = method<'eta' | 'rho'>({
  title: 'SAM without normalization',
  steps: 'x+ = x - eta*∇f(x + rho*∇f(x))',
});

/**
 * Stochastic SAM. Both gradients of an iteration use the same sample.
 * Update: `x+ = x - eta*g(x + rho*g(x)/|g(x)|)`.
 * Parameters: `eta` (step size), `rho` (radius of the ascent step).
 *
 * @experimental
 * @see Foret et al. (2021), arXiv:2010.01412.
 */
export const stochasticSam = method<'eta' | 'rho'>({
  title: 'SAM on samples',
  steps: 'x+ = x - eta*g(x + rho*g(x)/|g(x)|)',
});

/**
 * Gradient descent with weight decay. Here lambda is multiplied by the step size. So the weight decay of the source is
 * lambda times the base step size.
 * Update: `x+ = x - eta*∇f(x) - eta*lambda*x`.
 * Parameters: `eta` (step size), `lambda` (weight decay).
 *
 * @experimental
 * @see Loshchilov and Hutter (2019), arXiv:1711.05101.
 */
export const decayedGradientDescent = method<'eta' | 'lambda'>({
  title: 'Gradient descent with decoupled weight decay',
  steps: 'x+ = x - eta*∇f(x) - eta*lambda*x',
});

/**
 * SGD with weight decay and optional momentum.
 * Update: `x+ = x - eta*(g(x) + lambda*x) + beta*(x - x-)`.
 * Parameters: `eta` (step size), `lambda` (weight decay), `beta` (momentum; default `0`).
 *
 * @experimental
 * @see Loshchilov and Hutter (2019), arXiv:1711.05101.
 */
export const sgdWithWeightDecay = method<'eta' | 'lambda' | 'beta'>({
  title: 'SGD with weight decay',
  steps: 'x+ = x - eta*(g(x) + lambda*x) + beta*(x - x-)',
  where: { beta: '0' },
});

/**
 * Newton's method.
 * Update: `x+ = x - ∇²f(x)^-1*∇f(x)`.
 *
 * @experimental
 * @see Nocedal and Wright (2006), "Numerical optimization".
 */
export const newton = method<never>({ title: "Newton's method", steps: 'x+ = x - ∇²f(x)^-1*∇f(x)' });

/**
 * The damped Newton method for self-concordant functions.
 * Update: `d = ∇²f(x)^-1*∇f(x)`; `x+ = x - d/(1 + sqrt(<∇f(x), d>/s))`.
 * Parameter: `s` (scale of f in the Newton decrement, 1 for the standard method).
 *
 * @experimental
 * @see Nesterov and Nemirovskii (1994), "Interior-point polynomial algorithms in convex programming".
 */
export const dampedNewton = method<'s'>({
  title: 'Damped Newton',
  steps: ['d = ∇²f(x)^-1*∇f(x)', 'x+ = x - d/(1 + sqrt(<∇f(x), d>/s))'],
});

/**
 * SAM without normalization. Both gradients of an iteration use the same mini-batch.
 * Update: `j = 1..b`; `y = x + rho*mean_j g_j(x)`; `x+ = x - eta*mean_j g_j(y)`.
 * Parameters: `b` (batch size), `rho` (step size of the ascent), `eta` (step size).
 *
 * @experimental
 * @see Andriushchenko and Flammarion (2022), arXiv:2206.06232.
 */
export const minibatchSam = method<'b' | 'rho' | 'eta'>({
  title: 'Mini-batch SAM without normalization',
  steps: ['j = 1..b', 'y = x + rho*mean_j g_j(x)', 'x+ = x - eta*mean_j g_j(y)'],
});

/**
 * Stochastic SAM whose two gradients have the same error. For additive noise it equals `stochasticSam`.
 * Update: `v = g(x)`; `x+ = x - eta*(∇f(x + rho*v/|v|) + v - ∇f(x))`.
 * Parameters: `eta` (step size), `rho` (radius of the ascent step).
 *
 * @experimental
 * @see Foret et al. (2021), arXiv:2010.01412.
 */
export const additiveNoiseSam = method<'eta' | 'rho'>({
  title: 'SAM with additive noise',
  steps: ['v = g(x)', 'x+ = x - eta*(∇f(x + rho*v/|v|) + v - ∇f(x))'],
});

/**
 * SAM without normalization, on one random component with weight decay.
 * Update: `c ~ 1..n`; `y = x + rho*(∇f_c(x) + mu*x)`; `x+ = x - eta*(∇f_c(y) + mu*y)`.
 * Parameters: `rho` (step size of the ascent), `mu` (weight decay), `eta` (step size).
 *
 * @experimental
 * @see Andriushchenko and Flammarion (2022), arXiv:2206.06232.
 */
export const samWithWeightDecay = method<'rho' | 'mu' | 'eta'>({
  title: 'SAM with weight decay',
  steps: ['c ~ 1..n', 'y = x + rho*(∇f_c(x) + mu*x)', 'x+ = x - eta*(∇f_c(y) + mu*y)'],
});
