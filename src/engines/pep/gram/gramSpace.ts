/**
 * The vector space of the symbolic run that formulates a performance estimation problem (PEP).
 *
 * The first coefficient of a vector is that of x*, and the others are those of the basis vectors. Inner products are
 * forms, which are affine functions of the Gram matrix of that basis. Methods run on this space as on any other.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { scalarsOf } from '../../../numerics/spaces/float64.ts';
import type { CoordinateOperations, Space, Vector } from '../../../numerics/spaces/space.ts';
import { Affine, extreme, gramField, inside, LineStep, numberOf, simple } from './affine.ts';
import { type GramVector, sameVector } from './gramVector.ts';

/**
 * Returns the coefficients of a symbolic vector. The first is that of x*, which is 1 for a point and 0 for a direction.
 * A method that mixes the two, as weight decay does, depends on the origin and is rejected.
 */
export const asGramVector = (x: Vector): GramVector => x as unknown as GramVector;

/** The relative rounding error of a computed coefficient, or of a product of two. */
const ROUNDING = 4 * Number.EPSILON;
/** The same after the few operations of one iteration. */
const LEFT = 4 * ROUNDING;
/** Adds two numbers, and returns 0 if they cancel up to rounding. A solver would divide by the residue. */
const sumOf = (p: number, q: number): number => {
  const sum = p + q;
  return Math.abs(sum) <= LEFT * Math.max(Math.abs(p), Math.abs(q)) ? 0 : sum;
};
const NO_COORDINATES = 'it uses a coordinate of a vector, but a PEP covers all dimensions';

/** The typical sizes of a function value, a distance and a gradient. */
export interface GramUnits {
  readonly value: number;
  readonly length: number;
  readonly gradient: number;
}

export interface GramSpace extends Space {
  /** Returns a new gradient: one new basis vector in each block, times its expected size. */
  fresh(size?: number): GramVector;
  /** Returns a new displacement. Divided by a step size, it is the gradient that causes the displacement. */
  freshStep(length?: number): GramVector;
  /**
   * Returns a new point, which is x* plus a new basis vector. That gives sparser forms than a new step from another
   * point.
   */
  freshPoint(): GramVector;
  /** The typical distance between two points. */
  readonly unit: number;
  /** Returns the part of a vector in block i. */
  part(x: GramVector, i: number): GramVector;
  /** The number of orthogonal blocks of coordinates. */
  readonly blocks: number;
  /** Returns a new function value. */
  freshValue(): Affine;
  /** The numbers of basis vectors and of function values so far. */
  readonly size: { readonly basis: number; readonly values: number };
  /** Called for a step of an exact line search, to impose the conditions on its end point. */
  onLineStep: (from: GramVector, to: GramVector, direction: readonly number[]) => void;
}

/** Returns the coefficients of a direction over the basis, without that of x*. */
export function direction(x: GramVector, use: string): GramVector {
  if (x[0]) throw new UnsupportedError(`${use} is not invariant under translation`);
  return x.slice(1);
}

/** Returns the coefficients of a point relative to x*. */
export function point(x: GramVector, use: string): GramVector {
  if (x[0] !== 1) throw new UnsupportedError(`${use} is not invariant under translation`);
  return x.slice(1);
}

/**
 * Returns a space whose vectors are lists of coefficients, and whose inner products are affine forms in the Gram
 * matrix.
 *
 * With several blocks of coordinates, basis vector i lies in block i modulo their number. Inner products across blocks
 * still appear in the forms, until `Affine.within` removes them.
 *
 * @param units - The typical sizes of the variables, which make the coefficients of a Gram vector comparable.
 */
