/** Tests a condition on a grid in float64, and finds the tightest value of a constant for which it holds there. */

import { countWork } from '../../../common/work.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { LineCondition, LineProblem, LineRelation, Place } from '../../problems/conditions/onLine.ts';
import { ascending, clamp, type Grid } from './grid.ts';

/** A fitted constant lies between 2^-EXPONENT and 2^EXPONENT. */
export const EXPONENT = 24;
const BISECTIONS = { coarse: 18, fine: 24 };
const HALVINGS = 12;
/** The counted work of evaluating the functions at one place. The arithmetic counts its own. */
const WORK_PER_PLACE = 40;
/** The rounding error of a side, relative to the sum of the sizes of its terms. */
const ROUNDING = 16 * Number.EPSILON;

/** A side that is not a number fails. */
function isMet({ is, slack, size }: LineRelation, place: Place): boolean {
  const difference = floatField.toNumber(slack(place));
  if (is === '<') return difference > 0;
  const excess = is === '=' ? Math.abs(difference) : -difference;
  return excess <= 0 || (excess < Infinity && excess <= ROUNDING * floatField.toNumber(size(place)));
}

/** One condition on one problem. */
export class GridTest {
  private readonly points = [0, 0];
  private readonly places: readonly Place[];
  private tests = 0;
  private readonly condition: LineCondition;
  private readonly grid: Grid;
  private readonly isFine: boolean;

  /** @param constants - The caller changes them between the tests. */
  constructor(
    condition: LineCondition,
    problem: LineProblem,
    constants: readonly number[],
    grid: Grid,
    isFine: boolean,
  ) {
    this.condition = condition;
    this.grid = grid;
    this.isFine = isFine;
    this.places = condition.places(problem, this.points as never, constants as never);
  }

  private holdsAt(x: number, y: number): boolean {
    const { condition, points } = this;
    points[0] = x;
    points[1] = y;
    for (const place of this.places) {
      this.tests++;
      if (!condition.applies(place)) continue;
      for (const relation of condition.relations) if (!isMet(relation, place)) return false;
    }
    return true;
  }

  /** Returns the values of the first and of the second point. A point that does not occur has one value. */
  private domains<T>(all: readonly T[], unused: T): [readonly T[], readonly T[]] {
    const { pointCount } = this.condition;
    return [pointCount > 0 ? all : [unused], pointCount > 1 ? all : [unused]];
  }

  private counted<T>(result: T): T {
    countWork(WORK_PER_PLACE * this.tests * this.places[0].components.length * (this.condition.isRandom ? 3 : 1));
    this.tests = 0;
    return result;
  }

  holdsEverywhere(): boolean {
    const [xs, ys] = this.domains(ascending([...this.grid.probes, ...this.grid.cells.flat()]), 0);
    let holds = true;
    this.forEachPair(xs, ys, (i, j) => (holds = this.holdsAt(xs[i], ys[j])));
    return this.counted(holds);
  }

  /** Stops when `visit` returns false. */
  private forEachPair(xs: readonly number[], ys: readonly number[], visit: (i: number, j: number) => boolean): void {
    const isPaired = xs.map((x) => ys.length === 1 || (this.grid.paired?.has(x) ?? true));
    const isAll = !this.grid.paired || ys.length === 1;
    for (let i = 0; i < xs.length; i++)
      for (let j = 0; j < ys.length; j++)
        if ((isAll || (isPaired[i] && isPaired[j]) || Math.abs(i - j) === 1) && !visit(i, j)) return;
  }

  /**
   * Returns the tightest looseness at which the condition holds, or Infinity. The looseness is the binary logarithm of
   * an upper bound, and minus that of a lower bound.
   */
  loosest(set: (looseness: number) => void, least: number): number {
    const [rows, columns] = this.domains(this.grid.cells, [0]);
    let loosest = least;
    for (const xs of rows)
      for (const ys of columns)
        if (loosest < Infinity) loosest = Math.max(loosest, this.loosestInCell(set, least, xs, ys));
    return this.counted(loosest);
  }

  private loosestInCell(set: (value: number) => void, least: number, xs: readonly number[], ys: readonly number[]) {
    let looseness = least;
    set(looseness);
    const loosens = (x: number, y: number): boolean => {
      if (looseness === Infinity || this.holdsAt(x, y)) return false;
      let tight = looseness;
      let loose = EXPONENT;
      for (let step = this.isFine ? BISECTIONS.fine : BISECTIONS.coarse; step > 0; step--) {
        const middle = (tight + loose) / 2;
        set(middle);
        if (this.holdsAt(x, y)) loose = middle;
        else tight = middle;
      }
      set((looseness = loose < EXPONENT ? loose : Infinity));
      return true;
    };
    let worst: [number, number] | undefined;
    this.forEachPair(xs, ys, (i, j) => {
      if (loosens(xs[i], ys[j])) worst = [i, j];
      return looseness < Infinity;
    });
    if (!worst || !this.isFine) return looseness;

    // Move the worst points between their neighbors on the grid, in fractional positions.
    const at = (points: readonly number[], position: number): number => {
      const inside = clamp(position, [0, points.length - 1]);
      const below = Math.floor(inside);
      return inside === below ? points[below] : points[below] + (inside - below) * (points[below + 1] - points[below]);
    };
    for (let halvings = 1; halvings <= HALVINGS; halvings++)
      for (const di of xs.length > 1 ? [-1, 0, 1] : [0])
        for (const dj of ys.length > 1 ? [-1, 0, 1] : [0]) {
          const next: [number, number] = [worst[0] + di * pow(2, -halvings), worst[1] + dj * pow(2, -halvings)];
          if (loosens(at(xs, next[0]), at(ys, next[1]))) worst = next;
        }
    return looseness;
  }
}
