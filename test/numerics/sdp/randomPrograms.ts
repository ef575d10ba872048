/** Random SDPs whose optimal value is known by construction. */

import * as fc from 'fast-check';
import type { Constraint, LinearForm, Sdp } from '../../../src/numerics/sdp/sdp.ts';

/** A program that was constructed from its optimal pair. */
export interface SolvedProgram {
  readonly sdp: Sdp;
  readonly value: number;
}

type Matrix = readonly (readonly number[])[];

const matrix = (n: number, entry: (i: number, j: number) => number): Matrix =>
  Array.from({ length: n }, (_, i) => Array.from({ length: n }, (_, j) => entry(i, j)));
const product = (a: Matrix, b: Matrix): Matrix =>
  a.map((row) => row.map((_, j) => row.reduce((sum, v, k) => sum + v * b[k][j], 0)));
const transposed = (a: Matrix): Matrix => a.map((_, i) => a.map((row) => row[i]));
const inner = (a: Matrix, b: Matrix): number =>
  a.reduce((sum, row, i) => sum + row.reduce((part, v, j) => part + v * b[i][j], 0), 0);
const entries = (a: Matrix): LinearForm['gram'] =>
  a
    .flatMap((row, i) => row.slice(i).map((v, j) => [i, i + j, j === 0 ? v : 2 * v] as const))
    .filter(([, , v]) => v !== 0);

const integerUpTo = (most: number) => fc.integer({ min: -most, max: most });
const table = (n: number, most: number) =>
  fc.array(fc.array(integerUpTo(most), { minLength: n, maxLength: n }), { minLength: n, maxLength: n });

interface Options {
  /** Whether the constraints are invariant under a common shift of the free scalars. */
  readonly shifted?: boolean;
  /** One more equality, which is a combination of the others. */
  readonly redundant?: boolean;
}

/**
 * Random programs with integer coefficients, a strictly feasible point and a known optimum: an optimal G = T [P 0; 0 0]
 * T' and slack S = T^-T [0 0; 0 Q] T^-1, T unimodular, the objective being sum y_k A_k - S. With 0 or more vectors,
 * scalars and rows.
 */
export const knownPrograms = ({ shifted = false, redundant = false }: Options = {}): fc.Arbitrary<SolvedProgram> =>
  fc
    .record({
      n: fc.integer({ min: 0, max: 5 }),
      m: fc.integer({ min: 0, max: 4 }),
      rows: fc.integer({ min: 0, max: 5 }),
    })
    .chain(({ n, m, rows }) =>
      fc.record({
        n: fc.constant(n),
        m: fc.constant(m),
        rank: fc.integer({ min: 0, max: n }),
        P: table(n, 2),
        Q: table(n, 2),
        T: table(n, 1),
        f: fc.array(integerUpTo(5), { minLength: m, maxLength: m }),
        rows: fc.array(
          fc.record({
            M: table(n, 3),
            free: fc.array(integerUpTo(2), { minLength: m, maxLength: m }),
            kind: fc.constantFrom('equality', 'active', 'idle'),
            y: fc.integer({ min: 1, max: 4 }),
          }),
          { minLength: rows, maxLength: rows },
        ),
        combination: fc.array(integerUpTo(3), { minLength: rows, maxLength: rows }),
      }),
    )
    .map(({ n, m, rank, P, Q, T, f, rows, combination }) => {
      const upper = matrix(n, (i, j) => (i === j ? 1 : i < j ? T[i][j] : 0));
      const inP = product(P, transposed(P));
      const inQ = product(Q, transposed(Q));
      const G = matrix(n, (i, j) => (i < rank && j < rank ? inP[i][j] : 0));
      const S = matrix(n, (i, j) => (i >= rank && j >= rank ? inQ[i][j] : 0));
      /** <M, G> of the coordinates in which G and S are blocks, as a form of the others. */
      const turned = (M: Matrix): LinearForm['gram'] => entries(product(product(transposed(upper), M), upper));
      const builtRows = rows.map(({ M, free, kind, y }) => {
        const symmetric = matrix(n, (i, j) => M[Math.min(i, j)][Math.max(i, j)]);
        const trace = symmetric.reduce((sum, row, i) => sum + row[i], 0);
        // G + I also satisfies the equalities, and the active rows strictly.
        const targetTrace = kind === 'equality' ? 0 : kind === 'active' ? -1 : trace;
        const A = matrix(n, (i, j) => symmetric[i][j] + (i === n - 1 && j === n - 1 ? targetTrace - trace : 0));
        const balanced = shifted ? free.map((v, i) => (i === 0 ? v - free.reduce((sum, w) => sum + w, 0) : v)) : free;
        const at = inner(A, G) + balanced.reduce((sum, v, i) => sum + v * f[i], 0);
        return {
          A,
          free: balanced,
          is: kind === 'equality' ? ('=' as const) : ('<=' as const),
          bound: kind === 'idle' ? at + Math.max(0, trace) + 1 : at,
          y: kind === 'idle' ? 0 : kind === 'equality' ? y - 2 : y,
        };
      });
      const C = matrix(n, (i, j) => builtRows.reduce((sum, { A, y }) => sum + y * A[i][j], -S[i][j]));
      const c = f.map((_, i) => builtRows.reduce((sum, { free, y }) => sum + y * free[i], 0));
      const terms = (free: readonly number[]): LinearForm['free'] =>
        free.flatMap((v, i) => (v === 0 ? [] : [[i, v] as const]));
      const constraints: Constraint[] = builtRows.map(({ A, free, is, bound }) => ({
        is,
        form: { constant: -bound, gram: turned(A), free: terms(free) },
      }));
      // Inactive bounds.
      const identity = matrix(n, (i, j) => (i === j ? 1 : 0));
      constraints.push({
        is: '<=',
        form: { constant: -(inner(identity, G) + n + 5), gram: turned(identity), free: [] },
      });
      const base = shifted ? 1 : 0;
      for (let i = base; i < m; i++)
        for (const sign of [1, -1]) {
          const free: LinearForm['free'] = shifted
            ? [
                [i, sign],
                [0, -sign],
              ]
            : [[i, sign]];
          const at = sign * (f[i] - (shifted ? f[0] : 0));
          constraints.push({ is: '<=', form: { constant: -(at + 3), gram: [], free } });
        }
      const equalities = builtRows.flatMap((row, k) => (row.is === '=' ? [{ ...row, by: combination[k] }] : []));
      if (redundant && equalities.length > 0) {
        const sum = matrix(n, (i, j) => equalities.reduce((total, { A, by }) => total + by * A[i][j], 0));
        const free = f.map((_, i) => equalities.reduce((total, row) => total + row.by * row.free[i], 0));
        const bound = equalities.reduce((total, row) => total + row.by * row.bound, 0);
        constraints.unshift({ is: '=', form: { constant: -bound, gram: turned(sum), free: terms(free) } });
      }
      const value = inner(C, G) + c.reduce((sum, v, i) => sum + v * f[i], 0);
      return {
        sdp: { order: n, free: m, objective: { constant: 0, gram: turned(C), free: terms(c) }, constraints },
        value,
      };
    });

