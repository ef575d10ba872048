import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { precise } from '../../../src/numerics/arithmetic.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import { matrices, type SquareMatrix } from '../../../src/numerics/spaces/matrices.ts';
import { polarFactor, singularDecomposition, symmetricPower } from '../../../src/numerics/spaces/singularValues.ts';
import type { Field } from '../../../src/numerics/spaces/space.ts';

const fields = [
  ['float64', floatField, 1e-13],
  ['60 digits', precise as unknown as Field, 1e-56],
] as const;

/** Integer matrices. A third of them are rank-deficient or have repeated singular values. */
const table = (low: number, high: number) =>
  fc.tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 4 })).chain(([m, n]) =>
    fc.array(fc.array(fc.integer({ min: low, max: high }), { minLength: n, maxLength: n }), {
      minLength: m,
      maxLength: m,
    }),
  );

describe.each(fields)('in %s', (_name, A, tolerance) => {
  const { identity, multiply, norm, of, subtract, transpose } = matrices(A);
  const expectSame = (M: SquareMatrix, N: SquareMatrix, size = 1): void =>
    expect(A.toNumber(norm(subtract(M, N)))).toBeLessThanOrEqual(tolerance * size);

  it('singularDecomposition is U diag(s) V^T with V orthogonal, and U too where s is not 0', async () => {
    await fc.assert(
      fc.property(table(-3, 3), (rows) => {
        const M = of(rows);
        const { U, values, V } = singularDecomposition(A, M);
        expectSame(multiply(transpose(V), V), identity(V.length));
        const scaled = U.map((row) => row.map((u, j) => A.mul(u, values[j])));
        expectSame(multiply(scaled, transpose(V)), M, 10);
        const rank = values.filter((value) => A.toNumber(value) > 0).length;
        const range = U.map((row) => row.slice(0, rank));
        if (rank > 0) expectSame(multiply(transpose(range), range), identity(rank));
        expect(values.map(A.toNumber)).toEqual(values.map(A.toNumber).sort((a, b) => b - a));
      }),
      { numRuns: 100 },
    );
  });

  it('polarFactor is where the classical Newton-Schulz steps converge', () => {
    const M = of([
      [3, 1, 0],
      [-1, 2, 1],
    ]);
    let Y = M.map((row) => row.map((entry) => A.div(entry, norm(M))));
    for (let i = 0; i < 60; i++) {
      const cubic = multiply(Y, multiply(transpose(Y), Y));
      Y = Y.map((row, r) => row.map((y, c) => A.div(A.sub(A.mul(A.of(3), y), cubic[r][c]), A.of(2))));
    }
    expectSame(polarFactor(A, M), Y);
  });

  it('symmetricPower(M, -1/4), four times, undoes M on its range', async () => {
    await fc.assert(
      fc.property(table(-2, 2), (rows) => {
        const M = multiply(of(rows), transpose(of(rows)));
        const root = symmetricPower(A, M, A.of(-0.25));
        const inverse = multiply(multiply(root, root), multiply(root, root));
        expectSame(multiply(multiply(M, inverse), M), M, 1e4);
      }),
      { numRuns: 100 },
    );
  });
});
