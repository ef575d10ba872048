/**
 * Finds a solution of homogeneous linear equations in free variables and many semidefinite blocks that is as far inside
 * the cone as possible. It maximizes the "margin" t, the least eigenvalue of all blocks, at a fixed trace.
 *
 * It is a primal-dual interior-point method with HKM directions and Mehrotra's corrector. A "column" holds the
 * coefficients of one unknown, by the index of the equation.
 */

import { maxOf } from '../../../common/arrays.ts';
import { cholesky, dot, inverse, plus, product, solveFactored } from './dense.ts';

export type SparseColumn = ReadonlyMap<number, number>;

/** Receives the work that is done next, in the unit of `common/work.ts`. It may throw to end the computation. */
export type Tick = (work?: number) => void;

export interface MarginProblem {
  readonly rowCount: number;
  readonly free: readonly SparseColumn[];
  /** For each block, the columns of the entries of its lower triangle, by rows. A nonnegative scalar has order 1. */
  readonly blocks: readonly { readonly order: number; readonly columns: readonly SparseColumn[] }[];
}

export interface MarginSolution {
  /** 'boundary': the margin is 0 to the solver's accuracy. 'infeasible': only the zero matrix is a solution. */
  readonly status: 'interior' | 'boundary' | 'infeasible';
  readonly free: Float64Array;
  readonly primal: readonly Float64Array[];
  /** On the boundary, every solution is orthogonal to these matrices. */
  readonly dual: readonly Float64Array[];
}

/** The part of the equations that touches one block. The entries of row `rows[i]` start at `starts[i]`. */
interface Block {
  readonly order: number;
  readonly offset: number;
  readonly rows: Int32Array;
  readonly starts: Int32Array;
  /** The two indices of each entry in the lower triangle, and its coefficient. */
  readonly p: Int32Array;
  readonly q: Int32Array;
  readonly values: Float64Array;
}

type Row = Map<number, number>;

/** Eliminates the free variables, which are the first columns. Returns the other rows, and the pivots in order. */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, sparse Gaussian elimination
function eliminateFree({ rowCount, free, blocks }: MarginProblem): { rows: Row[]; pivots: [number, Row][] } {
  const all = Array.from({ length: rowCount }, (): Row => new Map());
  const users = free.map((column) => new Set(column.keys()));
  for (const [j, column] of [...free, ...blocks.flatMap(({ columns }) => columns)].entries())
    for (const [i, value] of column) all[i].set(j, value);
  const pivots: [number, Row][] = [];
  for (const j of [...free.keys()].sort((a, b) => free[a].size - free[b].size)) {
    const size = (i: number): number => Math.abs(all[i].get(j) ?? 0);
    const candidates = [...users[j]].filter((i) => size(i) > 0);
    const largest = Math.max(0, maxOf(candidates.map(size)));
    if (largest < 1e-11) {
      for (const i of candidates) all[i].delete(j);
      continue;
    }
    const best = candidates.filter((i) => size(i) > largest / 8).reduce((a, b) => (all[b].size < all[a].size ? b : a));
    const pivot = all[best];
    all[best] = new Map();
    pivots.push([j, pivot]);
    for (const i of candidates) {
      if (i === best) continue;
      const row = all[i];
      const weight = all[i].get(j)! / pivot.get(j)!;
      for (const [column, value] of pivot) {
        const next = (row.get(column) ?? 0) - weight * value;
        if (Math.abs(next) <= 1e-11 * Math.abs(weight * value)) row.delete(column);
        else if (row.set(column, next) && column < free.length) users[column].add(i);
      }
    }
  }
  return { rows: all.filter((row) => row.size > 0), pivots };
}

/** The equations in standard form. The first block is the scalar 1 - t, and the last row fixes the trace. */
class Equations {
  readonly blocks: Block[];
  readonly size: number;
  readonly b: Float64Array;

  constructor(rows: readonly Row[], orders: readonly number[], firstColumn: number) {
    const entries = orders.flatMap((order, block) =>
      Array.from({ length: order }, (_, p) => Array.from({ length: p + 1 }, (_, q) => [block + 1, p, q])).flat(),
    );
    const parts = [1, ...orders].map((order) => ({
      order,
      rows: [] as number[],
      starts: [] as number[],
      p: [] as number[],
      q: [] as number[],
      values: [] as number[],
    }));
    const put = (row: number, [block, p, q]: readonly number[], value: number): void => {
      const part = parts[block];
      if (part.rows.at(-1) !== row) part.starts[part.rows.push(row) - 1] = part.values.length;
      part.p.push(p);
      part.q.push(q);
      part.values.push(value);
    };
    this.b = new Float64Array(rows.length + 1);
    for (const [i, row] of rows.entries()) {
      let squares = 0;
      for (const value of row.values()) squares += value * value;
      for (const [column, value] of row) {
        const entry = entries[column - firstColumn];
        put(i, entry, value / Math.sqrt(squares));
        if (entry[1] === entry[2]) this.b[i] -= value / Math.sqrt(squares);
      }
      put(i, [0, 0, 0], this.b[i]);
    }
    for (const entry of entries) if (entry[1] === entry[2]) put(rows.length, entry, 1);
    this.b[rows.length] = orders.reduce((a, b) => a + b, 0);
    let offset = 0;
    this.blocks = parts.map(({ order, rows: touched, starts, p, q, values }) => ({
      order,
      offset: (offset += order * order) - order * order,
      rows: Int32Array.from(touched),
      starts: Int32Array.from([...starts, values.length]),
      p: Int32Array.from(p),
      q: Int32Array.from(q),
      values: Float64Array.from(values),
    }));
    this.size = offset;
  }

