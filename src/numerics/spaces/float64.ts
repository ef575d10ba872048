/** The fast vector space: float64 vectors in an arena, with SIMD operations. */

import { countWork } from '../../common/work.ts';
import { type AddressKernels, type Arena, kernelWork } from '../arena.ts';
import { float64 } from '../arithmetic.ts';
import { floatLoops } from './floatLoops.ts';
import type { CoordinateOperations, Field, KeptScalar, Scalar, Scalars, Space, Vector } from './space.ts';

/** The float64 arithmetic, typed for opaque scalars. At run time these scalars are plain numbers. */
export const floatField = float64 as unknown as Field;

/** Returns the scalar operations of a space over the arithmetic `A`. */
export function scalarsOf(A: Field): Scalars {
  return {
    of: A.of,
    add: A.add,
    sub: A.sub,
    mul: A.mul,
    div: A.div,
    neg: A.neg,
    sqrt: A.sqrt,
    min: (a, b) => (A.compare(b, a) < 0 ? b : a),
    compare: A.compare,
    lift: (compute) => compute.bind(undefined, A),
    kept: keptNumber,
  };
}

/** Creates a mutable scalar, for spaces that need not track it. */
export function keptNumber(first: Scalar): KeptScalar {
  let value = first;
  return {
    read: () => value,
    write: (a) => {
      value = a;
    },
  };
}

const number = (a: Scalar): number => a as unknown as number;
const vector = (x: Vector): FloatVector => x as unknown as FloatVector;

/**
 * A vector that is stored as `factor` times the numbers at the address `source`. Usually the factor is 1 and the source
 * is the vector's own storage. A sampled gradient can instead refer to a row of the data, which saves a copy.
 */
export class FloatVector {
  readonly kernels: AddressKernels;
  private readonly storage: number;
  /** The address of the unscaled coordinates. After a call of `address()` it is the vector's own storage. */
  source: number;
  factor = 1;
  private view: Float64Array | undefined;
  private readonly arena: Arena;
  readonly dim: number;

  constructor(arena: Arena, dim: number) {
    this.arena = arena;
    this.dim = dim;
    this.kernels = arena.at;
    this.storage = arena.allocate(dim);
    this.source = this.storage;
  }

  write(coordinates: ArrayLike<number>): this {
    this.arena.write(this.address(), coordinates);
    return this;
  }

  clear(): this {
    this.arena.clear(this.address(), this.dim);
    return this;
  }

  /** Returns the address of the coordinates, after copying them to the vector's own storage if necessary. */
  address(): number {
    if (this.source !== this.storage) this.copy(this);
    return this.storage;
  }

  /** Returns a writable view of the coordinates. */
  floats(): Float64Array {
    const address = this.address();
    this.view ??= this.arena.view(address, this.dim);
    return this.view;
  }

  /**
   * Makes this vector a multiple of the data at `source`, without copying. That data must not change while it is
   * referred to.
   */
  become(factor: number, source: number): void {
    this.factor = factor;
    this.source = source;
  }

  copy(y: FloatVector): void {
    countWork(kernelWork(this.dim));
    this.kernels.setScaled(this.storage, y.source, y.factor, this.dim);
    this.become(1, this.storage);
  }

  scale(a: number): void {
    countWork(kernelWork(this.dim));
    this.kernels.scale(this.address(), a, this.dim);
  }

  addScaled(a: number, y: FloatVector): void {
    countWork(kernelWork(this.dim));
    this.kernels.addScaled(this.address(), y.source, a * y.factor, this.dim);
  }

  mix(a: number, y: FloatVector, b: number): void {
    countWork(kernelWork(this.dim));
    this.kernels.mix(this.address(), y.source, a, b * y.factor, this.dim);
  }

  dot(y: FloatVector): number {
    countWork(kernelWork(this.dim));
    return this.kernels.dot(this.address(), y.address(), this.dim);
  }
}

/** Returns a writable view of the coordinates of a vector of the float64 space. */
export function floatsOf(x: Vector): Float64Array {
  return vector(x).floats();
}

/** Creates a vector of the float64 space with these coordinates. */
export function floatVectorFrom(coordinates: ArrayLike<number>, arena: Arena): Vector {
  return new FloatVector(arena, coordinates.length).write(coordinates) as unknown as Vector;
}

