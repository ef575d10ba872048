import { scenario } from 'boundlab/define';
import { lengthOf, linear, list, positive, real, record } from 'boundlab/functions';

/** `f(x) = <slope, x>`. It is convex and smooth with any declared L, and has no minimum. @experimental */
export const slope = scenario({
  title: 'Linear function',
  formula: 'f(x) = <slope, x>',
  satisfies: ['convex', 'smooth(L)', 'lipschitz(G)'],
  instance: record(
    { slope: list('d', real(-3, 3)), L: positive(0.1, 10), start: list('d', real(-10, 10)) },
    { d: [1, 4] },
  ),

  build({ slope, L, start }) {
    return {
      dim: slope.length,
      start,
      objective: linear(slope),
      // A Lipschitz constant must be positive, and any will do for a constant function.
      constants: { L, G: lengthOf(slope) || 1 },
    };
  },
});
