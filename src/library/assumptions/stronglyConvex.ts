import { assumption } from '../../problems/assumption.js';
import { rule } from '../../problems/facts.js';

export const stronglyConvex = assumption({
  axis: 'objective',
  definition: 'f lies above a parabola of curvature mu that touches it, wherever that is.',
  holds: 'f(y) >= f(x) + <∇f(x), y - x> + mu/2*|y - x|^2',
  constants: { mu: 'lower' },
  implies: [
    rule(['strongly-convex'], 'convex', () => []),
    rule(['strongly-convex'], 'pl', ([mu]) => [mu]),
    rule(['strongly-convex@each'], 'strongly-convex', ([mu]) => [mu]),
    rule(['strongly-convex@each'], 'convex@each', () => []),
  ],
});
