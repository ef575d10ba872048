import { scenario } from 'boundlab/define';
import { boxSet, integer, list, positive, real, record, table } from 'boundlab/functions';
import { linearLosses } from '../shared/functions/linearLosses.ts';

/**
 * The online losses `l_t(x) = <slopes_t, x>` on the box `[-radius, radius]^d`, repeated cyclically. The best fixed
 * decision is the vertex opposite to their sum. `start` is in units of the radius.
 * @experimental
 */
export const linearOnBox = scenario({
  title: 'Linear losses on a box',
  formula: 'the i-th loss is <slopes_i, x> for |x_j| <= radius; the slopes repeat',
  satisfies: [
    'online-losses',
    'unconstrained-losses',
    'box(Dinf)',
    'bounded-set(diam)',
    'lipschitz-losses(G)',
    'coordinate-lipschitz-losses(Ginf)',
  ],
  instance: record(
    { radius: positive(0.1, 10), slopes: table('period', 'd', integer(-4, 4)), start: list('d', real(-1, 1)) },
    { period: [1, 6], d: [1, 4] },
  ),

  build({ radius, slopes, start }) {
    const dim = start.length;
    const side = 2 * radius;
    return {
      dim,
      start: start.map((xi) => radius * xi),
      proximal: boxSet(new Array<number>(dim).fill(-radius), new Array<number>(dim).fill(radius)),
      // The callback gives the best total loss, -radius*|total|_1, with the operations of the arithmetic A.
      losses: linearLosses(slopes, (A, total) =>
        total.reduce((sum, slope) => A.sub(sum, A.mul(A.of(radius), A.abs(slope))), A.of(0)),
      ),
      constants: {
        Dinf: side,
        diam: side * Math.sqrt(dim) * (1 + 2 * Number.EPSILON),
        G: Math.max(...slopes.map((slope) => Math.hypot(...slope))) * (1 + 2 * Number.EPSILON) || 1,
        Ginf: Math.max(...slopes.flat().map(Math.abs)) || 1,
      },
    };
  },
});
