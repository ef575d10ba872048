/**
 * Finds an exact rational solution of homogeneous linear equations in free variables and many semidefinite blocks.
 *
 * Facial reduction restricts the blocks until the equations have a positive definite solution. That solution is then
 * rounded, and the equations are restored by exact elimination.
 *
 * @see Borwein and Wolkowicz (1981); Peyrl and Parrilo (2008).
 */

import { maxOf } from '../../../common/arrays.ts';
import { indefiniteRow } from '../../exact/ldl.ts';
import * as Q from '../../exact/rational.ts';
import { pow } from '../../pow.ts';
import { backSubstitute, type ExactRow, triangularize } from './elimination.ts';
import { type Kernel, rationalKernel } from './kernel.ts';
import {
  lowerTriangle,
  type MarginProblem,
  type MarginSolution,
  maximizeMargin,
  type SparseColumn,
  type Tick,
} from './margin.ts';

/** The coefficients of one unknown, by the index of the equation. The vectors of a basis have the same sparse form. */
export type Column = ReadonlyMap<number, Q.Rational>;

/**
 * 'face': the solutions are singular, and their common kernel was not recognized as rational. 'rounding': no rounded
 * solution was positive semidefinite.
 */
export type Failure = 'infeasible' | 'face' | 'rounding';

function accumulate(sum: Map<number, Q.Rational>, column: Column, weight: Q.Rational): Map<number, Q.Rational> {
  for (const [row, value] of column) {
    const total = Q.plus(sum.get(row) ?? Q.ZERO, weight === Q.ONE ? value : Q.times(weight, value));
    if (Q.isZero(total)) sum.delete(row);
    else sum.set(row, total);
  }
  return sum;
}

const TWO = Q.ratio(2n, 1n);

/** A matrix variable W*X*W' with X positive semidefinite. The vectors of `basis` are the columns of W. */
export class Block {
  basis: readonly Column[] = [];
  /** The coefficients in the equations of each entry in the lower triangle of X, row by row. */
  columns: Column[][] = [];
  /** The lower triangle of X in the solution. */
  solution: Q.Rational[][] = [];
  private readonly entry: (p: number, q: number) => Column;

  /** @param entry - Returns the coefficients in the equations of the entry (p, q) of the symmetric matrix. */
  constructor(order: number, entry: (p: number, q: number) => Column) {
    this.entry = entry;
    this.rebase(Array.from({ length: order }, (_, i) => new Map([[i, Q.ONE]])));
  }

  get order(): number {
    return this.basis.length;
  }

  rebase(basis: readonly Column[]): void {
    this.basis = basis;
    this.columns = basis.map((a, p) =>
      basis.slice(0, p + 1).map((b, q) => {
        const column = new Map<number, Q.Rational>();
        for (const [i, x] of a)
          for (const [j, y] of b) {
            const weight = x === Q.ONE ? y : Q.times(x, y);
            accumulate(column, this.entry(i, j), p === q ? weight : Q.times(TWO, weight));
          }
        return column;
      }),
    );
  }

  /** Keeps some vectors of the basis. */
  keep(test: (position: number) => boolean): void {
    this.basis = this.basis.filter((_, p) => test(p));
    this.columns = this.columns.filter((_, p) => test(p)).map((row) => row.filter((_, q) => test(q)));
  }

  /** Restricts X to the matrices that vanish on a subspace. */
  restrict({ pivots, rows }: Kernel): void {
    const reduced = (vector: Column, j: number): Column =>
      pivots.reduce((sum, pivot, i) => accumulate(sum, this.basis[pivot], Q.negated(rows[i][j])), new Map(vector));
    this.rebase(this.basis.flatMap((vector, j) => (pivots.includes(j) ? [] : [reduced(vector, j)])));
  }

  /** Returns the entry of W*X*W' in the solution. */
  valueAt(i: number, j: number): Q.Rational {
    let sum = Q.ZERO;
    for (const [p, a] of this.basis.entries())
      for (const [q, b] of a.has(i) ? this.basis.entries() : [])
        if (b.has(j))
          sum = Q.plus(sum, Q.times(Q.times(a.get(i)!, b.get(j)!), this.solution[Math.max(p, q)][Math.min(p, q)]));
    return sum;
  }
}

/** A scalar unknown: a block of order 1, or the index of a free variable. */
export type Unknown = Block | number;

/** A linear combination of scalar unknowns. */
export type Combination = ReadonlyMap<Unknown, Q.Rational>;