  /** The work of one iteration: a Cholesky factorization, the Schur complement, and the steps in each block. */
  get work(): number {
    const m = this.b.length;
    let work = m * m * (7 + m / 100);
    for (const { order, rows, values } of this.blocks)
      work += 250 + 1.3 * rows.length * (4 * order * order + values.length);
    return Math.round(work);
  }

  part(x: Float64Array, { offset, order }: Block): Float64Array {
    return x.subarray(offset, offset + order * order);
  }

  identity(): Float64Array {
    const x = new Float64Array(this.size);
    for (const { offset, order } of this.blocks) for (let p = 0; p < order; p++) x[offset + p * order + p] = 1;
    return x;
  }

  /** Returns b - A(x). */
  residual(x: Float64Array): Float64Array {
    const result = this.b.slice();
    for (const { rows, starts, p, q, values, offset, order } of this.blocks)
      for (let i = 0; i < rows.length; i++)
        for (let e = starts[i]; e < starts[i + 1]; e++) result[rows[i]] -= values[e] * x[offset + p[e] * order + q[e]];
    return result;
  }

  adjoint(y: Float64Array): Float64Array {
    const result = new Float64Array(this.size);
    for (const { rows, starts, p, q, values, offset, order } of this.blocks)
      for (let i = 0; i < rows.length; i++)
        for (let e = starts[i]; e < starts[i + 1]; e++) {
          result[offset + p[e] * order + q[e]] += (values[e] * y[rows[i]]) / 2;
          result[offset + q[e] * order + p[e]] += (values[e] * y[rows[i]]) / 2;
        }
    return result;
  }

  /** Returns the symmetric part of a*b*c, block by block. */
  sandwich(a: Float64Array, b: Float64Array, c: Float64Array): Float64Array {
    const result = new Float64Array(this.size);
    for (const block of this.blocks) {
      const { offset, order: n } = block;
      if (n === 1) {
        result[offset] = a[offset] * b[offset] * c[offset];
        continue;
      }
      const abc = product(product(this.part(a, block), this.part(b, block), n), this.part(c, block), n);
      for (let p = 0; p < n; p++)
        for (let q = 0; q < n; q++) result[offset + p * n + q] = (abc[p * n + q] + abc[q * n + p]) / 2;
    }
    return result;
  }

  /** Returns the lower triangle of the Schur complement, whose entries are <A_i, x*A_j*w>. */
  // biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, the inner loop of the solver
  schur(x: Float64Array, w: Float64Array): Float64Array {
    const m = this.b.length;
    const result = new Float64Array(m * m);
    for (const { rows, starts, p, q, values, offset, order: n } of this.blocks) {
      const g = new Float64Array(n * n);
      const left = new Float64Array(n * n);
      const isUsed = new Uint8Array(n);
      for (let i = 0; i < rows.length; i++) {
        // `left` is 2*A_i*w, of which few rows are not 0.
        for (let e = starts[i]; e < starts[i + 1]; e++) {
          isUsed[p[e]] = isUsed[q[e]] = 1;
          for (let c = 0; c < n; c++) {
            left[p[e] * n + c] += values[e] * w[offset + q[e] * n + c];
            left[q[e] * n + c] += values[e] * w[offset + p[e] * n + c];
          }
        }
        g.fill(0);
        for (let r = 0; r < n; r++) {
          if (!isUsed[r]) continue;
          for (let a = 0; a < n; a++) {
            const weight = x[offset + a * n + r] / 4;
            for (let c = 0; c < n; c++) g[a * n + c] += weight * left[r * n + c];
          }
          isUsed[r] = 0;
          left.fill(0, r * n, r * n + n);
        }
        for (let j = 0; j <= i; j++) {
          let sum = 0;
          for (let e = starts[j]; e < starts[j + 1]; e++) sum += values[e] * (g[p[e] * n + q[e]] + g[q[e] * n + p[e]]);
          result[rows[i] * m + rows[j]] += sum;
        }
      }
    }
    return result;
  }

  /** Returns nearly the longest step, up to `most`, that keeps x + step*d positive definite. */
  longestStep(x: Float64Array, d: Float64Array, most: number): number {
    let step = most;
    for (const { offset, order } of this.blocks)
      if (order === 1 && d[offset] < 0) step = Math.min(step, -x[offset] / d[offset]);
    for (const block of this.blocks)
      while (
        block.order > 1 &&
        step > 1e-6 &&
        cholesky(plus(this.part(x, block), this.part(d, block), step), block.order).length > 0
      )
        step *= step > 0.5 ? 0.94 : 0.8;
    return step;
  }
}

