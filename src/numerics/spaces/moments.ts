/**
 * A vector space that computes exact expectations for linear methods on quadratics with additive noise, without
 * sampling.
 */

import { UnsupportedError } from '../../common/errors.js';
import { keptNumber } from './float64.js';
import type { CoordinateOperations, Field, Scalar, Scalars, Space, Vector } from './space.js';

/**
 * A random vector that is affine in independent noise vectors with mean zero. It has a deterministic part, and a row of
 * coefficients for each noise vector that was sampled so far.
 *
 * An inner product returns its expectation: that of the deterministic parts, plus the products of the coefficients
 * times the variance. A squared distance in this space is therefore E|x_k - x*|^2. Expectations can be added and
 * scaled. Products, quotients and roots of them throw an UnsupportedError, since E[a b] is not E[a] E[b].
 */
export interface MomentsVector {
  fixed: readonly Scalar[];
  /** noises[j][i]: coefficient of the j-th noise vector's coordinate i; missing rows are zero. */
  noises: Row[];
}
type Row = readonly Scalar[] | undefined;

/** Marks a scalar as the expectation of a random quantity, as opposed to a deterministic number. */
class Expectation {
  constructor(readonly value: Scalar) {}
}

export interface MomentsSpace extends Space {
  /**
   * Adds a new noise vector to x. It has the variance of the space in each coordinate, and is multiplied by `factor`.
   */
  addNoise(x: Vector, factor?: Scalar): void;
  /**
   * Multiplies x by a new random factor with mean 1 and this standard deviation. Each noise vector must be one number
   * times its row.
   */
  multiplyByNoise(x: Vector, deviation: Scalar): void;
  /** out_i = spectrum_i (x_i - center_i) */
  applyDiagonal(x: Vector, spectrum: readonly Scalar[], center: readonly Scalar[], out: Vector): void;
  /** Returns the value of a scalar, whether it is an expectation or deterministic. */
  reveal(a: Scalar): Scalar;
}

export const parts = (x: Vector): MomentsVector => x as unknown as MomentsVector;

/**
 * Returns the R of a QR decomposition, by Givens rotations. Its d rows have the same sum of outer products as the given
 * ones.
 */
function triangularFactor(A: Field, rows: readonly (readonly Scalar[])[]): Scalar[][] {
  const zero = A.of(0);
  const triangle = rows[0].map(() => rows[0].map(() => zero));
  for (const row of rows.map((given) => [...given]))
    for (const [j, pivot] of triangle.entries()) {
      if (A.compare(row[j], zero) === 0) continue;
      // The squares of the entries themselves could underflow.
      const size = A.add(A.abs(pivot[j]), A.abs(row[j]));
      const a = A.div(pivot[j], size);
      const b = A.div(row[j], size);
      const length = A.sqrt(A.add(A.mul(a, a), A.mul(b, b)));
      for (let i = j; i < row.length; i++) {
        const rotated = A.div(A.add(A.mul(a, pivot[i]), A.mul(b, row[i])), length);
        row[i] = A.div(A.sub(A.mul(a, row[i]), A.mul(b, pivot[i])), length);
        pivot[i] = rotated;
      }
    }
  return triangle;
}

