import { method } from '../../simulation/method.js';

/** x_{k+1} = x_k - eta_k g(x_{k-tau}), with x_{-1} = ... = x_{-tau} = x_0; without noise g is the gradient. */
export const delayedGradientDescent = method({
  title: 'Gradient descent with a fixed delay',
  latex: 'x_{k+1} = x_k - \\eta_k g_k(x_{k-\\tau})',
  parameters: { eta: ['schedule', 'eta'], tau: ['integer', 'tau'] },

  init({ space, oracle, start, streams }, { eta: stepSize, tau: delay }) {
    const grad = space.zeros();
    const stream = streams.of('sample');
    /** past[j] = x_{k-1-j} */
    const past = Array.from({ length: delay }, () => space.zeros());
    for (const x of past) space.copy(x, start);
    const step = (x: typeof start, k: number): void => {
      oracle.sample(past.at(-1) ?? x, grad, stream);
      for (let j = delay - 1; j > 0; j--) space.copy(past[j], past[j - 1]);
      if (delay > 0) space.copy(past[0], x);
      space.subtractScaled(x, stepSize(k), grad);
    };
    return { step, views: { past } };
  },
});
