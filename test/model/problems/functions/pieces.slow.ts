import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { tanhNetwork } from '../../../../scenarios/non-convex/tanh-network.ts';
import { constant } from '../../../../scenarios/shared/functions/constant.ts';
import { factorization } from '../../../../scenarios/shared/functions/factorization.ts';
import { doubleWell, wavySquare } from '../../../../scenarios/shared/functions/links.ts';
import { logisticDivergence } from '../../../../scenarios/shared/functions/logisticDivergence.ts';
import { phaseRetrieval } from '../../../../scenarios/shared/functions/phaseRetrieval.ts';
import { resistingMax } from '../../../../scenarios/shared/functions/resistingMax.ts';
import { sawtooth } from '../../../../scenarios/shared/functions/sawtooth.ts';
import { sumOfSquares, sumOfSquaresHessian } from '../../../../scenarios/shared/functions/sumOfSquares.ts';
import { threeSlopes } from '../../../../scenarios/shared/functions/threeSlopes.ts';
import { twoLayerNetwork } from '../../../../scenarios/shared/functions/twoLayerNetwork.ts';
import { diagonalQuadratic } from '../../../../src/model/problems/functions/diagonalQuadratic.ts';
import { linear } from '../../../../src/model/problems/functions/linear.ts';
import { cosine, square } from '../../../../src/model/problems/functions/links.ts';
import { logSumExpObjective } from '../../../../src/model/problems/functions/logSumExp.ts';
import { maxOfAffineObjective } from '../../../../src/model/problems/functions/maxOfAffine.ts';
import { quadraticForm } from '../../../../src/model/problems/functions/quadraticForm.ts';
import { ridges, separable } from '../../../../src/model/problems/functions/ridges.ts';
import { rotated } from '../../../../src/model/problems/functions/rotated.ts';
import { shifted } from '../../../../src/model/problems/functions/shifted.ts';
import { meanObjective, sumObjective } from '../../../../src/model/problems/functions/sum.ts';
import type { Objective } from '../../../../src/model/problems/problem.ts';
import { precise } from '../../../../src/numerics/arithmetic.ts';
import { plainKernels } from '../../../../src/numerics/kernels.ts';
import { type Stream, stream } from '../../../../src/numerics/random.ts';
import type { Field } from '../../../../src/numerics/spaces/space.ts';
import { expectClose } from '../../../support/expectClose.ts';
import { expectAgreement } from './expectAgreement.ts';

const A = precise as unknown as Field;

const vector = (length: number, random: Stream, size = 1): number[] =>
  Array.from({ length }, () => size * random.normal());
const matrix = (rows: number, columns: number, random: Stream): number[][] =>
  Array.from({ length: rows }, () => vector(columns, random));
const positives = (length: number, random: Stream): number[] => vector(length, random).map(Math.exp);
const squares = (x: readonly number[]): number => x.reduce((total, xi) => total + xi * xi, 0);

/** A random piece on R^d and how large its terms are, for points about `size` away from 0. */
type Draw = (random: Stream, d: number, size: number) => { piece: Objective; terms: (x: readonly number[]) => number };