export function momentsSpace(dim: number, A: Field, variance: readonly Scalar[]): MomentsSpace {
  let noiseCount = 0;
  const zero = A.of(0);
  const one = A.of(1);
  const reveal = (a: Scalar): Scalar => (a instanceof Expectation ? (a as Expectation).value : a);
  const isExpectation = (a: Scalar): boolean => (a as unknown) instanceof Expectation;
  const wrap = (a: Scalar, isRandom: boolean): Scalar => (isRandom ? (new Expectation(a) as unknown as Scalar) : a);
  const constant = (a: Scalar, use: string): Scalar => {
    if (isExpectation(a)) throw new UnsupportedError(`${use} a number that depends on the noise`);
    return a;
  };
  const scalar: Scalars = {
    of: A.of,
    add: (a, b) => wrap(A.add(reveal(a), reveal(b)), isExpectation(a) || isExpectation(b)),
    sub: (a, b) => wrap(A.sub(reveal(a), reveal(b)), isExpectation(a) || isExpectation(b)),
    mul: (a, b) => {
      if (isExpectation(a)) constant(b, 'a product with');
      return wrap(A.mul(reveal(a), reveal(b)), isExpectation(a) || isExpectation(b));
    },
    div: (a, b) => wrap(A.div(reveal(a), constant(b, 'a division by')), isExpectation(a)),
    neg: (a) => wrap(A.neg(reveal(a)), isExpectation(a)),
    sqrt: (a) => A.sqrt(constant(a, 'the square root of')),
    min: (a, b) => (A.compare(constant(b, 'a minimum with'), constant(a, 'a minimum with')) < 0 ? b : a),
    compare: (a, b) => A.compare(constant(a, 'a branch on'), constant(b, 'a branch on')),
    lift:
      (compute) =>
      (...args) =>
        compute(A, ...args.map((value) => constant(value, 'a formula in'))),
    kept: keptNumber,
  };

  /** a p + b q, where a missing row is zero. Rows are shared between vectors, and never changed. */
  const combined = (a: Scalar, p: Row, b: Scalar, q: Row): Row => {
    if (!p && !q) return undefined;
    if (!q && a === one) return p;
    const row: Scalar[] = [];
    for (let i = 0; i < dim; i++)
      if (!p) row.push(A.mul(b, q![i]));
      else row.push(q ? A.add(A.mul(a, p[i]), A.mul(b, q[i])) : A.mul(a, p[i]));
    return row;
  };
  /** x = a x + b y, for x and y possibly the same. */
  const combine = (x: Vector, a: Scalar, y: Vector, b: Scalar): void => {
    const to = parts(x);
    const from = parts(y);
    to.fixed = combined(a, to.fixed, b, from.fixed)!;
    const count = Math.max(to.noises.length, from.noises.length);
    const noises: Row[] = [];
    for (let j = 0; j < count; j++) noises.push(combined(a, to.noises[j], b, from.noises[j]));
    to.noises = noises;
  };

  return {
    name: `moments in ${A.name}`,
    scalar,
    zeros: () => ({ fixed: new Array<Scalar>(dim).fill(zero), noises: [] }) as unknown as Vector,
    copy: (x, y) => {
      parts(x).fixed = [...parts(y).fixed];
      parts(x).noises = [...parts(y).noises];
    },
    scale(x, a) {
      const factor = constant(a, 'scaling by');
      const to = parts(x);
      to.fixed = combined(factor, to.fixed, zero, undefined)!;
      to.noises = to.noises.map((row) => combined(factor, row, zero, undefined));
    },
    addScaled: (x, a, y) => combine(x, one, y, constant(a, 'a step of')),
    subtractScaled: (x, a, y) => combine(x, one, y, A.neg(constant(a, 'a step of'))),
    mix: (x, a, y, b) => combine(x, constant(a, 'mixing with'), y, constant(b, 'mixing with')),
    dot(x, y) {
      const p = parts(x);
      const q = parts(y);
      let sum = zero;
      for (let i = 0; i < dim; i++) sum = A.add(sum, A.mul(p.fixed[i], q.fixed[i]));
      p.noises.forEach((row, j) => {
        const other = q.noises[j];
        if (row && other) for (let i = 0; i < dim; i++) sum = A.add(sum, A.mul(variance[i], A.mul(row[i], other[i])));
      });
      return wrap(sum, p.noises.length > 0 || q.noises.length > 0);
    },
    get coordinates(): CoordinateOperations {
      throw new UnsupportedError('single coordinates are used, and moments know only inner products');
    },
    addNoise(x, factor = one) {
      const row = new Array<Scalar>(dim).fill(factor);
      parts(x).noises[noiseCount++] = row;
    },
    multiplyByNoise(x, deviation) {
      // The added term is uncorrelated with the past, and has the second moments of x. So d rows can stand for it.
      const { fixed, noises } = parts(x);
      for (const row of triangularFactor(A, [fixed, ...noises.filter((noise) => noise !== undefined)]))
        noises[noiseCount++] = combined(deviation, row, zero, undefined);
    },
    applyDiagonal(x, spectrum, center, out) {
      const from = parts(x);
      const fixed = from.fixed.map((xi, i) => A.mul(spectrum[i], A.sub(xi, center[i])));
      const noises = from.noises.map((row) => row?.map((xi, i) => A.mul(spectrum[i], xi)));
      parts(out).fixed = fixed;
      parts(out).noises = noises;
    },
    reveal,
  };
}
