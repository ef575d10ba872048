import type { Condition } from '../classes/functionClass.js';
import { Affine } from '../gram/affine.js';
import type { UnknownFunction } from './unknownFunction.js';

/**
 * A number may be added to a function of which only differences of values matter, and the solver would not know which to take: the
 * first value of such a function is 0.
 *
 * @param forms  everything the program consists of
 */
export function pinnedValues(functions: readonly UnknownFunction[], forms: readonly Affine[]): Condition[] {
  return functions.flatMap(({ letter, points }) => {
    const [first] = points[0]?.f.free.keys() ?? [];
    if (first === undefined) return [];
    /** By how much each value grows when the function does by 1. */
    const shift = new Map<number, number>();
    for (const { f } of points) {
      const own = [...f.free.keys()].findLast((m) => !shift.has(m));
      if (own !== undefined) shift.set(own, (1 - along(f, shift)) / f.free.get(own)!);
    }
    const isSame = points.every(({ f }) => along(f, shift) === 1) && forms.every((form) => along(form, shift) === 0);
    return isSame ? [{ form: Affine.value(first), is: '=', name: `first value of ${letter}` }] : [];
  });
}

/** How much a form grows, up to rounding. */
function along({ free }: Affine, shift: ReadonlyMap<number, number>): number {
  let [sum, size] = [0, 0];
  for (const [m, weight] of free) {
    const term = weight * (shift.get(m) ?? 0);
    sum += term;
    size += Math.abs(term);
  }
  const whole = Math.round(sum);
  return Math.abs(sum - whole) <= 1e-12 * size ? whole : sum;
}