const pieces: Record<string, Draw> = {
  constant: (_random, d) => ({ piece: constant(d, 3), terms: () => 3 }),
  linear(random, d) {
    const slope = vector(d, random);
    return { piece: linear(slope), terms: (x) => Math.sqrt(squares(slope) * squares(x)) };
  },
  diagonalQuadratic(random, d) {
    const spectrum = positives(d, random);
    const center = vector(d, random);
    return {
      piece: diagonalQuadratic(spectrum, center),
      terms: (x) => Math.max(...spectrum) * (squares(x) + squares(center)),
    };
  },
  quadraticForm(random, d) {
    const half = matrix(d, d, random);
    const symmetric = half.map((row, i) => row.map((a, j) => (a + half[j][i]) / 2));
    const force = vector(d, random);
    return {
      piece: quadraticForm(symmetric, vector(d, random), force),
      terms: (x) => 4 * squares(symmetric.flat()) * (squares(x) + d) + squares(force),
    };
  },
  sumOfSquares(random, d) {
    const rows = matrix(3, d, random);
    return { piece: sumOfSquares(rows, 0.7), terms: (x) => squares(rows.flat()) * squares(x) };
  },
  ridges(random, d) {
    const rows = matrix(4, d, random);
    const offsets = vector(4, random);
    return {
      piece: ridges(cosine, rows, offsets, positives(4, random)),
      terms: (x) => 40 * (1 + Math.sqrt(squares(rows.flat()) * squares(x))),
    };
  },
  separable: (random, d) => ({
    piece: separable(wavySquare, positives(d, random)),
    terms: (x) => 100 * (1 + squares(x)),
  }),
  sum: (random, d) => ({
    piece: sumObjective([separable(doubleWell, positives(d, random)), linear(vector(d, random))], [2, -1]),
    terms: (x) => 100 * (1 + squares(x) ** 2),
  }),
  mean: (random, d) => ({
    piece: meanObjective([sumOfSquares(matrix(2, d, random), 1), linear(vector(d, random)), constant(d, 1)]),
    terms: (x) => 100 * (1 + squares(x)),
  }),
  shifted(random, d) {
    const center = vector(d, random);
    return {
      piece: shifted(separable(square, positives(d, random)), center),
      terms: (x) => 100 * (squares(x) + squares(center)),
    };
  },
  rotated: (random, d) => ({
    piece: rotated(separable(wavySquare, positives(d, random)), vector(d, random)),
    terms: (x) => 1000 * (1 + squares(x)),
  }),
  logSumExp(random, d) {
    const rows = matrix(4, d, random);
    const temperature = Math.exp(random.normal());
    return {
      piece: logSumExpObjective(rows, temperature),
      terms: (x) => 10 * (temperature + Math.sqrt(squares(rows.flat()) * (1 + squares(x)))),
    };
  },
  logisticDivergence(random, d) {
    const rows = matrix(4, d, random);
    return {
      piece: logisticDivergence(rows, vector(4, random, 3)),
      terms: (x) => 10 * (1 + Math.sqrt(squares(rows.flat()) * (1 + squares(x)))),
    };
  },
  maxOfAffine(random, d) {
    const rows = matrix(4, d, random);
    const offsets = vector(4, random);
    return {
      piece: maxOfAffineObjective(rows, offsets),
      terms: (x) => Math.sqrt(squares(rows.flat()) * squares(x)) + Math.sqrt(squares(offsets)),
    };
  },
  resistingMax: (random, d) => ({
    piece: resistingMax(d, 2, Math.exp(random.normal())),
    terms: (x) => 100 * (1 + Math.sqrt(squares(x))),
  }),
  sawtooth: (random) => ({
    piece: sawtooth(2, 0.5, 0.3 + 0.5 * random.uniform(), 5),
    terms: ([x]) => 100 * (1 + x * x),
  }),
  threeSlopes: () => ({ piece: threeSlopes(25, 1, 1.5), terms: ([x]) => 1000 * (1 + x * x) }),
  factorization(random, d) {
    const V = vector(2 * d, random);
    return { piece: factorization(V, 2), terms: (x) => 10 * (squares(x) + squares(V)) ** 2 };
  },
  phaseRetrieval(random, d) {
    const rows = matrix(4, d, random);
    const signal = vector(d, random);
    return {
      piece: phaseRetrieval(rows, signal),
      terms: (x) => 10 * squares(rows.flat()) * (squares(x) + squares(signal) + 1),
    };
  },
  tanhNetwork: (random, d) => ({
    piece: tanhNetwork.build({
      rows: matrix(3, 2, random),
      c: 4,
      outer: vector(d, random),
      inner: matrix(d, 2, random),
    }).objective!,
    terms: (x) => 100 * (1 + squares(x)),
  }),
  twoLayerNetwork: (random, d) => ({
    piece: twoLayerNetwork(matrix(3, 2, random), vector(3, random), d, 0.1),
    terms: (x) => 100 * (1 + squares(x)) ** 2,
  }),
};

describe.each(Object.entries(pieces))('the piece %s', (_name, draw) => {
  it('has a float64 kernel that agrees with its generic form, and the gradient of its values', async () => {
    await fc.assert(
      fc.property(fc.integer(), fc.integer({ min: 1, max: 5 }), (seed, d) => {
        const random = stream('pieces', seed);
        const size = 10 ** (1 - 3 * random.uniform());
        const { piece, terms } = draw(random, d, size);
        const x = vector(piece.dim, random, size);
        expectAgreement(piece, x, terms(x));
      }),
      { seed: 1, numRuns: 25 },
    );
  });
});

