/**
 * Finds formulas that match only some of the sampled values, because a worst case is often the maximum of two formulas.
 *
 * Such a formula is called a branch. Candidates come from the table of all short formulas (`formulaTable.ts`), and from
 * rational functions that are fitted near the ends of each variable's range.
 */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { operation } from '../../../language/ir/formula.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Candidate } from './quotient.ts';
import { ACCURACY, agree } from './samples.ts';
import type { FormulaFinder } from './symbolicRegression.ts';
import { valuesAt } from './trees.ts';

/** A formula with a bit mask of the points at which it matches. */
interface PartialMatch extends Candidate {
  readonly matched: number;
}

/** A formula that matches on one side of a threshold of one variable. */
export interface OneSided extends Candidate {
  readonly variable: string;
  /** The side, and the last matching value of the variable. `until` is the nearest value at which it fails. */
  readonly side: '<=' | '>=';
  readonly end: number;
  readonly until: number;
}

/** The largest number of branches that are taken from the table. */
const MAX_CANDIDATES = 400;
/** The fraction of the points, at one end of a variable's range, to which a single formula is fitted. */
const END_FRACTION = 0.4;
const MIN_POINTS = 6;
/** With more variables there are too many rational functions for so few points. */
const MAX_VARIABLES = 4;
/** The fraction of the points that a branch must match. */
const MIN_COVERAGE = 0.35;

/** Counts the points in a bit mask. */
const countOf = (matched: number): number => {
  let count = 0;
  for (let left = matched; left; left &= left - 1) count++;
  return count;
};

/** The branches of a worst case: formulas that match it at some points, and exceed it nowhere. */
export class Branches {
  private readonly below: PartialMatch[] = [];
  /** The formulas that match at some points, but exceed the values at others. */
  private readonly others: PartialMatch[] = [];
  private readonly all: readonly number[];
  private readonly finder: FormulaFinder;

  constructor(finder: FormulaFinder) {
    this.finder = finder;
    this.all = finder.samples.values.map((_, m) => m);
    this.fromTable();
    if (finder.samples.variables.length <= MAX_VARIABLES) this.fromEnds();
  }

  private fromTable(): void {
    const { table, samples } = this.finder;
    for (let i = 0; i < table.count && this.below.length < MAX_CANDIDATES; i++) {
      let matched = 0;
      let isBelow = true;
      for (let m = 0; m < table.points && isBelow; m++) {
        const value = table.valueOf(i, m);
        if (agree(value, samples.values[m])) matched |= 1 << m;
        else isBelow = value < samples.values[m];
      }
      const size = table.size[i];
      if (!isBelow || countOf(matched) < (size < 4 ? 1 : 2)) continue;
      if (!this.below.some((branch) => branch.matched === matched && branch.size <= size))
        this.below.push({ matched, size, tree: table.tree(i) });
    }
  }

  /** Near an end of a variable's range, one branch may be active throughout. */
  private fromEnds(): void {
    const { samples } = this.finder;
    const { variables, points, values } = samples;
    const near = Math.max(MIN_POINTS, Math.ceil(END_FRACTION * points.length));
    variables.forEach((_, i) => {
      const sorted = [...this.all].sort((a, b) => points[a][i] - points[b][i]);
      for (const part of [sorted.slice(0, near), sorted.slice(-near)]) {
        const found = this.finder.quotient(part);
        if (!found) continue;
        const at = valuesAt(found.tree, variables, points);
        const matched = at.reduce((mask, value, m) => (agree(value, values[m]) ? mask | (1 << m) : mask), 0);
        const isBelow = at.every((value, m) => value <= values[m] * (1 + ACCURACY));
        (isBelow ? this.below : this.others).push({ ...found, matched });
      }
    });
  }

  /** Returns the shortest maximum of two formulas that matches all values. */
  larger(): Candidate | undefined {
    const full = pow(2, this.all.length) - 1;
    let best: { a: Candidate; b: Candidate; size: number } | undefined;
    for (const a of this.below)
      for (const b of this.below)
        if ((a.matched | b.matched) === full && a.size + b.size < (best?.size ?? Number.POSITIVE_INFINITY))
          best = { a, b, size: a.size + b.size };
    return best && { tree: operation('max', best.a.tree, best.b.tree), size: best.size };
  }

  /** Returns the branch that matches the most points, if it matches enough of them. */
  widest(): Candidate | undefined {
    const [best] = this.wide([...this.below]);
    return best;
  }

  /** Returns the formulas that match enough points, sorted by that number and then by size. */
  private wide(all: readonly PartialMatch[]): PartialMatch[] {
    return all
      .filter(({ matched }) => countOf(matched) >= Math.max(MIN_POINTS, MIN_COVERAGE * this.all.length))
      .sort((a, b) => countOf(b.matched) - countOf(a.matched) || a.size - b.size);
  }

  /** Returns a formula that matches on one side of a threshold of a variable other than k. */
  oneSided(): OneSided | undefined {
    const { variables, points } = this.finder.samples;
    for (const { matched, tree, size } of this.wide([...this.below, ...this.others]))
      for (const [i, variable] of variables.entries()) {
        if (variable === 'k') continue;
        const valuesOf = (inside: boolean): number[] =>
          this.all.filter((m) => Boolean(matched & (1 << m)) === inside).map((m) => points[m][i]);
        const inside = valuesOf(true);
        const outside = valuesOf(false);
        const low = minOf(inside);
        const high = maxOf(inside);
        if (high < minOf(outside)) return { tree, size, variable, side: '<=', end: high, until: minOf(outside) };
        if (low > maxOf(outside)) return { tree, size, variable, side: '>=', end: low, until: maxOf(outside) };
      }
    return undefined;
  }
}
