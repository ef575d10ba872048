import { method } from '../../simulation/method.js';

/** Polyak's method. */
export const heavyBall = method({ title: 'Heavy ball', steps: 'x+ = x - eta*∇f(x) + beta*(x - x-)' });

/** With the step (1 - beta) alpha it is momentum as a moving average, m = beta m + (1 - beta) g, x = x - alpha m. */
export const stochasticHeavyBall = method({
  title: 'SGD with momentum',
  steps: 'x+ = x - eta*g(x) + beta*(x - x-)',
});

const WEIGHTS = ['t0 = 1', 't+ = (1 + sqrt(1 + 4*t^2))/2'];

export const nesterov = method({
  title: 'Nesterov accelerated gradient',
  steps: [...WEIGHTS, 'x+ = y - eta*∇f(y)', 'y+ = x+ + (t - 1)/t+*(x+ - x)'],
});

/** With a momentum that is given, such as the constant (sqrt(kappa) - 1)/(sqrt(kappa) + 1) or k/(k + 3). */
export const nesterovWithMomentum = method({
  title: 'Nesterov accelerated gradient, momentum given',
  steps: ['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)'],
});

export const stochasticNesterov = method({
  title: 'SGD with Nesterov momentum',
  steps: ['x+ = y - eta*g(y)', 'y+ = x+ + beta*(x+ - x)'],
});

/** Its momentum is forgotten after every P steps. */
export const restartedNesterov = method({
  title: 'Restarted accelerated gradient',
  steps: [
    't0 = 1',
    's = (1 + sqrt(1 + 4*t^2))/2',
    't+ = 1 if mod(k + 1, P) = 0 else s',
    'x+ = y - eta*∇f(y)',
    'y+ = x+ if mod(k + 1, P) = 0 else x+ + (t - 1)/s*(x+ - x)',
  ],
});

export const fista = method({
  title: 'FISTA',
  steps: [...WEIGHTS, 'x+ = prox(eta*h, y - eta*∇f(y))', 'y+ = x+ + (t - 1)/t+*(x+ - x)'],
});

export const fistaWithMomentum = method({
  title: 'FISTA, momentum given',
  steps: ['x+ = prox(eta*h, y - eta*∇f(y))', 'y+ = x+ + beta*(x+ - x)'],
});

/** For T steps: the smallest worst gap at the last iterate. The iterate is the point asked about. */
export const optimizedGradient = method({
  title: 'Optimized gradient method',
  steps: [
    't0 = 1',
    't+ = (1 + sqrt(1 + (8 if k = T - 1 else 4)*t^2))/2',
    'y+ = x - eta*∇f(x)',
    'x+ = y+ + (t - 1)/t+*(y+ - y) + t/t+*(y+ - x)',
  ],
});

/** For smooth strongly convex functions, rho = 1 - 1/sqrt(kappa). */
export const tripleMomentum = method({
  title: 'Triple momentum',
  steps: [
    'z+ = z + rho^2/(2 - rho)*(z - z-) - (1 + rho)/L*∇f(z + rho^2/((1 + rho)*(2 - rho))*(z - z-))',
    'x+ = z+ + rho^2/(1 - rho^2)*(z+ - z)',
  ],
});

/**
 * For smooth strongly convex functions: no method that sees gradients comes nearer to the minimizer.
 *
 * source  Taylor & Drori, An optimal gradient method for smooth strongly convex minimization, 2022
 */
export const informationTheoreticExact = method({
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
 * For curvatures in [mu, L]: the polynomial of each degree that is smallest there.
 *
 * source  Golub & Varga, Chebyshev semi-iterative methods, successive overrelaxation iterative methods, and second order
 *         Richardson iterative methods, 1961
 */
export const chebyshevIteration = method({
  title: 'Chebyshev semi-iteration',
  steps: [
    'c = (L + mu)/2',
    's = (L - mu)/2',
    'r+ = s/c if k = 0 else 1/(2*c/s - r)',
    'x+ = x - ∇f(x)/c if k = 0 else x + r+*r*(x - x-) - 2*r+/s*∇f(x)',
  ],
});

/** For a quadratic: directions conjugate by its Hessian. One product with it per step. */
export const conjugateGradient = method({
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

/** One sample for both sequences. */
export const acceleratedSgd = method({
  title: 'Accelerated SGD',
  steps: ['y = (x + tau*z)/(1 + tau)', 'x+ = y - eta*g(y)', 'z+ = (1 - tau)*z + tau*y - s*g(y)'],
  where: { s: 'tau/mu' },
});

const where = { c: '1/(k + 2)' };

/** With c = 1/(k + 2), x is the mean of all z. With beta = 0 it averages gradient steps, with beta = 1 it is momentum whose weight grows. */
export const scheduleFree = method({
  title: 'Schedule-free gradient descent',
  steps: ['y = (1 - beta)*z + beta*x', 'z+ = z - eta*∇f(y)', 'x+ = (1 - c)*x + c*z+'],
  where,
});

export const stochasticScheduleFree = method({
  title: 'Schedule-free SGD',
  steps: ['y = (1 - beta)*z + beta*x', 'z+ = z - eta*g(y)', 'x+ = (1 - c)*x + c*z+'],
  where,
});

/** m steps of SGD, of whose way the slow weights go a share. */
export const lookahead = method({
  title: 'Lookahead',
  steps: ['y = x', 'm times: y = y - eta*g(y)', 'x+ = w*y + (1 - w)*x'],
});

/** DiLoCo with exact gradients: what H inner steps of the workers change is the gradient of an outer step with Nesterov's momentum. */
export const outerMomentum = method({
  title: 'Local steps with outer momentum',
  steps: [
    'y_i = x',
    'H times: y_i = y_i - eta*∇f_i(y_i)',
    'd = x - mean_i y_i',
    'v+ = beta*v + d',
    'x+ = x - alpha*(d + beta*v+)',
  ],
});
