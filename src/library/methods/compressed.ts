import { method } from '../../simulation/method.js';

/** SGD that remembers what the compressor held back, to be sent with the next step. */
export const errorFeedback = method({
  title: 'SGD with error feedback',
  steps: ['p = eta*g(x) + e', 'x+ = x - C(p)', 'e+ = p - C(p)'],
});

/** Every worker sends its compressed gradient, each with draws of its own. */
export const compressedGradientDescent = method({
  title: 'Distributed compressed gradient descent',
  steps: 'x+ = x - eta*mean_i C_i(∇f_i(x))',
});

/** Workers send the compressed difference that their estimates are off by. These start at zero. */
export const ef21 = method({
  title: 'EF21',
  steps: ['x+ = x - eta*mean_i v_i', 'v_i+ = v_i + C_i(∇f_i(x+) - v_i)'],
});

/** Workers send what their gradients differ by from estimates, which move a share alpha of the way. These start at zero. */
export const diana = method({
  title: 'DIANA',
  steps: ['q_i = C_i(∇f_i(x) - v_i)', 'x+ = x - eta*mean_i (v_i + q_i)', 'v_i+ = v_i + alpha*q_i'],
});
