import { UnsupportedError } from '../../common/errors.js';
import type { Posed } from '../formulate.js';
import { everyOne } from '../functions/functions.js';
import type { Affine } from '../gram/affine.js';
import type { Reality } from './concreteRun.js';
import { lengthOf, plus, type Real } from './reals.js';

/** What shows that a run is no point of a program. */
export interface EmbeddingFault {
  /** 'gradient' for a vector that is another than its row says, or the name of a condition. */
  readonly what: string;
  /** Relative to the terms that are added. */
  readonly by: number;
}

interface Met {
  /** Coefficients, that of x* first. */
  readonly row: readonly number[];
  readonly is: Real;
  readonly what: string;
}

/**
 * The real values of a program's unknown vectors, learnt from what the rows of the program stand for in a run.
 *
 * With several blocks of coordinates, the i-th basis vector lies in block i modulo their number, as in the Gram space.
 */
export class LearntUnknowns {
  readonly basis = new Map<number, Real>();
  /** Sizes of what a basis vector was made of: its rounding is a part of that. */
  readonly sizes = new Map<number, number>();
  readonly values = new Map<number, number>();
  /** The same for function values. */
  readonly heights = new Map<number, number>();
  private readonly met: Met[] = [];
  private readonly zero: Real;

  constructor(
    readonly reality: Reality,
    private readonly blocks: number,
  ) {
    this.zero = reality.start.map(() => reality.A.of(0));
  }

  /** Notes what a row stands for. Gives a basis vector where exactly one is missing. */
  learn(row: readonly number[], is: Real, what: string): void {
    this.met.push({ row: [...row], is, what });
    this.solve(row.slice(1), this.relative(row, is));
  }

  /** The vector that a row stands for, where it is known. */
  place(row: readonly number[]): Real | undefined {
    const { A, reference } = this.reality;
    if (this.isKnown(row.slice(1))) return plus(A, this.along(row.slice(1)), A.of(row[0] ?? 0), reference);
    return this.met.find((one) => sameRow(one.row, row))?.is;
  }

  isKnown(row: readonly number[]): boolean {
    return row.every((a, i) => a === 0 || this.basis.has(i));
  }

  along(row: readonly number[], skip = -1): Real {
    const { A } = this.reality;
    return row.reduce<Real>(
      (sum, a, i) => (a === 0 || i === skip ? sum : plus(A, sum, A.of(a), this.basis.get(i)!)),
      this.zero,
    );
  }

  /** Size of the terms that a row adds. */
  extent(row: readonly number[], skip = -1): number {
    return row.reduce((sum, a, i) => (a === 0 || i === skip ? sum : sum + Math.abs(a) * (this.sizes.get(i) ?? 0)), 0);
  }

  /** Learns the gradients at the points that were asked about, and what follows: a noisy answer alone does not tell them from the noise. */
  separate({ functions }: Pick<Posed, 'functions'>): void {
    const points = everyOne(functions).flatMap((of) => of.points.map((point) => ({ of, ...point })));
    for (let more = true; more; ) {
      more = this.met.some(({ row, is }) => this.solve(row.slice(1), this.relative(row, is)));
      for (const point of more ? [] : points) {
        const at = this.isKnown(point.g) ? undefined : this.place([1, ...point.x]);
        // Of a kink at x*, one subgradient balances those of the other functions, and the oracle may give another.
        if (at && point.of.chosen.conditions.setValued && point.name === `${point.of.letter}*`)
          throw new UnsupportedError('the instance does not determine the subgradient that makes x* a minimizer');
        if (at && this.solve(point.g, this.reality.gradient(point.of, at))) {
          more = true;
          break;
        }
      }
    }
  }

  /** Gives the rest their values: gradients and values of the functions at the points they were asked about. */
  complete({ functions }: Posed): void {
    const { A, paths } = this.reality;
    this.separate({ functions });
    // A run that comes to rest leaves roundings: answers are as exact as the largest ones of their function.
    for (const of of everyOne(functions)) {
      const steepest = Math.max(0, ...of.points.map(({ g }) => (this.isKnown(g) ? lengthOf(A, this.along(g)) : 0)));
      for (const point of of.points) {
        point.g.forEach((a, i) => {
          if (a !== 0 && this.basis.has(i)) this.sizes.set(i, Math.max(this.sizes.get(i)!, steepest / Math.abs(a)));
        });
        for (const [m, factor] of point.f.free) {
          if (this.values.has(m)) continue;
          this.heights.set(m, (steepest * this.extent(point.x)) / paths.length);
          const at = this.place([1, ...point.x]);
          if (at) this.values.set(m, (A.toNumber(this.reality.value(of, at)) - this.read(point.f)) / factor);
        }
      }
    }
  }

  /** A form at what is known of its unknowns; others count as 0. */
  read(form: Affine): number {
    let value = form.constant;
    for (const [i, j, weight] of form.entries()) {
      const [u, v] = [this.basis.get(i), this.basis.get(j)];
      if (u && v) value += weight * this.reality.dot(u, v);
    }
    for (const [m, weight] of form.free) value += weight * (this.values.get(m) ?? 0);
    return value;
  }

  /** Learns the gradients at x* of functions that have one there, by which their others are known. */
  begin({ functions }: Pick<Posed, 'functions'>): void {
    const { reference } = this.reality;
    for (const of of everyOne(functions)) {
      const [first] = of.points;
      if (of.parabola && first.name === `${of.letter}*` && !this.isKnown(first.g))
        this.solve(first.g, this.reality.gradient(of, reference));
    }
  }

  /** The row that differs most from what it stands for. */
  worst(): EmbeddingFault {
    const { A, reference } = this.reality;
    let worst: EmbeddingFault = { what: '', by: 0 };
    for (const { row, is, what } of this.met) {
      const rest = row.slice(1);
      if (!this.isKnown(rest)) continue;
      const size = this.extent(rest) + lengthOf(A, is) + Math.abs(row[0] ?? 0) * lengthOf(A, reference);
      const by = lengthOf(A, plus(A, this.relative(row, is), A.of(-1), this.along(rest))) / (size || 1);
      if (by > worst.by) worst = { what: `${what} differs from its row of the Gram factor`, by };
    }
    return worst;
  }

  private relative(row: readonly number[], is: Real): Real {
    const { A, reference } = this.reality;
    return row[0] ? plus(A, is, A.of(-row[0]), reference) : is;
  }

  /** row . basis = is: gives a basis vector where one is missing, in each block. */
  private solve(row: readonly number[], is: Real): boolean {
    const { A } = this.reality;
    let solved = false;
    for (let block = 0; block < this.blocks; block++) {
      const own = row.map((a, i) => (i % this.blocks === block ? a : 0));
      const missing = own.flatMap((a, i) => (a !== 0 && !this.basis.has(i) ? [i] : []));
      if (missing.length !== 1) continue;
      const [i] = missing;
      const part = this.blocks === 1 ? is : is.map((xj, j) => (j % this.blocks === block ? xj : A.of(0)));
      const rest = plus(A, part, A.of(-1), this.along(own, i));
      this.basis.set(
        i,
        rest.map((xj) => A.div(xj, A.of(own[i]))),
      );
      this.sizes.set(i, (lengthOf(A, is) + this.extent(own, i)) / Math.abs(own[i]));
      solved = true;
    }
    return solved;
  }
}

function sameRow(x: readonly number[], y: readonly number[]): boolean {
  return Array.from({ length: Math.max(x.length, y.length) }, (_, i) => (x[i] ?? 0) === (y[i] ?? 0)).every(Boolean);
}
