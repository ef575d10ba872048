import { method } from '../../simulation/method.js';

/** One sweep: x = x - eta (d_i f(x)) e_i for i = 1, ..., n in turn. */
export const cyclicCoordinateDescent = method({
  title: 'Cyclic coordinate descent',
  latex: 'x \\leftarrow x - \\eta\\,\\partial_i f(x)\\, e_i,\\; i = 1, \\dots, n',
  parameters: { eta: ['scalar', 'eta'] },

  init({ space, oracle }, { eta: stepSize }) {
    const derivative = space.zeros();
    return (x) => {
      for (let i = 0; i < oracle.coordinates; i++) {
        oracle.partialGradient(i, x, derivative);
        space.subtractScaled(x, stepSize, derivative);
      }
    };
  },
});
