/** The noise of mini-batches, whose examples are drawn uniformly and with replacement. */

import type { Stream } from '../numerics/random.js';
import type { Noise, Problem } from '../problems/problem.js';

export const drawBatch = (examples: number, size: number, random: Stream): number[] =>
  Array.from({ length: size }, () => random.index(examples));

/** These bounds on a single gradient also hold for a mean of gradients, by convexity. */
const INHERITED = ['unbiased', 'bounded-second-moment', 'bounded-noise', 'surely-bounded-gradient'];

/** Averages the gradients of sampled components. `single` is the noise of sampling one of them. */
export function miniBatches({ components = [], dim }: Problem, single: Noise, size: number): Noise {
  if (size === 1) return single;
  const variance = single.facts['bounded-variance'];
  return {
    facts: {
      ...Object.fromEntries(Object.entries(single.facts).filter(([fact]) => INHERITED.includes(fact))),
      ...(variance && { 'bounded-variance': [variance[0] / size] }),
    },
    constants: single.constants,
    float64(kernels) {
      const functions = components.map((component) => component.float64(kernels));
      const gradient = kernels.floats(dim);
      return (x, out, random) => {
        out.fill(0);
        for (const i of drawBatch(functions.length, size, random)) {
          functions[i].gradient(x, gradient);
          kernels.addScaled(out, 1 / size, gradient);
        }
      };
    },
  };
}