/**
 * Solves the problem, and reports whether the margin is positive, zero or negative.
 *
 * @param tick - Called in every iteration.
 * @param isEager - Whether to work harder for a tiny margin, and to report it although it may be a rounding error.
 */
export function maximizeMargin(problem: MarginProblem, tick: Tick, accuracy = 1e-12, isEager = false): MarginSolution {
  const { rows, pivots } = eliminateFree(problem);
  const orders = problem.blocks.map(({ order }) => order);
  let equations = new Equations(rows, orders, problem.free.length);
  const identity = equations.identity();
  const dependent = new Set(cholesky(equations.schur(identity, identity), rows.length + 1, 1e-13));
  if (dependent.size > 0)
    equations = new Equations(
      rows.filter((_, i) => !dependent.has(i)),
      orders,
      problem.free.length,
    );
  const { x, s, status } = iterate(equations, tick, accuracy, isEager);
  const trace = equations.b.at(-1)!;
  const shifted = status === 'interior' ? plus(x, identity, 1 - x[0]) : x;
  const parts = (allBlocks: Float64Array): Float64Array[] =>
    equations.blocks.slice(1).map((block) => equations.part(allBlocks, block));
  const primal = parts(shifted);
  const values = [...problem.free.map(() => 0), ...primal.flatMap((matrix, i) => lowerTriangle(matrix, orders[i]))];
  for (const [j, row] of pivots.toReversed()) {
    let sum = 0;
    for (const [column, value] of row) if (column !== j) sum += value * values[column];
    values[j] = -sum / row.get(j)!;
  }
  return {
    status,
    free: Float64Array.from(values.slice(0, problem.free.length)),
    primal,
    dual: parts(s.map((value) => value * trace)),
  };
}

export const lowerTriangle = (matrix: Float64Array, n: number): number[] =>
  Array.from({ length: n }, (_, p) => [...matrix.subarray(p * n, p * n + p + 1)]).flat();

// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, the predictor-corrector iteration
function iterate(equations: Equations, tick: Tick, accuracy: number, isEager: boolean) {
  const m = equations.b.length;
  const order = equations.b.at(-1)! + 1;
  // Both starting points are feasible, with t = -1.
  let x = equations.identity();
  let s = equations.identity();
  x[0] = 2;
  let best = { x, s, gap: Infinity };
  for (let iteration = 0; iteration < 70; iteration++) {
    tick(equations.work);
    const gap = dot(x, s);
    const margin = 1 - x[0];
    const error = equations.residual(x).reduce((most, value) => Math.max(most, Math.abs(value)), 0);
    if (!(error < 1e-7 && gap < 0.999 * best.gap)) break;
    best = { x, s, gap };
    if (margin > (isEager ? 3 * error : Math.max(gap, 1e-9, 100 * error))) return { x, s, status: 'interior' } as const;
    if (margin + gap < -1e-6) return { x, s, status: 'infeasible' } as const;
    if (gap < accuracy) break;
    const w = new Float64Array(equations.size);
    for (const block of equations.blocks)
      if (block.order === 1) w[block.offset] = 1 / s[block.offset];
      else w.set(inverse(equations.part(s, block), block.order), block.offset);
    const factor = equations.schur(x, w);
    // With a small shift no equation is dropped, and iterative refinement removes the error.
    if (isEager) for (let i = 0; i < m; i++) factor[i * m + i] *= 1 + 1e-15;
    cholesky(factor, m, isEager ? 0 : 1e-15);
    const direction = (target: Float64Array, refinements: number): [Float64Array, Float64Array] => {
      let dx: Float64Array = target;
      let ds: Float64Array = new Float64Array(equations.size);
      for (let i = 0; i < refinements; i++) {
        const change = equations.adjoint(solveFactored(factor, m, equations.residual(plus(x, dx))));
        [dx, ds] = [plus(dx, equations.sandwich(x, change, w)), plus(ds, change, -1)];
      }
      return [dx, ds];
    };
    const [px, ps] = direction(
      x.map((value) => -value),
      1,
    );
    const predicted = dot(plus(x, px, equations.longestStep(x, px, 1)), plus(s, ps, equations.longestStep(s, ps, 1)));
    const mu = (Math.max((predicted / gap) ** 2, 0.05) * gap) / order;
    const [dx, ds] = direction(
      plus(
        plus(
          w.map((value) => mu * value),
          x,
          -1,
        ),
        equations.sandwich(px, ps, w),
        -1,
      ),
      gap < 1e-3 ? (isEager && gap < 1e-6 ? 30 : 4) : 1,
    );
    [x, s] = [
      plus(x, dx, 0.92 * equations.longestStep(x, dx, 1 / 0.92)),
      plus(s, ds, 0.92 * equations.longestStep(s, ds, 1 / 0.92)),
    ];
  }
  return { ...best, status: 'boundary' } as const;
}
