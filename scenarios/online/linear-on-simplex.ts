/** Online linear optimization on the probability simplex. */

import { scenario } from 'boundlab/define';
import { real, record, type ScenarioProblem, simplexSet, table } from 'boundlab/functions';
import { linearLosses } from '../shared/functions/linearLosses.ts';

const SIZES = { period: [1, 6], d: [2, 6] } as const;

/**
 * Linear losses on the simplex, the list repeated for ever, from the uniform distribution; the best decision is a
 * corner.
 */
function onSimplex(slopes: readonly (readonly number[])[]): ScenarioProblem {
  const dim = slopes[0].length;
  const up = 1 + 2 * Number.EPSILON;
  return {
    dim,
    start: new Array<number>(dim).fill(1 / dim),
    proximal: simplexSet,
    losses: linearLosses(slopes, (A, total) => total.reduce((a, b) => (A.compare(b, a) < 0 ? b : a))),
    constants: {
      R: 1,
      diam: Math.SQRT2,
      G: Math.max(...slopes.map((slope) => Math.hypot(...slope))) * up,
      Ginf: Math.max(...slopes.flat().map(Math.abs)),
    },
  };
}

/** The online losses `l_t(x) = <slopes_t, x>` on the simplex, with entries of either sign. @experimental */
export const linearOnSimplex = scenario({
  title: 'Linear losses on the simplex',
  formula: 'the i-th loss is <slopes_i, x> on the simplex; the slopes repeat',
  satisfies: [
    'online-losses',
    'simplex(R)',
    'bounded-set(diam)',
    'lipschitz-losses(G)',
    'coordinate-lipschitz-losses(Ginf)',
  ],
  instance: record({ slopes: table('period', 'd', real(-1, 1)) }, SIZES),
  build: ({ slopes }) => onSimplex(slopes),
});

/** Prediction with expert advice: `l_t(x) = <losses_t, x>` on the simplex, with losses in [0, 1]. @experimental */
export const experts = scenario({
  title: 'Expert advice, losses in [0, 1]',
  formula: 'the i-th loss is <losses_i, x> on the simplex; the losses repeat',
  satisfies: [
    'online-losses',
    'simplex(R)',
    'bounded-set(diam)',
    'lipschitz-losses(G)',
    'coordinate-lipschitz-losses(Ginf)',
    'bounded-losses(M)',
  ],
  instance: record({ losses: table('period', 'd', real(0, 1)) }, SIZES),

  build({ losses }) {
    const problem = onSimplex(losses);
    return { ...problem, constants: { ...problem.constants, M: Math.max(...losses.flat()) } };
  },
});
