/**
 * Adds to a performance estimation problem the assumptions on a sum of functions that do not follow from those on its
 * terms, such as the strong convexity of a mean of convex functions.
 */

import { type Condition, conditionsOf, type InterpolationPoint } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import { accumulate, type GramVector, same } from '../gram/gramVector.ts';
import { type Functions, type Summand, summandsOf } from './functions.ts';

/** Why the worst case is then only an upper bound. */
export const SUM_RELAXATION =
  'what is assumed of the sum is imposed at the points only: necessary, not known to suffice';

/**
 * Returns the interpolation conditions of f as a sum, at the points where every term is known, and the number of pairs.
 * For a difference of functions with the minimizer x*, it also imposes f >= f*.
 */
export function sumConditions(
  functions: Functions,
  space: GramSpace,
  isAttained: boolean,
): { readonly pairs: number; readonly conditions: readonly Condition[] } {
  const terms = summandsOf(functions);
  if (terms.some(({ map }) => map)) return { pairs: 0, conditions: [] };
  const isDifference = isAttained && terms.some(({ weight }) => weight < 0);
  if (!functions.sum && !isDifference) return { pairs: 0, conditions: [] };
  const points = sumsOf(terms);
  const fresh = (size?: number): GramVector => space.fresh(size).slice(1);
  const ofClass = functions.sum ? [...conditionsOf(functions.sum.conditions, points, false, fresh)] : [];
  return {
    pairs: points.length ** 2,
    conditions: [...ofClass, ...(isDifference ? lowerBoundConditions(points, terms) : [])],
  };
}

function sumsOf([first, ...others]: readonly Summand[]): InterpolationPoint[] {
  return first.part.points.flatMap((point) => {
    const there = others.map(({ part }) => part.points.find(({ x }) => same(x, point.x)));
    if (!there.every((point) => point !== undefined)) return [];
    const g: GramVector = [];
    const f = new Affine();
    [point, ...there].forEach((part, i) => {
      const { weight } = [first, ...others][i];
      accumulate(g, weight, part.g);
      f.plus(weight, part.f);
    });
    return [{ name: `sum at ${point.name}`, x: point.x, g, f }];
  });
}

/** Returns f - |∇f|^2/(2*L) >= f* = 0 at each point, where L is the largest possible curvature of the difference. */
function lowerBoundConditions(points: readonly InterpolationPoint[], terms: readonly Summand[]): Condition[] {
  const L = terms.reduce((sum, { part, weight }) => {
    const {
      curvature: [mu, most] = [part.chosen.conditions.below ?? Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY],
    } = part.chosen.conditions;
    return sum + weight * (weight < 0 ? mu : most);
  }, 0);
  return points.map(({ name, f, g }) => ({
    form: new Affine().plus(-1, f).plusInner(Number.isFinite(L) ? 1 / (2 * L) : 0, g, g),
    is: '<=',
    name: `${name} above f*`,
  }));
}