const toFloat = ({ numerator, denominator }: Q.Rational): number => Number(numerator) / Number(denominator);

export class ConeProblem {
  readonly free: Column[] = [];
  readonly blocks: Block[] = [];
  /** A factor for each equation that brings its coefficients near 1. */
  readonly rowScales: number[] = [];
  /** In each of these sets of blocks, one must not be 0. */
  readonly required: Block[][] = [];
  /** The values of the free variables in the solution. */
  values: Q.Rational[] = [];
  /** The first entry of each block in the last floating-point solution. */
  private scalars = new Map<Block, number>();
  private readonly floats = new WeakMap<Column, SparseColumn>();
  private readonly tick: Tick;

  constructor(tick: Tick) {
    this.tick = tick;
  }

  addBlock(order: number, entry: (p: number, q: number) => Column): Block {
    return this.blocks[this.blocks.push(new Block(order, entry)) - 1];
  }

  private get active(): Block[] {
    return this.blocks.filter(({ order }) => order > 0);
  }

  private get isInfeasible(): boolean {
    return this.required.some((blocks) => blocks.every(({ order }) => order === 0));
  }

  private float = (column: Column): SparseColumn => {
    return this.floats.getOrInsertComputed(column, () => {
      const entries = [...column].map(([row, value]) => [row, toFloat(value) * this.rowScales[row]] as const);
      return new Map(entries);
    });
  };

  /**
   * Solves the problem. The solution is in `values` and in the blocks.
   *
   * @param isExact - If false, stops at the floating-point solution, which is rounded but satisfies nothing exactly.
   */
  solve(isExact = true): Failure | undefined {
    for (;;) {
      while (!this.isInfeasible && (this.removeBySigns() || this.removeByLinearProgram()));
      if (this.isInfeasible) return 'infeasible';
      const { active } = this;
      const solution = maximizeMargin(this.inFloats, this.tick);
      if (solution.status === 'infeasible') return 'infeasible';
      if (solution.status === 'interior') {
        this.values = [...solution.free].map(Q.exactly);
        this.scalars = new Map(active.map((block, i) => [block, solution.primal[i][0]]));
        return isExact ? this.round(solution) : undefined;
      }
      const kernels = active.map(({ order }, i) =>
        order > 1 ? rationalKernel(solution.primal[i], solution.dual[i], order) : undefined,
      );
      const isZero = (i: number): boolean => active[i].order === 1 && solution.dual[i][0] > 1e3 * solution.primal[i][0];
      if (!kernels.some((kernel, i) => kernel || isZero(i))) return 'face';
      for (const [i, kernel] of kernels.entries())
        if (isZero(i)) active[i].keep(() => false);
        else if (kernel) active[i].restrict(kernel);
    }
  }

  /** Returns the value of a combination in the last floating-point solution. */
  estimate(combination: Combination): number {
    let sum = 0;
    for (const [unknown, weight] of combination)
      sum +=
        toFloat(weight) *
        (typeof unknown === 'number' ? toFloat(this.values[unknown]) : (this.scalars.get(unknown) ?? 0));
    return sum;
  }

  /** Adds the equations that some combinations are 0, if a solution remains. Otherwise nothing changes. */
  tryEquations(combinations: readonly Combination[]): boolean {
    const free = [...this.free];
    const blocks = this.blocks.map(({ basis, columns }) => ({ basis, columns }));
    const rowCount = this.rowScales.length;
    for (const combination of combinations) {
      const row =
        this.rowScales.push(1 / maxOf([...combination.values()].map((value) => Math.abs(toFloat(value))))) - 1;
      for (const [unknown, weight] of combination)
        if (typeof unknown === 'number') this.free[unknown] = new Map(this.free[unknown]).set(row, weight);
        else if (unknown.order > 0) unknown.columns = [[new Map(unknown.columns[0][0]).set(row, weight)]];
    }
    if (!this.solve(false)) return true;
    this.rowScales.length = rowCount;
    for (const [i, column] of free.entries()) this.free[i] = column;
    for (const [i, block] of blocks.entries()) Object.assign(this.blocks[i], block);
    return false;
  }

  /**
   * Solves the problem exactly, with each block restricted to the subspace that facial reduction has found for another
   * problem with the same blocks. As no further reduction is decided, a much smaller least eigenvalue (margin) can be
   * trusted.
   */
  solveOnFaceOf(solved: ConeProblem): Failure | undefined {
    for (const [i, block] of this.blocks.entries()) block.rebase(solved.blocks[i].basis);
    const solution = maximizeMargin(this.inFloats, this.tick, 1e-14, true);
    return solution.status === 'interior' ? this.round(solution) : 'face';
  }

