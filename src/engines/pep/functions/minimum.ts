/**
 * Imposes the optimality conditions at x* in a performance estimation problem. Gradients are lists of coefficients in
 * the basis of the Gram matrix.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Condition } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import { accumulate, type GramVector, times } from '../gram/gramVector.ts';
import { type Functions, type Summand, summandsOf } from './functions.ts';
import type { UnknownFunction } from './unknownFunction.ts';

/** A function `part` whose gradient at x* is the basis vector number `slope`, and the function `by` that cancels it. */
export interface Balanced {
  readonly part: UnknownFunction;
  readonly by: UnknownFunction;
  readonly slope: number;
}

/**
 * Imposes stationarity: the subgradients at x* sum to zero. The values at x* are set to 0, which only shifts the
 * functions.
 *
 * @returns The functions whose gradient at x* may be nonzero.
 */
export function minimize(functions: Functions, space: GramSpace, interpolation: boolean): Balanced[] {
  const { h } = functions;
  const balanced: Balanced[] = [];
  const opposite: GramVector = [];
  const terms: readonly Summand[] = [...summandsOf(functions), ...(h ? [{ part: h, weight: 1 }] : [])];
  // Terms with a linear map come first, so that a plain term can cancel their gradients.
  const all = [...terms.filter(({ map }) => map), ...terms.filter(({ map }) => !map)];
  all.forEach(({ part, weight, map }, i) => {
    const isLast = i === all.length - 1;
    if (map && !interpolation) {
      const slope = space.size.basis;
      const g = space.fresh().slice(1);
      part.minimizedAt(g);
      if (isLast) map.setTranspose(slope, times(-1 / (weight * g[slope]), opposite));
      else accumulate(opposite, weight, map.transpose(g));
      return;
    }
    if (isLast || interpolation) {
      part.minimizedAt(interpolation ? [] : times(-1 / weight, opposite));
      return;
    }
    balanced.push({ part, by: all[all.length - 1].part, slope: space.size.basis });
    const g = space.fresh().slice(1);
    part.minimizedAt(g);
    accumulate(opposite, weight, g);
  });
  return balanced;
}

/** Returns the constraint mean_i |g_i|^2 <= sigma2 on the gradients at x*, which are the components' first points. */
export function varianceAtMinimizer({ components }: Functions, sigma2: number): Condition {
  if (components.length === 0)
    throw new UnsupportedError('the theorem bounds the variance at x*, but assumes nothing about the components');
  const form = new Affine(-sigma2);
  for (const { points } of components) form.plusInner(1 / components.length, points[0].g, points[0].g);
  return { form, is: '<=', name: 'variance at x*' };
}

/** Makes x* a zero of the sum of the operators, including the normal cone of a feasible set. */
export function settle({ operators, h }: Functions, space: GramSpace): void {
  const [first, second] = [...Object.values(operators), ...(h ? [h] : [])];
  const g = second ? space.fresh().slice(1) : [];
  first?.minimizedAt(g);
  second?.minimizedAt(times(-1, g));
}
