/**
 * Tests that an assumption about the feasible set only, such as `lipschitz(G)@set`, is not used outside of it.
 *
 * The points that are known to be feasible are those of the indicator function h: x_0, x* and each projection. So are
 * their convex combinations, such as an average of the iterates. The extrapolation y = x_1 + (x_1 - x_0)/2 is not, and
 * nothing bounds the gradient there.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { minus, same, sizeOf } from '../gram/gramVector.ts';
import type { Premises } from '../query/premises.ts';
import type { Functions } from './functions.ts';

type Point = readonly number[];

/** The rounding error of a weight, and of a coefficient relative to the largest. */
const ROUNDING = 1e-10;

/** @throws {@link UnsupportedError} if f or a component is queried at a point that may be infeasible. */
export function expectFeasibleQueries({ f, h, components, constrained }: Functions, premises: Premises): void {
  const [onSet] = premises.about('set');
  if (!onSet) return;
  const feasible = constrained && h ? h.points.map(({ x }) => x) : [];
  const queries = [...(f ? [f] : []), ...components].flatMap(({ points }) => points);
  if (queries.every(({ x }) => isInHull(x, feasible))) return;
  throw new UnsupportedError(
    `it assumes ${onSet.text}, but the method or the claim evaluates f at a point that may be outside the feasible set`,
    'Project that point, or assume the property everywhere',
  );
}

const lastIndex = (x: Point): number => x.findLastIndex((coefficient) => coefficient !== 0);

/** Each projection adds a basis vector, so the weights follow by back substitution. The point x* is the origin. */
function isInHull(x: Point, points: readonly Point[]): boolean {
  if (points.some((point) => same(point, x))) return true;
  let rest = x;
  let total = 0;
  for (let i = x.length - 1; i >= 0; i--) {
    if (Math.abs(rest[i]) <= ROUNDING * sizeOf(x)) continue;
    const vertex = points.find((point) => lastIndex(point) === i);
    const weight = vertex ? rest[i] / vertex[i] : -1;
    if (!vertex || weight < 0) return false;
    rest = minus(rest, vertex, weight);
    total += weight;
  }
  return total <= 1 + ROUNDING && (total >= 1 - ROUNDING || points.some((point) => lastIndex(point) < 0));
}