describe('pieces with a planted minimizer', () => {
  /** The gradient at 0, in 60 digits. */
  const slopeAtZero = (piece: Objective): number => {
    const out = Array.from({ length: piece.dim }, () => A.of(1));
    piece.inArithmetic!(A).gradient(
      out.map(() => A.of(0)),
      out,
    );
    return Math.max(...out.map((g) => Math.abs(A.toNumber(g))));
  };

  it('logistic divergence is stationary at 0 with value 0, whatever the margins', () => {
    const random = stream('planted');
    const piece = logisticDivergence(matrix(5, 3, random), vector(5, random, 3));
    expect(slopeAtZero(piece)).toBeLessThan(1e-55);
    expect(A.toNumber(piece.inArithmetic!(A).value([0, 0, 0].map(A.of)))).toBeCloseTo(0, 50);
  });

  it('log-sum-exp of rows that sum to zero is stationary at 0 with value 0', () => {
    const piece = logSumExpObjective(
      [
        [1, 2],
        [-3, 1],
        [2, -3],
      ],
      0.3,
    );
    expect(slopeAtZero(piece)).toBeLessThan(1e-55);
    expect(A.toNumber(piece.inArithmetic!(A).value([0, 0].map(A.of)))).toBeCloseTo(0, 50);
  });

  it('keeps the relative digits of the logistic divergence near its minimum', () => {
    const piece = logisticDivergence([[1]], [0.7]);
    const fast = piece.float64(plainKernels);
    const exact = piece.inArithmetic!(A);
    for (const s of [1e-3, 1e-5, 1e-7]) {
      const value = A.toNumber(exact.value([A.of(s)]));
      // Two terms of size s cancel to one of size s^2: s digits are lost, not s^2.
      expectClose(fast.value(Float64Array.of(s)), value, { scale: s });
    }
  });

  it('shifts are exact: the shifted piece at center + x is the piece at x', () => {
    const piece = separable(wavySquare, [1, 2]);
    const center = [0.1, -0.3];
    const at = (x: readonly number[]) => A.toNumber(piece.inArithmetic!(A).value(x.map(A.of)));
    const moved = shifted(piece, center).inArithmetic!(A).value(
      center.map((c, i) => A.add(A.of(c), A.of([0.5, 1][i]))),
    );
    expect(A.toNumber(moved)).toBe(at([0.5, 1]));
  });
});

describe('sumOfSquaresHessian', () => {
  it('is the derivative of the gradient of sumOfSquares', () => {
    const random = stream('hessian');
    const rows = matrix(3, 4, random);
    const v = vector(4, random);
    const gradient = v.map(() => A.of(0));
    const image = v.map(() => A.of(0));
    sumOfSquares(rows, 0.5).inArithmetic!(A).gradient(v.map(A.of), gradient);
    sumOfSquaresHessian(rows, 0.5)(A, v.map(A.of), image);
    image.forEach((entry, i) => expect(A.toNumber(A.sub(entry, gradient[i]))).toBeCloseTo(0, 50));
  });
});

describe('resistingMax', () => {
  it('gives the next coordinate as subgradient, whichever have been lowered before', () => {
    const f = resistingMax(4, 2, 1).float64(plainKernels);
    const g = new Float64Array(4);
    f.gradient(Float64Array.of(0, 0, 1, 1), g);
    expect([...g]).toEqual([0, 0, 2, 0]);
    expect(f.value(Float64Array.of(0, 0, 1, 1))).toBe(2);
  });
});

describe('sawtooth', () => {
  it('has the same slope at the end of every tooth', () => {
    const f = sawtooth(1, 1, 1, 4).float64(plainKernels);
    const g = new Float64Array(1);
    for (const x of [0, 1, 2, 3, 4, 7]) {
      f.gradient(Float64Array.of(x), g);
      expect(g[0]).toBe(1);
    }
    expect(f.value(Float64Array.of(4))).toBe(4 * 0.75 + 0.5);
  });
});