export function gramSpace(blocks = 1, units: GramUnits = { value: 1, length: 1, gradient: 1 }): GramSpace {
  const size = { basis: 0, values: 0 };
  const freshOf = (unit: number): GramVector => {
    const gramVector = new Array<number>(size.basis + 1).fill(0);
    for (let i = 0; i < blocks; i++) gramVector.push(unit);
    size.basis += blocks;
    return gramVector;
  };
  /** The error bound on the coefficient of x*, for vectors that are neither points nor directions. */
  const errors = new WeakMap<GramVector, number>();

  /**
   * Sets x = a*x + b*y. The coefficient of x* is snapped to 0 or 1 if it is within rounding, as (1 + b) - b is under
   * momentum.
   */
  const combine = (x: GramVector, a: number, y: GramVector, b: number): void => {
    const p = a * (x[0] ?? 0);
    const q = b * (y[0] ?? 0);
    const error =
      Math.abs(a) * (errors.get(x) ?? 0) + Math.abs(b) * (errors.get(y) ?? 0) + ROUNDING * (Math.abs(p) + Math.abs(q));
    const lost = Math.min(Math.abs(p), Math.abs(q));
    if (lost > 0 && lost <= error)
      throw new UnsupportedError(
        'the coefficient of an iterate is too small to distinguish from rounding error, so translation invariance cannot be checked',
      );
    for (let i = 1; i < Math.max(x.length, y.length); i++) x[i] = sumOf(a * (x[i] ?? 0), b * (y[i] ?? 0));
    const snapped = [0, 1].find((other) => Math.abs(p + q - other) <= error);
    x[0] = snapped ?? p + q;
    errors.set(x, snapped === undefined ? error : 0);
  };
  const add = (x: Vector, a: Parameters<Space['addScaled']>[1], y: Vector, sign: 1 | -1): void => {
    const step = inside(a);
    if (!(step instanceof LineStep)) {
      combine(asGramVector(x), 1, asGramVector(y), sign * numberOf(a, 'a coefficient that depends on'));
      return;
    }
    const from = asGramVector(x).slice();
    if (step.sign * sign !== -1 || !sameVector(step.from, from) || !sameVector(step.direction, asGramVector(y)))
      throw new UnsupportedError('the step of an exact line search is used outside its search line');
    const end = space.freshPoint();
    asGramVector(x).splice(0, from.length, ...end);
    space.onLineStep(from, end, step.direction);
  };
  const space: GramSpace = {
    name: 'Gram',
    scalar: { ...scalarsOf(gramField), min: (a, b) => extreme(-1, a, b), max: (a, b) => extreme(1, a, b) },
    zeros: () => [] as unknown as Vector,
    copy(x, y) {
      asGramVector(x).splice(0, asGramVector(x).length, ...asGramVector(y));
      errors.set(asGramVector(x), errors.get(asGramVector(y)) ?? 0);
    },
    scale: (x, a) => combine(asGramVector(x), numberOf(a, 'a coefficient that depends on'), [], 0),
    addScaled: (x, a, y) => add(x, a, y, 1),
    subtractScaled: (x, a, y) => add(x, a, y, -1),
    mix: (x, a, y, b) => {
      const use = 'a coefficient that depends on';
      combine(asGramVector(x), numberOf(a, use), asGramVector(y), numberOf(b, use));
    },
    dot(x, y) {
      const use = 'an inner product with an iterate';
      return simple(
        new Affine().plusInner(1, direction(asGramVector(x), use), direction(asGramVector(y), use)),
      ) as never;
    },
    get coordinates(): CoordinateOperations {
      throw new UnsupportedError(NO_COORDINATES);
    },
    fresh: (size = units.gradient) => freshOf(size),
    freshStep: (length = 1) => freshOf(units.length / (Math.abs(length) || 1)),
    freshPoint: () => freshOf(units.length).fill(1, 0, 1),
    unit: units.length,
    part: (x, i) => x.map((coefficient, j) => (j > 0 && (j - 1) % blocks === i ? coefficient : 0)),
    blocks,
    freshValue: () => Affine.value(size.values++),
    size,
    onLineStep: () => {},
  };
  return space;
}
