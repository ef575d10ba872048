/** Finds a nearly optimal solution of low rank, which gives a worst-case function in few dimensions. */

import { EigenvalueDecomposition, inverse, Matrix } from 'ml-matrix';
import { maxOf } from '../../common/arrays.ts';
import { dot } from '../dot.ts';
import type { Constraint, LinearForm, Sdp, Solution } from './sdp.ts';
import { type SolverOptions, solveSdp } from './solve.ts';

/** Eigenvalues below this fraction of the largest one count as 0. */
const RANK = 1e-7;
/**
 * The fraction of the optimal value that may be lost. It is a fifth of the tolerance within which a worst-case function
 * must attain the value.
 */
const LOSS = 2e-7;
/** The allowed violation of a constraint, relative to its terms. */
const MAX_VIOLATION = 1e-7;
/** The delta in log det(G + delta I) for each round, relative to the trace of G. */
const REGULARIZERS = [1, 1e-1, 1e-2, 1e-3, 1e-4];

/** Returns vectors with the given Gram matrix. Their dimension is its numerical rank. */
export function factorOf(gram: Float64Array, order: number): number[][] {
  if (order === 0) return [];
  const matrix = Matrix.from1DArray(order, order, Array.from(gram));
  const { realEigenvalues: values, eigenvectorMatrix: vectors } = new EigenvalueDecomposition(matrix, {
    assumeSymmetric: true,
  });
  const largest = maxOf(values);
  const significant = values.flatMap((value, j) => (value > RANK * largest ? [j] : [])).reverse();
  return Array.from({ length: order }, (_, i) => significant.map((j) => vectors.get(i, j) * Math.sqrt(values[j])));
}

/**
 * Lowers the rank of a solution by the log-det heuristic: repeatedly minimizes the linearization of log det(G + delta
 * I) over the nearly optimal points. The rank need not be minimal.
 *
 * @see Fazel, Hindi and Boyd, "Log-det heuristic for matrix rank minimization with applications to Hankel and Euclidean
 * distance matrices", American Control Conference (2003).
 */
export function lowRank(sdp: Sdp, solution: Solution, options: SolverOptions = {}): Solution {
  const { order, objective } = sdp;
  const nearlyOptimal: Constraint = {
    form: {
      constant: solution.value - LOSS * Math.abs(solution.value) - objective.constant,
      gram: objective.gram.map(([i, j, value]) => [i, j, -value]),
      free: objective.free.map(([m, value]) => [m, -value]),
    },
    is: '<=',
  };
  const constraints = [...sdp.constraints, nearlyOptimal];
  let best = { solution, rank: factorOf(solution.gram, order)[0]?.length ?? 0 };
  let { gram } = solution;
  for (const delta of REGULARIZERS) {
    if (best.rank <= 1) break;
    const found = solveSdp({ ...sdp, constraints, objective: linearizedLogDet(gram, order, delta) }, options);
    if (!Number.isFinite(found.value)) break;
    gram = found.gram;
    const vectors = factorOf(gram, order);
    const point = { gram: Float64Array.from(vectors.flatMap((u) => vectors.map((v) => dot(u, v)))), free: found.free };
    if (vectors[0].length < best.rank && isFeasible(constraints, point, order))
      best = { solution: { ...solution, ...point }, rank: vectors[0].length };
  }
  return best.solution;
}

/**
 * Returns the objective X -> -<(G + delta I)^-1, X> up to a positive factor, where delta is relative to the trace of G.
 */
function linearizedLogDet(gram: Float64Array, order: number, delta: number): LinearForm {
  const matrix = Matrix.from1DArray(order, order, Array.from(gram));
  const weights = inverse(matrix.div(delta * matrix.trace()).add(Matrix.eye(order)));
  const entries = Array.from({ length: order }, (_, i) =>
    Array.from({ length: order - i }, (_, d) => [i, i + d, (d === 0 ? -1 : -2) * weights.get(i, i + d)] as const),
  );
  return { constant: 0, gram: entries.flat(), free: [] };
}

/** Tests each constraint relative to its own terms, or to 1% of the largest terms of any constraint if that is more. */
function isFeasible(
  constraints: readonly Constraint[],
  point: Pick<Solution, 'gram' | 'free'>,
  order: number,
): boolean {
  const length = (i: number): number => Math.sqrt(point.gram[i * order + i]);
  const all = constraints.map(({ form: { constant, gram, free }, is }) => {
    const terms = [
      constant,
      ...gram.map(([i, j, a]) => a * point.gram[i * order + j]),
      ...free.map(([m, a]) => a * point.free[m]),
    ];
    const value = terms.reduce((sum, term) => sum + term);
    const size = gram.reduce((sum, [i, j, a]) => sum + Math.abs(a) * length(i) * length(j), maxOf(terms.map(Math.abs)));
    return { excess: is === '=' ? Math.abs(value) : value, size };
  });
  const largest = all.reduce((most, { size }) => Math.max(most, size), 0);
  return all.every(({ excess, size }) => excess <= MAX_VIOLATION * (size + 0.01 * largest));
}
