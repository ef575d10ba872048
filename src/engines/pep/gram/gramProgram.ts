/**
 * Converts the objective and the constraints of a performance estimation problem to a well-scaled semidefinite program
 * (SDP). They are given as forms, which are affine functions of the Gram matrix and of the function values.
 */

import { unrounded } from '../../../numerics/exact/scaledFraction.ts';
import { pow } from '../../../numerics/pow.ts';
import { type LinearForm, type Sdp, unitOf } from '../../../numerics/sdp/sdp.ts';
import type { Balanced } from '../functions/minimum.ts';
import type { Affine, EditableForm } from './affine.ts';
import type { GramSpace, GramUnits } from './gramSpace.ts';
import type { AffineProgram } from './homogeneous.ts';

/** An SDP that is scaled so that its variables are of order 1. */
export interface GramProgram {
  readonly sdp: Sdp;
  /** The column of the Gram matrix for each basis vector that is used. */
  readonly position: ReadonlyMap<number, number>;
  /** The scale of each function value. */
  readonly heights: readonly number[];
}

/** Returns the SDP over the basis vectors that some form uses, without those that are taken to be zero. */
export function gramProgram(
  program: AffineProgram,
  space: GramSpace,
  tilted: readonly Balanced[],
  { value: unit }: GramUnits,
): GramProgram {
  const inside = (form: Affine): Affine => (space.blocks > 1 ? form.within(space.blocks) : form);
  const objective = inside(program.objective);
  const nontrivial = program.conditions
    .map((condition) => (space.blocks > 1 ? { ...condition, form: inside(condition.form) } : condition))
    .filter(({ form }) => !form.isConstant);
  const used = objective.basis();
  for (const { form } of nontrivial) form.basis(used);
  for (const { slope } of tilted) used.delete(slope);
  const position = new Map([...used].sort((a, b) => a - b).map((i, column) => [i, column]));
  const constraints = nontrivial
    .map(({ form, is, name }) => ({ form: form.over(position), is, name }))
    .filter(({ form }) => form.free.length > 0 || rest(form) > 0);
  const goal = objective.over(position);
  const forms = constraints.map(({ form }) => form);
  const heights = heightsOf(forms, space.size.values, unit);
  for (const { free } of [goal, ...forms]) for (const term of free) term[1] *= heights[term[0]];
  const cache = new Map<number, number>();
  for (const form of forms) balance(form, cache);
  return { sdp: { order: position.size, free: space.size.values, objective: goal, constraints }, position, heights };
}

/** Rounds to a power of two, by which float64 numbers are multiplied exactly. */
const rounded = (x: number): number => pow(2, Math.round(Math.log2(x)));

/** Returns the size of the terms of a form other than its function values. */
const rest = ({ constant, gram }: LinearForm): number =>
  gram.reduce((most, entry) => Math.max(most, Math.abs(entry[2])), Math.abs(constant));

/**
 * An estimate of a function value's scale is ignored if it exceeds this multiple of the smallest estimate. The value is
 * negligible in the constraint that gave it.
 */
const FAR = 2 ** 10;

/**
 * Estimates the scale of each function value from the terms that balance it in the constraints: first vectors and
 * constants, then function values that already have a scale. A difference of two values is the last resort, because it
 * is tiny after a tiny step.
 */
function heightsOf(forms: readonly LinearForm[], count: number, unit: number): number[] {
  const heights = new Array<number>(count).fill(0);
  const rests = forms.map(rest);
  const alone = new Set(forms.flatMap(({ free }) => (free.length === 1 ? free[0][0] : [])));
  for (let open = true; open && heights.includes(0);) {
    const sizes = heights.map((): number[] => []);
    forms.forEach(({ free }, k) => {
      for (const { 0: m, 1: value } of free) {
        if (heights[m] > 0 || (free.length > 1 && alone.has(m))) continue;
        const size = free.reduce((most, term) => Math.max(most, Math.abs(term[1]) * heights[term[0]]), rests[k]);
        if (size > 0) sizes[m].push(size / Math.abs(value));
      }
    });
    open = false;
    for (const [m, found] of sizes.entries()) {
      if (found.length === 0) continue;
      const least = found.reduce((a, b) => Math.min(a, b));
      heights[m] = found.reduce((most, size) => (size <= FAR * least ? Math.max(most, size) : most), 0);
      open = true;
    }
  }
  return heights.map((height) => (height > 0 ? unit * rounded(height / unit) : 1));
}

/**
 * Scales a constraint so that its coefficients are of order 1, and independent of the units.
 *
 * @param cache - The simple fraction for each rounded coefficient seen so far. The same few recur.
 */
function balance(form: EditableForm, cache: Map<number, number>): void {
  const unit = unitOf(form);
  const balanced = (coefficient: number): number => {
    const x = coefficient / unit;
    let found = cache.get(x);
    if (found === undefined) cache.set(x, (found = unrounded(x)));
    return found;
  };
  form.constant = balanced(form.constant);
  form.gram.forEach((entry) => (entry[2] = balanced(entry[2])));
  form.free.forEach((term) => (term[1] = balanced(term[1])));
}
