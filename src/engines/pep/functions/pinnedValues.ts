/**
 * Removes from a performance estimation problem the freedom to add a constant to a function. A form is an affine
 * function of the problem's variables, and its `free` part has the coefficients of the scalar ones.
 */

import type { Condition } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import type { UnknownFunction } from './unknownFunction.ts';

/**
 * Fixes the first value of a function at 0 if only differences of its values matter. Otherwise the solution would not
 * be unique.
 *
 * @param forms - All forms of the SDP.
 */
export function pinnedValues(functions: readonly UnknownFunction[], forms: readonly Affine[]): Condition[] {
  return functions.flatMap(({ symbol, points }) => {
    const [first] = points[0]?.f.free.keys() ?? [];
    if (first === undefined) return [];
    /** The change of each scalar variable when 1 is added to the function. */
    const shift = new Map<number, number>();
    for (const { f } of points) {
      const own = [...f.free.keys()].findLast((m) => !shift.has(m));
      if (own !== undefined) shift.set(own, (1 - along(f, shift)) / f.free.get(own)!);
    }
    const isSame = points.every(({ f }) => along(f, shift) === 1) && forms.every((form) => along(form, shift) === 0);
    return isSame ? [{ form: Affine.value(first), is: '=', name: `first value of ${symbol}` }] : [];
  });
}

/** Returns the change of a form, rounded to an integer if it is one up to rounding. */
function along({ free }: Affine, shift: ReadonlyMap<number, number>): number {
  let sum = 0;
  let size = 0;
  for (const [m, weight] of free) {
    const term = weight * (shift.get(m) ?? 0);
    sum += term;
    size += Math.abs(term);
  }
  const nearest = Math.round(sum);
  return Math.abs(sum - nearest) <= 1e-12 * size ? nearest : sum;
}
