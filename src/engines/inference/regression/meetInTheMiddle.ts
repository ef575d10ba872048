/**
 * Finds a formula `e op f` with given values at the sample points, where e and f come from a table of short formulas.
 *
 * This is a meet-in-the-middle search: for each e and each operation, it computes the values that f would need, and
 * looks them up in a hash index. That reaches formulas twice as long as those in the table.
 */

import { literal } from '../../../language/ir/build.ts';
import { operation } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { FormulaTable } from './formulaTable.ts';
import type { Candidate } from './quotient.ts';
import { ACCURACY, agree } from './samples.ts';

/** Tests a further condition on a formula's values at all points. */
type Fits = (values: readonly number[]) => boolean;

/** The ways to combine two formulas e and f. `other` returns the value of f that gives the target value t. */
const COMBINATIONS: readonly Combination[] = [
  { join: (e, f) => e + f, other: (t, e) => t - e, tree: (e, f) => operation('add', f, e) },
  { join: (e, f) => f - e, other: (t, e) => t + e, tree: (e, f) => operation('subtract', f, e) },
  { join: (e, f) => e - f, other: (t, e) => e - t, tree: (e, f) => operation('subtract', e, f) },
  { join: (e, f) => e * f, other: (t, e) => t / e, tree: (e, f) => operation('multiply', e, f) },
  { join: (e, f) => f / e, other: (t, e) => t * e, tree: (e, f) => operation('divide', f, e) },
  { join: (e, f) => e / f, other: (t, e) => e / t, tree: (e, f) => operation('divide', e, f) },
];
const PRODUCTS = COMBINATIONS.slice(3);
interface Combination {
  readonly join: (e: number, f: number) => number;
  readonly other: (t: number, e: number) => number;
  readonly tree: (e: Expr, f: Expr) => Expr;
}
/** Only the shortest formulas are tried as e, because most formulas split into a short and a long part. */
const MAX_LEFT_OPERANDS = 6000;
/** A difference below this fraction of its terms is too inaccurate for a lookup. */
const CANCELLED = 0.01;

/**
 * Returns the shortest combination of two table entries that has the given values at some points.
 *
 * @param at - The indices of these points.
 * @param most - The largest formula size.
 * @param fits - A condition on the formula's values at all points.
 */
export function combineTwo(
  table: FormulaTable,
  values: readonly number[],
  at: readonly number[],
  most: number,
  accuracy = ACCURACY,
  fits: Fits = () => true,
): Candidate | undefined {
  const { count, size, points } = table;
  const p = at[0];
  const q = at[at.length - 1];
  const index = table.index(p, q);
  let best: { size: number; e: number; f: number; way: Combination } | undefined;
  let limit = most + 1;
  for (let e = 0; e < Math.min(count, MAX_LEFT_OPERANDS) && size[e] + 1 < limit; e++) {
    const x = table.valueOf(e, p);
    const y = table.valueOf(e, q);
    if (x === 0 || y === 0) continue;
    for (const combination of COMBINATIONS) {
      const a = combination.other(values[p], x);
      const b = combination.other(values[q], y);
      if (!Number.isFinite(a) || !Number.isFinite(b) || a === 0 || b === 0) continue;
      if (
        (combination === COMBINATIONS[0] || combination === COMBINATIONS[2]) &&
        Math.abs(a) < CANCELLED * Math.abs(values[p]) &&
        Math.abs(b) < CANCELLED * Math.abs(values[q])
      )
        continue;
      index.near(a, b, accuracy, (f) => {
        if (size[e] + size[f] >= limit) return true;
        const value = (m: number): number => combination.join(table.valueOf(e, m), table.valueOf(f, m));
        for (const m of at) if (!agree(value(m), values[m], accuracy)) return false;
        if (!fits(Array.from({ length: points }, (_, m) => value(m)))) return false;
        limit = size[e] + size[f];
        best = { size: limit, e, f, way: combination };
        return true;
      });
    }
  }
  return best && { size: best.size, tree: best.way.tree(table.tree(best.e), table.tree(best.f)) };
}

/** The largest numerator or denominator of a rational factor. A step size such as 0.35/L leads to 400. */
const LARGEST = 1000;
/** A rational factor adds this much to the size of a formula. */
const FACTOR_SIZE = 2;

/** Returns a product or quotient of two table entries that matches all values up to a rational factor. */
export function combineWithFactor(
  table: FormulaTable,
  values: readonly number[],
  most: number,
  accuracy = ACCURACY,
): Candidate | undefined {
  const { count, size, points } = table;
  const p = 0;
  const q = points - 1;
  const over = points >> 1;
  const index = table.index(p, q, over);
  let best: Candidate | undefined;
  let limit = most + 1 - FACTOR_SIZE;
  for (let e = 0; e < Math.min(count, MAX_LEFT_OPERANDS) && size[e] + 1 < limit; e++)
    for (const combination of PRODUCTS) {
      const other = (m: number): number => combination.other(values[m], table.valueOf(e, m));
      const a = other(p) / other(over);
      const b = other(q) / other(over);
      if (!Number.isFinite(a * b) || a * b === 0) continue;
      index.near(a, b, accuracy, (f) => {
        if (size[e] + size[f] >= limit) return true;
        const value = (m: number): number => combination.join(table.valueOf(e, m), table.valueOf(f, m));
        const factor = values[over] / value(over);
        if (!values.every((target, m) => agree(factor * value(m), target, accuracy))) return false;
        const [above, below] = fractionOf(factor, accuracy) ?? [];
        if (above === undefined) return false;
        limit = size[e] + size[f];
        const tree = operation(
          'divide',
          operation('multiply', literal(above), combination.tree(table.tree(e), table.tree(f))),
          literal(below!),
        );
        best = { tree, size: limit + FACTOR_SIZE };
        return true;
      });
    }
  return best;
}

/**
 * Returns the fraction with the smallest denominator that equals x. The tolerance is tightened tenfold, because
 * otherwise most numbers would have one.
 */
function fractionOf(x: number, accuracy: number): readonly [above: number, below: number] | undefined {
  for (let below = 1; below <= LARGEST && Math.abs(x) * below <= LARGEST; below++)
    if (agree(Math.round(x * below) / below, x, accuracy / 10)) return [Math.round(x * below), below];
  return undefined;
}
