/**
 * Symbolic regression: finds the shortest formula that matches sampled values up to their accuracy.
 *
 * It tries sparse rational functions (`quotient.ts`), and combinations of two entries from a table of all short
 * formulas (`meetInTheMiddle.ts`). Both are also fitted to the squares, roots and k-th roots of the values. The size of
 * a formula is roughly its number of symbols and numerals.
 */

import { literal } from '../../../language/ir/build.ts';
import { operation, symbolic } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { pow } from '../../../numerics/pow.ts';
import { FormulaTable } from './formulaTable.ts';
import { combineTwo, combineWithFactor } from './meetInTheMiddle.ts';
import { type Candidate, quotientFor } from './quotient.ts';
import { ACCURACY, among, type Samples, without } from './samples.ts';
import { valuesAt } from './trees.ts';

/** A transformation of the values to which a formula is fitted, with its inverse. */
interface Transform {
  readonly size: number;
  readonly into: (value: number, k: number) => number;
  readonly back: (u: number, k: number) => number;
  readonly tree: (u: Expr) => Expr;
  /** Whether the formula is the base of a power with the exponent k. The base does not use k. */
  readonly isPower?: true;
}

const k = symbolic('k');
const PLAIN: readonly Transform[] = [
  { size: 0, into: (t) => t, back: (u) => u, tree: (u) => u },
  { size: 1, into: (t) => t * t, back: Math.sqrt, tree: (u) => operation('sqrt', u) },
  { size: 1, into: Math.sqrt, back: (u) => u * u, tree: (u) => operation('power', u, 2) },
];
const POWERS: readonly Transform[] = [
  {
    size: 1,
    into: (t, k) => pow(t, 1 / k),
    back: (u, k) => pow(u, k),
    tree: (u) => operation('power', u, k),
    isPower: true,
  },
  {
    size: 2,
    into: (t, k) => pow(t, 0.5 / k),
    back: (u, k) => pow(u, 2 * k),
    tree: (u) => operation('power', u, operation('multiply', literal(2), k)),
    isPower: true,
  },
];

/** The number of formulas in a full table, which holds all with up to four symbols and many with five. */
const TABLE_SIZE = 60_000;
/** The largest formula size. Longer formulas could match by coincidence. */
export const LONGEST = 12;
const tableFor = (longest: number): number => Math.round(TABLE_SIZE * pow(longest / LONGEST, 3));
/** A rational function of at most this size is accepted without building the table. */
const SHORT = 5;

/** Finds formulas for samples. It is deterministic, and independent of where the values come from. */
export class FormulaFinder {
  readonly samples: Samples;
  private cachedTable: FormulaTable | undefined;
  private readonly all: readonly number[];
  private readonly k: number;
  private readonly transforms: readonly Transform[];
  private readonly longest;

  /** @param longest - The largest formula size. A smaller one needs a smaller table. */
  constructor(samples: Samples, longest = LONGEST) {
    this.longest = longest;
    const steps = samples.variables.indexOf('k');
    // If k is 1 at all points, it cannot be distinguished from the number 1.
    this.samples = steps >= 0 && samples.points.every((point) => point[steps] === 1) ? without(samples, 'k') : samples;
    this.all = samples.points.map((_, m) => m);
    this.k = this.samples.variables.indexOf('k');
    this.transforms = this.k < 0 ? PLAIN : [...PLAIN, ...POWERS];
  }

  /** The table of all short formulas at the sample points. */
  get table(): FormulaTable {
    return (this.cachedTable ??= new FormulaTable(this.samples.variables, this.samples.points, tableFor(this.longest)));
  }

  /**
   * Returns the shortest formula that matches the values at some points, and does not exceed the values at the others.
   *
   * @param at - The indices of the points that must match.
   * @param most - The largest formula size.
   */
  formula(at: readonly number[] = this.all, most = this.longest): Candidate | undefined {
    const { variables, points, values } = this.samples;
    if (values.every((value) => value < 0)) {
      const found = new FormulaFinder({ ...this.samples, values: values.map((value) => -value) }, most).formula(at);
      return found && { ...found, tree: operation('negate', found.tree) };
    }
    const found = this.quotient(at, most);
    const quotient = found && this.isBelow(valuesAt(found.tree, variables, points), at) ? found : undefined;
    if (quotient && quotient.size <= SHORT) return quotient;
    const limit = quotient ? quotient.size - 1 : most;
    return this.shortest(limit, (transform, left) => this.fromTable(transform, at, left)) ?? quotient;
  }

  /** Returns the shortest formula that matches all values up to a rational factor. */
  multiple(): Candidate | undefined {
    return combineWithFactor(this.table, this.samples.values, LONGEST, this.samples.accuracy);
  }

  /** Returns the shortest rational function, or its root, square or power, that matches at the points `at`. */
  quotient(at: readonly number[], most = LONGEST): Candidate | undefined {
    return this.shortest(most, (transform, limit) => {
      const samples = { ...this.samples, values: this.into(transform) };
      return quotientFor(among(transform.isPower ? without(samples, 'k') : samples, at), limit);
    });
  }

  /** Tests whether a formula is at most the values at all points but the given ones. */
  private isBelow(formula: readonly number[], except: readonly number[]): boolean {
    const { values } = this.samples;
    return this.all.every((m) => except.includes(m) || formula[m] <= values[m] * (1 + ACCURACY));
  }

  /** Returns the shortest result over all transformations. */
  private shortest(
    most: number,
    find: (transform: Transform, limit: number) => Candidate | undefined,
  ): Candidate | undefined {
    let best: Candidate | undefined;
    for (const transform of this.transforms) {
      const found = find(transform, (best ? best.size - 1 : most) - transform.size);
      if (found) best = { tree: transform.tree(found.tree), size: found.size + transform.size };
    }
    return best;
  }

  private into({ into }: Transform): number[] {
    return this.samples.values.map((value, m) => into(value, this.kAt(m)));
  }

  private kAt = (m: number): number => this.samples.points[m][this.k];

  private fromTable(transform: Transform, at: readonly number[], limit: number): Candidate | undefined {
    const values = this.into(transform);
    if (!at.every((m) => Number.isFinite(values[m]))) return undefined;
    const back = (us: readonly number[]): number[] => us.map((u, m) => transform.back(u, this.kAt(m)));
    return combineTwo(
      this.table,
      values,
      at,
      limit,
      this.samples.accuracy,
      (us) => at.length === us.length || this.isBelow(back(us), at),
    );
  }
}
