/**
 * Normalizes a real run in the same way as its semidefinite program (SDP), before the run is substituted into it.
 *
 * For a sum f + h, the SDP may assume ∇f(x*) = 0, because a linear term (a tilt) can be moved from f to h. See
 * `gram/tilt.ts`.
 */

import type { InterpolationPoint } from '../classes/functionClass.ts';
import type { FormulatedPep } from '../formulate.ts';
import { plus } from './reals.ts';
import type { RecoveredUnknowns } from './unknowns.ts';

/**
 * Moves a linear function from one function to another wherever the SDP takes the gradient of the first at x* to be
 * zero. The points stay, and the gradients and values change.
 */
export function untilt({ tilted }: Pick<FormulatedPep, 'tilted'>, unknowns: RecoveredUnknowns): void {
  const { basis, values, concrete } = unknowns;
  const { A } = concrete;
  for (const { part, by } of tilted) {
    const [{ g: slope }] = part.points;
    if (!unknowns.isKnown(slope)) continue;
    const tilt = unknowns.along(slope);
    const points = [part, by].flatMap((of) => of.points.map((point) => ({ ...point, sign: of === part ? 1 : -1 })));
    // Points are combinations of gradients, so they are evaluated before any gradient changes.
    const heights = points.map(({ x, f, sign }) => {
      const linearTerm = x.reduce((sum, a, i) => (a === 0 ? sum : sum + a * concrete.dot(basis.get(i)!, tilt)), 0);
      return unknowns.read(f) - sign * linearTerm;
    });
    const moved = new Set<number>();
    for (const { g, sign } of points) {
      const [i, more] = own(g);
      if (i === undefined || more !== undefined || moved.has(i)) continue;
      moved.add(i);
      basis.set(i, plus(A, basis.get(i)!, A.of(-sign / g[i]), tilt));
    }
    const settled = new Set<number>();
    for (const [p, { f }] of points.entries()) {
      const [own] = [...f.free].filter(([m]) => values.has(m) && !settled.has(m));
      if (!own) continue;
      const [m, factor] = own;
      settled.add(m);
      values.set(m, values.get(m)! + (heights[p] - unknowns.read(f)) / factor);
    }
  }
}

const own = (g: InterpolationPoint['g']): number[] => g.flatMap((a, i) => (a !== 0 ? [i] : []));
