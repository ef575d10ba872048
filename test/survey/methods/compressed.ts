/** The pseudocode of the methods that send compressed gradients to a server. */
import { addScaled, meanVector, tabulate } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import { compress, EXAMPLES, lossGradient, minus, randomOf, sample, ZERO } from './problem.ts';
import { decreasing, pseudocode } from './pseudocode.ts';

export const COMPRESSED = [
  pseudocode(methods.errorFeedback, { eta: decreasing(0.2) }, ({ eta }) => {
    const stream = randomOf();
    let memory = ZERO;
    return (x, k, random) => {
      const corrected = addScaled(memory, eta(k), sample(x, random));
      const message = compress(corrected, stream);
      memory = minus(corrected, message);
      return minus(x, message);
    };
  }),

  pseudocode(methods.compressedGradientDescent, { eta: 0.1 }, ({ eta }) => {
    const streams = tabulate(EXAMPLES, randomOf);
    return (x) => {
      const messages = streams.map((stream, i) => compress(lossGradient(i, x), stream));
      return addScaled(x, -eta, meanVector(messages));
    };
  }),

  // The estimates start at 0, so the first iteration only computes the initial estimates C(∇f_i(x_0)) of the paper.
  pseudocode(methods.zeroStartEf21, { eta: 0.1 }, ({ eta }) => {
    const streams = tabulate(EXAMPLES, randomOf);
    let estimates = streams.map(() => ZERO);
    let serverEstimate = ZERO;
    return (x) => {
      const next = addScaled(x, -eta, serverEstimate);
      const messages = estimates.map((g, i) => compress(minus(lossGradient(i, next), g), streams[i]));
      estimates = estimates.map((g, i) => addScaled(g, 1, messages[i]));
      serverEstimate = addScaled(serverEstimate, 1, meanVector(messages));
      return next;
    };
  }),

  pseudocode(methods.diana, { eta: 0.1, alpha: 0.4 }, ({ eta, alpha }) => {
    const streams = tabulate(EXAMPLES, randomOf);
    let shifts = streams.map(() => ZERO);
    let serverShift = ZERO;
    return (x) => {
      const messages = shifts.map((h, i) => compress(minus(lossGradient(i, x), h), streams[i]));
      const estimate = addScaled(serverShift, 1, meanVector(messages));
      shifts = shifts.map((h, i) => addScaled(h, alpha, messages[i]));
      serverShift = addScaled(serverShift, alpha, meanVector(messages));
      return addScaled(x, -eta, estimate);
    };
  }),
];
