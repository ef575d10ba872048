import { scenario } from 'boundlab/define';
import { lengthOf, maxOfAffineObjective, record } from 'boundlab/functions';
import { maxOfAffineProximal } from '../shared/functions/polyhedra.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = ({ slopes, offsets, vector }: Fields, sizes: Lengths) =>
  record({ slopes, offsets, start: vector }, { d: sizes.d, m: sizes.m });

/**
 * `f(x) = max(0, max_i (<slopes_i, x> - offsets_i))` with nonnegative offsets, and its proximal step. G is the largest
 * norm of a slope, or 1 if f is 0. These functions interpolate any convex function with a minimizer at finitely many
 * points.
 * @experimental
 */
export const convexInterpolant = scenario({
  title: 'Convex interpolant',
  formula: 'f(x) = max(0, <slopes_i, x> - offsets_i)',
  satisfies: ['convex', 'lipschitz(G)', 'proximable', 'minimizer'],
  // Random instances are small, but the large ones that performance estimation constructs are accepted too.
  instance: wide(shape),

  build({ slopes, offsets, start }) {
    const flat = start.map(() => 0);
    const rows = [...slopes, flat];
    const b = [...offsets, 0];
    const { prox } = maxOfAffineProximal(rows, b);
    return {
      dim: start.length,
      start,
      minimizer: flat,
      minimum: 0,
      objective: maxOfAffineObjective(rows, b),
      proximalPoint: prox,
      constants: { G: Math.max(...rows.map(lengthOf)) || 1 },
    };
  },
});