  private get inFloats(): MarginProblem {
    const blocks = this.active.map(({ order, columns }) => ({ order, columns: columns.flat().map(this.float) }));
    return { rowCount: this.rowScales.length, free: this.free.map(this.float), blocks };
  }

  /** The columns of the unknowns that can have either sign: the free variables and the off-diagonal entries. */
  private get unsigned(): Column[] {
    return [...this.free, ...this.active.flatMap(({ columns }) => columns.flatMap((row) => row.slice(0, -1)))];
  }

  /**
   * Removes the diagonal entries that a test finds to be 0, with their rows and columns. The test also gets the entry's
   * index among all diagonal entries.
   */
  private removeDiagonal(isZero: (column: Column, position: number) => boolean): boolean {
    let position = 0;
    let hasChanged = false;
    for (const block of this.active) {
      const removed = block.columns.map((row) => isZero(row.at(-1)!, position++));
      if (removed.includes(true)) block.keep((p) => !removed[p]);
      hasChanged ||= removed.includes(true);
    }
    return hasChanged;
  }

  /** If an equation has only diagonal entries, all with the same sign, then they are 0. */
  private removeBySigns(): boolean {
    // For each equation, bit 1 means that a term can be positive, and bit 2 that one can be negative.
    const signs = new Uint8Array(this.rowScales.length);
    for (const column of this.unsigned) for (const row of column.keys()) signs[row] = 3;
    for (const { columns } of this.active)
      for (const line of columns) for (const [row, { numerator }] of line.at(-1)!) signs[row] |= numerator > 0n ? 1 : 2;
    return this.removeDiagonal((column) => [...column.keys()].some((row) => signs[row] !== 3));
  }

  /** Finds the diagonal entries that are 0 even if the other entries are free. */
  private removeByLinearProgram(): boolean {
    const blocks = this.active.flatMap(({ columns }) =>
      columns.map((row) => ({ order: 1, columns: [this.float(row.at(-1)!)] })),
    );
    const { status, primal, dual } = maximizeMargin(
      { rowCount: this.rowScales.length, free: this.unsigned.map(this.float), blocks },
      this.tick,
      1e-10,
    );
    return (
      status !== 'interior' && this.removeDiagonal((_, i) => status === 'infeasible' || dual[i][0] > 1e4 * primal[i][0])
    );
  }

  /** Rounds to more and more digits, and solves the equations exactly for the variables that occur least. */
  private round({ free, primal }: MarginSolution): Failure | undefined {
    const { active } = this;
    const columns = [...this.free, ...active.flatMap((block) => block.columns.flat())];
    const point = [...free, ...primal.flatMap((matrix, i) => lowerTriangle(matrix, active[i].order))];
    const rows = this.rowScales.map((): ExactRow => new Map());
    for (const [j, column] of columns.entries()) for (const [i, value] of column) rows[i].set(j, value);
    const choose = (row: ExactRow, uses: (column: number) => number): number => {
      const sizes = [...row].map(([j, value]) => ({ j, size: Math.abs(toFloat(value)) }));
      const large = maxOf(sizes.map(({ size }) => size)) / 50;
      return sizes.filter(({ size }) => !(size < large)).reduce((a, b) => (uses(b.j) < uses(a.j) ? b : a)).j;
    };
    const pivots = triangularize(rows, choose, this.tick);
    for (const digits of [0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 15]) {
      this.tick();
      const values = backSubstitute(
        pivots,
        point.map((x) => Q.ratio(BigInt(Math.round(x * pow(10, digits))), 1n)),
      );
      let next = this.free.length;
      for (const block of active) block.solution = block.columns.map((row) => row.map(() => values[next++]));
      const isSemidefinite = ({ solution }: Block): boolean => {
        const common = Q.commonDenominator(solution.flat());
        return indefiniteRow(solution.map((row) => row.map((entry) => Q.wholeTimes(entry, common)))) === undefined;
      };
      const isNonzero = ({ order, solution }: Block): boolean => order > 0 && !Q.isZero(solution[0][0]);
      this.values = values.slice(0, this.free.length);
      if (this.required.every((blocks) => blocks.some(isNonzero)) && active.every(isSemidefinite)) return undefined;
    }
    return 'rounding';
  }
}
