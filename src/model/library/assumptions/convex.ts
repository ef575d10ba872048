/** The assumption that the objective is convex. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const convex = assumption({
  axis: 'objective',
  definition: 'Convexity, for every subgradient.',
  holds: 'f(y) >= f(x) + <∇f(x), y - x>',
  implies: [
    implication(['convex@each'], 'convex', () => []),
    // A quadratic with a minimizer has no direction of negative curvature.
    implication(['quadratic', 'minimizer'], 'convex', () => []),
  ],
});