const floatScalars = scalarsOf(floatField);
const floatCoordinates: CoordinateOperations = {
  ...fieldCoordinates(floatField, (x) => floatsOf(x) as unknown as Scalar[]),
  // These use plain operators, because calls through a Field become slow once the JIT compiler has also seen decimals
  // there.
  addSquares(x, a, y) {
    const to = floatsOf(x);
    const factor = number(a);
    const from = floatsOf(y);
    for (let i = 0; i < to.length; i++) to[i] += factor * (from[i] * from[i]);
  },
  subtractQuotient(x, a, y, s, eps) {
    const to = floatsOf(x);
    const numerator = floatsOf(y);
    const squares = floatsOf(s);
    const factor = number(a);
    const shift = number(eps);
    for (let i = 0; i < to.length; i++)
      if (numerator[i] !== 0) to[i] -= (factor * numerator[i]) / (Math.sqrt(squares[i]) + shift);
  },
};

/** Creates the space R^dim in an arena. Its scalars are plain numbers. */
export function floatSpace(dim: number, arena: Arena): Space {
  return buildSpace({
    name: 'float64',
    scalar: floatScalars,
    zeros: () => new FloatVector(arena, dim).clear() as unknown as Vector,
    coordinates: floatCoordinates,
    loops: (program) => floatLoops(program, dim, arena),
  });
}

/** Wraps another space so that it has the same object layout as the float64 space; see {@link buildSpace}. */
export function withCommonLayout(space: Space): Space {
  return buildSpace(space, space);
}

/** The getter is in a class, because a getter in an object literal would give each space its own hidden class in V8. */
class SpaceLayout {
  private readonly from: Pick<Space, 'coordinates'>;

  constructor(from: Pick<Space, 'coordinates'>) {
    this.from = from;
  }

  get coordinates(): CoordinateOperations {
    return this.from.coordinates;
  }
}

/**
 * Builds a space with the hidden class and the functions that all spaces share. The calls in a method's code then stay
 * monomorphic, so V8 inlines them and float64 runs stay fast even after the method has run in another space.
 *
 * @param delegate - The space that performs the operations. Default: the float64 operations.
 */
function buildSpace(
  members: Pick<Space, 'name' | 'scalar' | 'zeros' | 'coordinates' | 'loops'>,
  delegate?: Space,
): Space {
  const { name, scalar, loops } = members;
  return Object.assign(new SpaceLayout(members), {
    name,
    scalar,
    loops,
    zeros: () => members.zeros(),
    copy(x: Vector, y: Vector): void {
      if (delegate === undefined) vector(x).copy(vector(y));
      else delegate.copy(x, y);
    },
    scale(x: Vector, a: Scalar): void {
      if (delegate === undefined) vector(x).scale(number(a));
      else delegate.scale(x, a);
    },
    addScaled(x: Vector, a: Scalar, y: Vector): void {
      if (delegate === undefined) vector(x).addScaled(number(a), vector(y));
      else delegate.addScaled(x, a, y);
    },
    subtractScaled(x: Vector, a: Scalar, y: Vector): void {
      if (delegate === undefined) vector(x).addScaled(-number(a), vector(y));
      else delegate.subtractScaled(x, a, y);
    },
    mix(x: Vector, a: Scalar, y: Vector, b: Scalar): void {
      if (delegate === undefined) vector(x).mix(number(a), vector(y), number(b));
      else delegate.mix(x, a, y, b);
    },
    dot(x: Vector, y: Vector): Scalar {
      return delegate === undefined ? (vector(x).dot(vector(y)) as unknown as Scalar) : delegate.dot(x, y);
    },
  });
}

/**
 * Implements the coordinate-wise operations for any arithmetic. `items` returns the writable coordinates of a vector.
 */
export function fieldCoordinates(A: Field, items: (x: Vector) => Scalar[]): CoordinateOperations {
  return {
    addSquares(x, a, y) {
      const to = items(x);
      const from = items(y);
      for (let i = 0; i < to.length; i++) to[i] = A.add(to[i], A.mul(a, A.mul(from[i], from[i])));
    },
    subtractQuotient(x, a, y, s, eps) {
      const to = items(x);
      const numerator = items(y);
      const squares = items(s);
      const zero = A.of(0);
      for (let i = 0; i < to.length; i++) {
        if (A.compare(numerator[i], zero) === 0) continue;
        to[i] = A.sub(to[i], A.div(A.mul(a, numerator[i]), A.add(A.sqrt(squares[i]), eps)));
      }
    },
    read(x) {
      const from = items(x);
      // Array.from takes ten times as long for a Float64Array.
      const out = new Array<Scalar>(from.length);
      for (let i = 0; i < from.length; i++) out[i] = from[i];
      return out;
    },
    write(x, coordinates) {
      const to = items(x);
      for (let i = 0; i < to.length; i++) to[i] = coordinates[i];
    },
    field: A,
  };
}
