/**
 * Detects whether a linear term (a tilt) can be moved between two functions without changing a performance estimation
 * problem. The problem's objective and constraints are forms: affine functions of the Gram matrix and the function
 * values.
 */

import type { UnknownFunction } from '../functions/unknownFunction.ts';
import type { Affine } from './affine.ts';

/** The rounding error of a sum, relative to its terms. */
const ROUNDING = 1e-11;

/** A sum that also tracks the magnitude of its terms. */
class Sum {
  private total = 0;
  private size = 0;

  add(term: number): this {
    this.total += term;
    this.size += Math.abs(term);
    return this;
  }

  get vanishes(): boolean {
    return Math.abs(this.total) <= ROUNDING * this.size;
  }

  get settled(): number {
    return this.vanishes ? 0 : this.total;
  }
}

const along = (gramVector: readonly number[], v: ReadonlyMap<number, number>): Sum =>
  gramVector.reduce((sum, coefficient, i) => sum.add(coefficient * (v.get(i) ?? 0)), new Sum());

/**
 * Returns the multiple of c by which each basis vector changes if c is added to the gradients of f, and subtracted from
 * those of h.
 */
export function tiltDirection(f: UnknownFunction, h: UnknownFunction): Map<number, number> {
  const moved = new Map<number, number>();
  for (const part of [f, h])
    for (const { g } of part.points) {
      const own = g.flatMap((coefficient, i) => (coefficient !== 0 ? [i] : []));
      if (own.length === 1 && !moved.has(own[0])) moved.set(own[0], (part === f ? 1 : -1) / g[own[0]]);
    }
  return moved;
}

/**
 * Tests whether replacing f and h by f + <c, x - x*> and h - <c, x - x*> leaves every form unchanged. Then the gradient
 * of f at x* can be taken to be zero. It also should be, because otherwise the optimal set is unbounded and the dual
 * has no interior.
 *
 * The change adds c to all (sub)gradients of f, subtracts it from those of h, and leaves the points where they are.
 *
 * @param forms - All forms of the SDP.
 */
export function tiltable(
  forms: readonly Affine[],
  functions: readonly UnknownFunction[],
  f: UnknownFunction,
  h: UnknownFunction,
): boolean {
  const moved = tiltDirection(f, h);
  const signOf = (func: UnknownFunction): number => (func === f ? 1 : func === h ? -1 : 0);
  const signed = functions.flatMap((func) => func.points.map((point) => ({ ...point, sign: signOf(func) })));
  /** The change of each function value, as a linear form in c, after the change of the vectors is accounted for. */
  const shift = new Map<number, readonly number[]>();
  for (const { x, f: value, sign } of signed) {
    const [m] = [...value.free.keys()].filter((unknown) => !shift.has(unknown));
    if (sign === 0 || m === undefined) continue;
    const rest = x.map((coefficient) => new Sum().add(sign * coefficient));
    value.eachEntry((i, j, entry) => {
      rest[i]?.add(-entry * (moved.get(j) ?? 0));
      rest[j]?.add(-entry * (moved.get(i) ?? 0));
    });
    for (const [other, weight] of value.free)
      if (other !== m) shift.get(other)?.forEach((coefficient, i) => void rest[i]?.add(-weight * coefficient));
    shift.set(
      m,
      rest.map((sum) => sum.settled),
    );
  }
  const consistent = signed.every(({ x, g, sign }) => along(g, moved).add(-sign).vanishes && along(x, moved).vanishes);
  return consistent && forms.every((form) => unmoved(form, moved, shift));
}

/** Tests whether the terms of a form that are linear and quadratic in c vanish. */
function unmoved(
  form: Affine,
  moved: ReadonlyMap<number, number>,
  shift: ReadonlyMap<number, readonly number[]>,
): boolean {
  const linear: Sum[] = [];
  const add = (i: number, term: number): void => void (term !== 0 && (linear[i] ??= new Sum()).add(term));
  const quadratic = new Sum();
  form.eachEntry((i, j, value) => {
    const vi = moved.get(i) ?? 0;
    const vj = moved.get(j) ?? 0;
    add(i, vj * value);
    add(j, vi * value);
    quadratic.add(vi * vj * value);
  });
  for (const [m, value] of form.free) shift.get(m)?.forEach((coefficient, i) => add(i, value * coefficient));
  return quadratic.vanishes && linear.every((rest) => rest.vanishes);
}
