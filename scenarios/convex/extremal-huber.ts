import { scenario } from 'boundlab/define';
import { count, huberLink, positive, record, safelyAbove, separable } from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';

/**
 * The worst smooth convex function for `steps` iterations of gradient descent with the step size h/L. It is a Huber
 * function with the kink `D/(2*steps*h + 1)`, started at distance D from its minimizer 0.
 *
 * @experimental
 * @see Drori and Teboulle (2014), arXiv:1206.3209.
 */
export const extremalHuber = scenario({
  title: 'Huber function with its kink where the last step lands',
  formula: `f(x) = L*huber(x, D/(2*steps*h + 1)), ${HUBER}`,
  satisfies: ['convex', 'smooth(L)', 'lipschitz(G)', 'minimizer', 'nonnegative'],
  instance: record({ steps: count(1, 60), h: positive(0.05, 2), L: positive(0.1, 10), D: positive(0.1, 10) }),

  build({ steps, h, L, D }) {
    const kink = D / (2 * steps * h + 1);
    return {
      dim: 1,
      start: [D],
      minimizer: [0],
      minimum: 0,
      objective: separable(huberLink(kink), [L]),
      constants: { L, G: safelyAbove(L * kink) },
    };
  },
});