/**
 * Programs whose points all lie in a face of the cone that no single constraint shows: <B, G> and <B, G> + G_jj + ...
 * are equal. Their dual has no optimum, and multipliers grow without end on the way to the value.
 */
export const illPosedPrograms: fc.Arbitrary<SolvedProgram> = fc
  .record({ n: fc.integer({ min: 3, max: 5 }), more: fc.integer({ min: 0, max: 3 }) })
  .chain(({ n, more }) =>
    fc.record({
      n: fc.constant(n),
      faceOrder: fc.integer({ min: 1, max: n - 1 }),
      split: fc.integer({ min: 1, max: n - 1 }),
      P: table(n, 2),
      Q: table(n, 2),
      offFace: table(n, 3),
      matrices: fc.array(table(n, 3), { minLength: more + 1, maxLength: more + 1 }),
      y: fc.array(integerUpTo(2), { minLength: more + 3, maxLength: more + 3 }),
    }),
  )
  .map(({ n, faceOrder, split, P, Q, offFace, matrices, y }) => {
    const rank = Math.min(faceOrder, split);
    const inP = product(P, transposed(P));
    const inQ = product(Q, transposed(Q));
    const G = matrix(n, (i, j) => (i < rank && j < rank ? inP[i][j] : 0));
    const S = matrix(n, (i, j) => {
      if (i >= faceOrder || j >= faceOrder) return offFace[Math.min(i, j)][Math.max(i, j)];
      return i >= rank && j >= rank ? inQ[i][j] : 0;
    });
    const [B, ...others] = matrices.map((M) => matrix(n, (i, j) => M[i][j] + M[j][i]));
    const forms = [
      B,
      matrix(n, (i, j) => B[i][j] + (i === j && i >= faceOrder ? 1 : 0)),
      matrix(n, (i, j) => (i === j ? 1 : 0)),
      ...others,
    ];
    const C = matrix(n, (i, j) => forms.reduce((sum, A, k) => sum + y[k] * A[i][j], -S[i][j]));
    const constraints = forms.map((A): Constraint => {
      return { is: '=', form: { constant: -inner(A, G), gram: entries(A), free: [] } };
    });
    return {
      sdp: { order: n, free: 0, objective: { constant: 0, gram: entries(C), free: [] }, constraints },
      value: inner(C, G),
    };
  });
