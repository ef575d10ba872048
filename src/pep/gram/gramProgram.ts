import { unrounded } from '../../numerics/exact/scaledFraction.js';
import { type LinearForm, type Sdp, unitOf } from '../../numerics/sdp/sdp.js';
import type { Balanced } from '../functions/minimum.js';
import type { Affine, EditableForm } from './affine.js';
import type { GramSpace, GramUnits } from './gramSpace.js';
import type { AffineProgram } from './homogeneous.js';

/** A semidefinite program without units: all its unknowns are about 1. */
export interface GramProgram {
  readonly sdp: Sdp;
  /** Column of the Gram matrix of each basis vector that matters. */
  readonly position: ReadonlyMap<number, number>;
  /** What the function values of the program are measured in. */
  readonly heights: readonly number[];
}

/** The program over the basis vectors that some form speaks of, but those that are taken as zero. */
export function gramProgram(
  program: AffineProgram,
  space: GramSpace,
  tilted: readonly Balanced[],
  { value: unit }: GramUnits,
): GramProgram {
  const inside = (form: Affine): Affine => (space.blocks > 1 ? form.within(space.blocks) : form);
  const objective = inside(program.objective);
  const speaking = program.conditions
    .map((condition) => (space.blocks > 1 ? { ...condition, form: inside(condition.form) } : condition))
    .filter(({ form }) => !form.known);
  const used = objective.basis();
  for (const { form } of speaking) form.basis(used);
  for (const { slope } of tilted) used.delete(slope);
  const position = new Map([...used].sort((a, b) => a - b).map((i, column) => [i, column]));
  const constraints = speaking
    .map(({ form, is, name }) => ({ form: form.over(position), is, name }))
    .filter(({ form }) => form.free.length > 0 || rest(form) > 0);
  const aim = objective.over(position);
  const forms = constraints.map(({ form }) => form);
  const heights = heightsOf(forms, space.size.values, unit);
  for (const { free } of [aim, ...forms]) for (const term of free) term[1] *= heights[term[0]];
  const known = new Map<number, number>();
  for (const form of forms) balance(form, known);
  return { sdp: { order: position.size, free: space.size.values, objective: aim, constraints }, position, heights };
}

/** A power of two, by which doubles are multiplied exactly. */
const rounded = (x: number): number => 2 ** Math.round(Math.log2(x));

/** Size of what a form says beside function values. */
const rest = ({ constant, gram }: LinearForm): number =>
  gram.reduce((most, entry) => Math.max(most, Math.abs(entry[2])), Math.abs(constant));

/** Sizes this many times the least say nothing of a function value: it is small beside the rest of those conditions. */
const FAR = 2 ** 10;

/**
 * As large as what conditions balance them with: vectors and constants first, then function values that are known so. What
 * two values differ by says how large they are only where nothing else does: after a tiny step it is tiny.
 */
function heightsOf(forms: readonly LinearForm[], count: number, unit: number): number[] {
  const heights = new Array<number>(count).fill(0);
  const rests = forms.map(rest);
  const alone = new Set(forms.flatMap(({ free }) => (free.length === 1 ? free[0][0] : [])));
  for (let open = true; open && heights.includes(0); ) {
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
 * Gives a condition coefficients of about 1, which are the same whatever the units.
 *
 * @param known  what coefficients of other conditions were the rounding of: the same few come again and again
 */
function balance(form: EditableForm, known: Map<number, number>): void {
  const unit = unitOf(form);
  const balanced = (coefficient: number): number => {
    const x = coefficient / unit;
    let found = known.get(x);
    if (found === undefined) known.set(x, (found = unrounded(x)));
    return found;
  };
  form.constant = balanced(form.constant);
  form.gram.forEach((entry) => (entry[2] = balanced(entry[2])));
  form.free.forEach((term) => (term[1] = balanced(term[1])));
}
