/** Compares the SDP in a certificate with the SDP of its theorem. */

import { absolute, compared, minus, plus, type Rational, times, ZERO } from '../../../numerics/exact/rational.ts';
import type { ExactForm, ExactProgram } from '../../../numerics/sdp/exact/exactProgram.ts';

/** Describes a difference between two SDPs that the tolerance does not cover, or returns undefined if there is none. */
export function difference(certified: ExactProgram, expected: ExactProgram, tolerance: Rational): string | undefined {
  if (certified.order !== expected.order) return `G has order ${certified.order}, not ${expected.order}`;
  if (certified.free !== expected.free) return `there are ${certified.free} function values, not ${expected.free}`;
  if (certified.constraints.length !== expected.constraints.length)
    return `there are ${certified.constraints.length} constraints, not ${expected.constraints.length}`;
  if (!covers(certified.objective, expected.objective, tolerance)) return 'the objective differs';
  const k = certified.constraints.findIndex(({ form, is }, i) => {
    const other = expected.constraints[i];
    return is !== other.is || !covers(form, other.form, tolerance);
  });
  return k < 0 ? undefined : `the constraint "${expected.constraints[k].name}" differs`;
}

/**
 * Applies the tolerance as `DualProof` defines it: relative to the largest entry for the matrix, and relative to itself
 * for the constant.
 */
function covers(form: ExactForm, expected: ExactForm, tolerance: Rational): boolean {
  const gram = gramOf(form);
  const other = gramOf(expected);
  const largest = [...gram.values()]
    .map(absolute)
    .reduce((most, value) => (compared(value, most) > 0 ? value : most), ZERO);
  const close = (x: Rational, y: Rational, size: Rational): boolean =>
    compared(absolute(minus(x, y)), times(tolerance, size)) <= 0;
  const touched = new Set<number>();
  for (const [i, j] of form.gram) touched.add(i).add(j);
  const free = new Map(form.free);
  const otherFree = new Map(expected.free);
  return (
    close(form.constant, expected.constant, absolute(form.constant)) &&
    expected.gram.every(([i, j]) => touched.has(i) && touched.has(j)) &&
    [...new Set([...gram.keys(), ...other.keys()])].every((key) =>
      close(gram.get(key) ?? ZERO, other.get(key) ?? ZERO, largest),
    ) &&
    [...new Set([...free.keys(), ...otherFree.keys()])].every(
      (m) => compared(free.get(m) ?? ZERO, otherFree.get(m) ?? ZERO) === 0,
    )
  );
}

/** Returns the matrix entries by position. Repeated entries are added, as in `verify`. */
function gramOf({ gram }: ExactForm): Map<string, Rational> {
  const entries = new Map<string, Rational>();
  for (const [i, j, value] of gram) {
    const key = `${Math.min(i, j)},${Math.max(i, j)}`;
    entries.set(key, plus(entries.get(key) ?? ZERO, value));
  }
  return entries;
}
