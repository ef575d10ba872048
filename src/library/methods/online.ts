import { method } from '../../simulation/method.js';

/** One gradient per round, of the loss of that round. */
export const onlineGradientDescent = method({
  title: 'Online gradient descent',
  steps: 'x+ = proj(x - eta*∇l(x))',
});

/** Mirror descent with the entropy, on distributions. */
export const exponentiatedGradient = method({
  title: 'Exponentiated gradient',
  steps: ['w = x*exp(-eta*∇l(x))', 'x+ = |x|_1/|w|_1*w'],
});
