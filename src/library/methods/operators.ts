import { method } from '../../simulation/method.js';

/** Gradient descent-ascent where A = (grad_u phi, -grad_v phi). */
export const forwardStep = method({ title: 'Forward step', steps: 'x+ = x - eta*A(x)' });

/** Gradient descent-ascent whose players take turns. */
export const alternatingSteps = method({
  title: 'Alternating descent-ascent',
  steps: ['w = x - eta*A(x)', 'x+ = w - eta*B(w)'],
});

/** Two values per step. */
export const extragradient = method({
  title: 'Extragradient',
  steps: ['w = x - eta*A(x)', 'x+ = x - eta*A(w)'],
});

/** Popov's method, with one value per step. */
export const optimisticGradient = method({
  title: 'Optimistic descent-ascent',
  steps: 'x+ = x - eta*(2*A(x) - A(x-))',
});

/** One resolvent per step. */
export const resolventIteration = method({
  title: 'Proximal point method for operators',
  steps: 'x+ = prox(eta*A, x)',
});

/** y tends to a zero of A + B. One resolvent of each per step. */
export const douglasRachford = method({
  title: 'Douglas-Rachford splitting',
  steps: ['y = prox(eta*B, x)', 'x+ = x + theta*(prox(eta*A, 2*y - x) - y)'],
});

export const krasnoselskiiMann = method({
  title: 'Krasnoselskii-Mann iteration',
  steps: 'x+ = (1 - w)*x + w*T(x)',
});

export const halpern = method({ title: 'Halpern iteration', steps: 'x+ = a*x0 + (1 - a)*T(x)' });
