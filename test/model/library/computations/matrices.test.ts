import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  apply,
  applyTransposed,
  eigenvectors,
  inverse,
  norm,
  plusRows,
} from '../../../../src/model/library/computations/matrices.ts';
import { normalMean } from '../../../../src/model/library/computations/normalMean.ts';
import {
  gaussianExpectation,
  outcomes,
  rademacherExpectation,
} from '../../../../src/model/library/computations/outcomes.ts';
import { addScaled, product, transpose } from '../../../../src/model/library/computations/vectors.ts';
import { sum } from '../../../../src/numerics/means.ts';

const entry = fc.integer({ min: -4, max: 4 });
const matrix = (rows: number, columns: number) =>
  fc.array(fc.array(entry, { minLength: columns, maxLength: columns }), { minLength: rows, maxLength: rows });

describe('eigenvectors', () => {
  it('satisfy Av = lambda v, in ascending order of lambda', async () => {
    await fc.assert(
      fc.property(matrix(3, 3), (A) => {
        const S = plusRows(A, 1, transpose(A));
        const found = eigenvectors(S);
        for (const { value, vector } of found)
          expect(norm(addScaled(apply(S, vector), -value, vector))).toBeLessThan(1e-11);
        expect(found.map(({ value }) => value)).toEqual(found.map(({ value }) => value).toSorted((a, b) => a - b));
      }),
    );
  });
});

describe('applyTransposed', () => {
  it('is the product with the transpose', () => {
    const A = [
      [1, 2, 3],
      [4, 5, 6],
    ];
    expect(applyTransposed(A, [1, -1])).toEqual(apply(transpose(A), [1, -1]));
    expect(
      product(
        inverse([
          [2, 1],
          [1, 1],
        ]),
        [
          [2, 1],
          [1, 1],
        ],
      ).flat(),
    ).toEqual([1, 0, 0, 1].map((e) => expect.closeTo(e, 12)));
  });
});

describe('exact means', () => {
  it('over signs and normal numbers', () => {
    expect(outcomes(['a', 'b'], 2).map((pair) => pair.join(''))).toEqual(['aa', 'ba', 'ab', 'bb']);
    expect(rademacherExpectation(5, (signs) => sum(signs) ** 2)).toBe(5);
    expect(gaussianExpectation(2, ([u, v]) => u ** 4 * v ** 2)).toBeCloseTo(3, 12);
    expect(normalMean((z) => z ** 4)).toBeCloseTo(3, 12);
    expect(normalMean((z) => Math.exp(z))).toBeCloseTo(Math.sqrt(Math.E), 12);
  });
});
