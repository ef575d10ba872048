/** The assumption that the objective is strongly convex. */

import { assumption } from '../../problems/assumption.ts';
import { forEachFunction, implication } from '../../problems/facts.ts';

export const stronglyConvex = assumption({
  axis: 'objective',
  definition: 'Strong convexity with modulus mu.',
  holds: 'f(y) >= f(x) + <∇f(x), y - x> + mu/2*|y - x|^2',
  constants: { mu: 'lower' },
  implies: [
    ...forEachFunction('strongly-convex', 'convex', () => []),
    ...forEachFunction('strongly-convex', 'pl', ([mu]) => [mu]),
    implication(['strongly-convex@each'], 'strongly-convex', ([mu]) => [mu]),
  ],
});
