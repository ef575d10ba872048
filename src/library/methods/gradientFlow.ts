import { method } from '../../simulation/method.js';

/** dx/dt = -grad f(x), seen at the times tau, 2 tau, ...: gradient descent with infinitely short steps. */
export const gradientFlow = method({
  title: 'Gradient flow',
  latex: '\\dot x = -\\nabla f(x),\\; x_k = x(k\\tau)',
  parameters: { interval: ['scalar', 'tau'] },
  init:
    ({ oracle }, { interval }) =>
    (x) =>
      oracle.flow(x, interval, x),
});
