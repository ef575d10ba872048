import { scenario } from 'boundlab/define';
import { huberLink, positive, real, record, safelyBelow, separable } from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';
import { huberFlow, separableFlow } from '../shared/functions/flows.ts';

/**
 * The Huber function of one variable: `L/2*x^2` for `|x| <= kink`, and `L*kink*|x| - L/2*kink^2` otherwise. It attains
 * the bounds of gradient descent on smooth convex functions if the last iterate is at the kink.
 *
 * @example
 * on(huber({ L: 1, kink: 1 / 3, start: 1 }), { T: 1 });
 */
export const huber = scenario({
  title: 'Huber function of one variable',
  formula: `f(x) = L*huber(x, kink), ${HUBER}`,
  satisfies: [
    'convex',
    'smooth(L)',
    'lipschitz(G)',
    'minimizer',
    'nearest-minimizer',
    'quadratic-growth(mu)',
    'flowing',
    'nonnegative',
  ],
  instance: record({ L: positive(0.1, 10), kink: positive(1e-4, 10), start: real(-10, 10) }),

  build({ L, kink, start }) {
    // f(x)/x^2 decreases with |x|, so its minimum over the initial sublevel set is at the initial point.
    const ratio = Math.min(1, kink / Math.abs(start));
    const growth = start === 0 ? L : safelyBelow(L * ratio * (2 - ratio));
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(huberLink(kink), [L]),
      flow: separableFlow([huberFlow(L, kink)]),
      constants: { L, G: L * kink, mu: growth },
    };
  },
});
