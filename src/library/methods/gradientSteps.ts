import { method } from '../../simulation/method.js';

/** One gradient per step. */
export const gradientDescent = method({ title: 'Gradient descent', steps: 'x+ = x - eta*∇f(x)' });

/** One sample per step, with the gradient as its mean. */
export const stochasticGradientDescent = method({
  title: 'Stochastic gradient descent',
  steps: 'x+ = x - eta*g(x)',
});

/** M workers with b samples each. */
export const minibatchSgd = method({
  title: 'Data-parallel SGD',
  steps: ['j = 1..M*b', 'x+ = x - eta*mean_j g_j(x)'],
});

/** Where f has kinks, ∇f(x) is one of its subgradients. */
export const projectedSubgradient = method({
  title: 'Projected subgradient method',
  steps: 'x+ = proj(x - eta*∇f(x))',
});

export const projectedSgd = method({
  title: 'Projected stochastic gradient descent',
  steps: ['d = g(x)', 'x+ = proj(x - eta*d)'],
});

/** A gradient for f, a proximal step for h. */
export const proximalGradient = method({
  title: 'Proximal gradient',
  steps: 'x+ = prox(eta*h, x - eta*∇f(x))',
});

/** One proximal step of the whole objective. */
export const proximalPoint = method({ title: 'Proximal point method', steps: 'x+ = prox(eta*f, x)' });

/** The gradient is taken where the step ends, with the noise of a sample at its beginning. */
export const implicitSgd = method({
  title: 'Implicit SGD',
  steps: 'x+ = prox(eta*f, x - eta*(g(x) - ∇f(x)))',
});

/** Mirror descent that remembers the sum of the subgradients only. */
export const dualAveraging = method({
  title: 'Dual averaging',
  steps: ['d = ∇f(x)', 'z+ = z - eta*d', 'x+ = proj(z+)'],
});

/** No projections: the linear problem over the feasible set is solved at a corner. */
export const frankWolfe = method({ title: 'Frank-Wolfe', steps: 'x+ = (1 - w)*x + w*lmo(∇f(x))' });

/** One epoch a step, and its result is the mean of the points that were asked about. */
export const epochSgd = method({
  title: 'Epoch SGD',
  steps: ['y = x', 's = 0*x', 'm times: s = s + y/m, y = proj(y - eta*g(y))', 'x+ = s'],
});

/** Two values of f tell its slope along a random direction; no gradient is asked for. */
export const gradientFreeDescent = method({
  title: 'Gradient-free descent',
  steps: ['u ~ normal', 'x+ = x - eta*(f(x + s*u) - f(x))/s*u'],
});

/** One coordinate per step. */
export const randomCoordinateDescent = method({
  title: 'Random coordinate descent',
  steps: ['i ~ 1..n', 'x+ = x - eta*∇_i f(x)'],
});

/** The step that makes f least along the gradient. */
export const steepestDescent = method({
  title: 'Gradient descent with exact line search',
  steps: ['t = argmin_s f(x - s*∇f(x))', 'x+ = x - t*∇f(x)'],
});

/** A step that needs to know f*, and no other constant. */
export const polyakGradientDescent = method({
  title: 'Gradient descent with Polyak steps',
  steps: 'x+ = x - c*(f(x) - f*)/|∇f(x)|^2*∇f(x)',
});

export const stochasticPolyak = method({
  title: 'Stochastic Polyak steps',
  steps: ['i ~ 1..n', 'x+ = x - min((f_i(x) - f_i*)/(c*|∇f_i(x)|^2), cap)*∇f_i(x)'],
});

/** From `cap` the step is shortened by the factor b until f_i falls by c times what its gradient promises, m times at most. */
export const stochasticLineSearch = method({
  title: 'SGD with line search on the sample',
  steps: [
    'i ~ 1..n',
    't = cap',
    'm times: t = t if f_i(x - t*∇f_i(x)) <= f_i(x) - c*t*|∇f_i(x)|^2 else b*t',
    'x+ = x - t*∇f_i(x)',
  ],
});

/** The inverse of the curvature along the last step. */
export const barzilaiBorwein = method({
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
 * Half the inverse of the curvature just met, but at most sqrt(1 + r) times the step before, r its growth: 0 at first.
 *
 * source  Malitsky & Mishchenko, Adaptive gradient descent without descent, 2020
 */
export const adaptiveGradientDescent = method({
  title: 'Gradient descent with measured steps',
  steps: [
    's0 = eta',
    's+ = min(sqrt(1 + r)*s, |x - x-|/(2*|∇f(x) - ∇f(x-)|)) if |x - x-| > 0 else s',
    'r+ = s+/s if |x - x-| > 0 else r',
    'x+ = x - s+*∇f(x)',
  ],
});

/** Steps that shrink where the gradient is large. */
export const clippedGradientDescent = method({
  title: 'Gradient descent with soft clipping',
  steps: 'x+ = x - s*∇f(x)/(L0 + L1*|∇f(x)|)',
});

/** Steps of one length where the gradient is above L0/L1. */
export const hardClippedGradientDescent = method({
  title: 'Gradient descent with clipped gradients',
  steps: 'x+ = x - s/max(L0, L1*|∇f(x)|)*∇f(x)',
});

/** Samples longer than tau are shortened to tau. */
export const clippedSgd = method({
  title: 'Projected SGD with clipping',
  steps: 'x+ = proj(x - eta*min(1, tau/|g(x)|)*g(x))',
});

/** The gradient of the steepest neighbour at distance rho. At a stationary point it stays. */
export const sharpnessAwareMinimization = method({
  title: 'Sharpness-aware minimization',
  steps: 'x+ = x - eta*∇f(x + rho*∇f(x)/|∇f(x)|)',
});

/** The same with a radius that shrinks with the gradient. */
export const unnormalizedSam = method({
  title: 'SAM without normalization',
  steps: 'x+ = x - eta*∇f(x + rho*∇f(x))',
});

/** As networks are trained with it: both gradients of a step are those of one sample. */
export const stochasticSam = method({
  title: 'SAM on samples',
  steps: 'x+ = x - eta*g(x + rho*g(x)/|g(x)|)',
});

/** Beside the step, a share of the weights less. */
export const decayedGradientDescent = method({
  title: 'Gradient descent with decoupled weight decay',
  steps: 'x+ = x - eta*∇f(x) - eta*lambda*x',
});

/** On samples, and with momentum if a theorem says so. */
export const sgdWithWeightDecay = method({
  title: 'SGD with weight decay',
  steps: 'x+ = x - eta*(g(x) + lambda*x) + beta*(x - x-)',
  where: { beta: '0' },
});

/** One Hessian solve per step. */
export const newton = method({ title: "Newton's method", steps: 'x+ = x - ∇²f(x)^-1*∇f(x)' });

/** Steps shortened by 1 + the length of the gradient, measured by the inverse Hessian. */
export const dampedNewton = method({
  title: 'Damped Newton',
  steps: ['d = ∇²f(x)^-1*∇f(x)', 'x+ = x - d/(1 + sqrt(<∇f(x), d>/s))'],
});
