import { Matrix } from 'ml-matrix';
import { describe, expect, it } from 'vitest';
import { apply, outer } from '../../src/model/library/computations/matrices.ts';
import { leastNorm } from '../../src/numerics/leastNorm.ts';
import { pseudoInverse } from '../support/pseudoInverse.ts';

/** The SVD of ml-matrix 6.15 does not terminate on v v'. */
const v = [
  -1, 0, 0, 2, 0, 0, 0, -2, -2, 0, 2, -2, 0, 0, 2, 1, 0, -1, -1, -2, -2, 0, 0, -2, 0, 0, 0, 0, 0, 0, -1, 0, 0, 0, -1, 1,
  0, 0, 0, -2, -1, 0, 2, 0, -1, 0, -1, 0, 1,
];

describe('linear equations of rank one', () => {
  it('have a shortest solution', () => {
    expect(leastNorm(Matrix.columnVector(v), v)[0]).toBeCloseTo(1, 12);
    const A = new Matrix(v.map((entry) => [3 * entry, 4 * entry]));
    leastNorm(A, v).forEach((found, j) => {
      expect(found).toBeCloseTo([3 / 25, 4 / 25][j], 12);
    });
  });

  it('have a pseudoinverse', () => {
    apply(pseudoInverse(outer(v, v)), apply(outer(v, v), v)).forEach((found, j) => {
      expect(found).toBeCloseTo(v[j], 10);
    });
  });
});

describe('the shortest least-squares solution', () => {
  it('solves fewer equations than unknowns', () => {
    const A = new Matrix([
      [1, 1, 0],
      [0, 1, 1],
    ]);
    expect(leastNorm(A, [3, 3])).toEqual([1, 2, 1].map((entry) => expect.closeTo(entry, 12)));
  });

  it('averages thousands of equations for x + y', () => {
    const sums = Array.from({ length: 5001 }, (_, i) => i);
    expect(leastNorm(Matrix.ones(sums.length, 2), sums)).toEqual([expect.closeTo(1250, 8), expect.closeTo(1250, 8)]);
  });
});
