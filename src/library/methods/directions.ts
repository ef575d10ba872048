import { method } from '../../simulation/method.js';

/** Momentum and decoupled weight decay, in 1/X; none where a theorem does not say so. */
const where = { beta: '0', lambda: '0' };
/** An average that starts as the first gradient. */
const AVERAGE = 'm+ = g(x) if k = 0 else beta*m + (1 - beta)*g(x)';

/** Steps of a given length along the gradient, or its average; where that is 0, none. */
export const normalizedGradientDescent = method({
  title: 'Normalized gradient descent',
  steps: [AVERAGE, 'x+ = (1 - eta*lambda)*x - eta*m+/|m+|'],
  where,
});

/**
 * On samples signSGD, with momentum Signum. A coordinate whose average is 0 stays.
 *
 * source  Bernstein et al., signSGD: compressed optimisation for non-convex problems, 2018
 */
export const signDescent = method({
  title: 'Sign descent',
  steps: ['m+ = beta*m + (1 - beta)*g(x)', 'x+ = (1 - eta*lambda)*x - eta*sign(m+)'],
  where,
});

/** Every coordinate moves by eta against the sign of the mean of b samples. */
export const signSgd = method({
  title: 'signSGD',
  steps: ['j = 1..b', 'x+ = x - eta*sign(mean_j g_j(x))'],
});

/** Workers send the signs of their samples, one bit an entry, and every coordinate moves by eta against the majority; a tie stays. */
export const majorityVote = method({
  title: 'signSGD with majority vote',
  steps: ['i = 1..M', 'x+ = x - eta*sign(sum_i sign(g_i(x)))'],
});

/**
 * Along the s of a unit ball with the least <m, s>: without momentum the steepest descent in that norm. The problem brings the norm:
 * in the spectral norm of matrices it is Muon, in the largest entry sign descent.
 */
export const steepestDirection = method({
  title: 'Steepest descent in a norm',
  steps: [AVERAGE, 'x+ = (1 - eta*lambda)*x + eta*steepest(m+)'],
  where,
});

/** Gradient descent with the step 1/C, in the norm that the problem brings. */
export const steepestByCurvature = method({
  title: 'Steepest descent with the step of the curvature',
  steps: ['s = steepest(∇f(x))', 'x+ = x - <∇f(x), s>/C*s'],
});

/**
 * Two averages: what the step follows, and what is remembered. The problem brings the norm: in the largest entry steps are signs, as
 * published.
 *
 * source  Chen et al., Symbolic discovery of optimization algorithms, 2023
 */
export const lion = method({
  title: 'Lion',
  steps: [
    'd = g(x)',
    'q = d if k = 0 else m',
    'x+ = (1 - eta*lambda)*x + eta*steepest(beta1*q + (1 - beta1)*d)',
    'm+ = beta2*q + (1 - beta2)*d',
  ],
  where: { lambda: '0' },
});
