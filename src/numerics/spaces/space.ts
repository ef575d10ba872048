/**
 * The interface of a vector space. A method is written once against it, and can then run in float64, in high precision,
 * on exact moments, or symbolically for a performance estimation problem.
 */

import type { Arithmetic } from '../arithmetic.ts';
import type { Program } from '../loops.ts';
import type { Stream } from '../random.ts';
import type { SampledRows } from '../sampledSteps.ts';
import type { Scalar } from './scalar.ts';

declare const kind: unique symbol;

/** An element of a {@link Space}. Its representation depends on the space. */
export type Vector = { readonly [kind]: 'vector' };

export type { Scalar };

/**
 * Arithmetic on {@link Scalar} values, for code that must run both in float64 and in high precision.
 *
 * The step size beta/(gamma + k + 1) at beta = 3, gamma = 2 and k = 4 is `A.div(A.of(3), A.of(7))`. If `A` is
 * `floatField`, that is the number 0.42857142857142855. If it is `preciseField`, it is a decimal with 60 digits.
 */
export type Field = Arithmetic<Scalar>;

/** A scalar state of a method, which persists between iterations. */
export interface KeptScalar {
  read(): Scalar;
  write(a: Scalar): void;
}

/** The scalar operations of a space. A symbolic space throws an UnsupportedError if it cannot represent a result. */
export interface Scalars {
  /** Converts a plain number. */
  of(x: number): Scalar;
  add(a: Scalar, b: Scalar): Scalar;
  sub(a: Scalar, b: Scalar): Scalar;
  mul(a: Scalar, b: Scalar): Scalar;
  div(a: Scalar, b: Scalar): Scalar;
  neg(a: Scalar): Scalar;
  sqrt(a: Scalar): Scalar;
  /** Returns the minimum. Unlike `compare`, this can work on symbolic values. */
  min(a: Scalar, b: Scalar): Scalar;
  /** Returns the maximum, in a space where it is not -min(-a, -b). */
  max?(a: Scalar, b: Scalar): Scalar;
  /** Returns the sign of a - b. It is unsupported for symbolic values. */
  compare(a: Scalar, b: Scalar): number;
  /**
   * Makes any computation available on the scalars of this space. It may be unsupported for symbolic arguments.
   *
   * @example
   * const decay = space.scalar.lift((A, t) => A.exp(A.neg(t)));
   */
  lift(compute: (A: Field, ...args: Scalar[]) => Scalar): (...args: Scalar[]) => Scalar;
  /**
   * Creates a scalar state. A method must use this rather than a JavaScript variable, which the proof search cannot
   * see.
   */
  kept(first: Scalar): KeptScalar;
}

/**
 * A real inner product space, with the operations that methods need. They work in place, and only `zeros` allocates a
 * vector. @experimental
 */
export interface Space {
  readonly name: string;
  readonly scalar: Scalars;
  /** Allocates a zero vector. */
  zeros(): Vector;
  /** x = y */
  copy(x: Vector, y: Vector): void;
  /** x = a x */
  scale(x: Vector, a: Scalar): void;
  /** x = x + a y */
  addScaled(x: Vector, a: Scalar, y: Vector): void;
  /** x = x - a y */
  subtractScaled(x: Vector, a: Scalar, y: Vector): void;
  /** x = a x + b y: momentum, extrapolation, averages */
  mix(x: Vector, a: Scalar, y: Vector, b: Scalar): void;
  /** <x, y> */
  dot(x: Vector, y: Vector): Scalar;
  /** Operations on single coordinates. Reading this field throws an UnsupportedError in a space without coordinates. */
  readonly coordinates: CoordinateOperations;
  /** Compiles elementwise assignments into fused loops, if this space has a faster way to run them. */
  readonly loops?: <V, N>(program: Program<V, N>) => EntryLoops | undefined;
}

/**
 * Compiled elementwise loops. Their arguments are set by their indices in the program's lists of vectors and scalars.
 */
export interface EntryLoops {
  /** Sets a vector that the loops may write. */
  write(i: number, x: Vector): void;
  /** Sets a vector that the loops only read. */
  read(i: number, x: Vector): void;
  number(i: number, a: Scalar): void;
  run(loop: number): void;
  /**
   * Runs a loop `count` times. Before each run, the vector with the index `gradient` is set to a sampled gradient at
   * `point`.
   */
  repeat(loop: number, gradient: number, point: Vector, of: SampledRows, stream: Stream, count: number): void;
}

/** Coordinate-wise operations of adaptive and projected methods. */
export interface CoordinateOperations {
  /** x_i = x_i + a y_i^2 */
  addSquares(x: Vector, a: Scalar, y: Vector): void;
  /** x_i = x_i - a y_i / (sqrt(s_i) + eps); a coordinate with y_i = 0 is unchanged. */
  subtractQuotient(x: Vector, a: Scalar, y: Vector, s: Vector, eps: Scalar): void;
  /** Returns a copy of the coordinates. */
  read(x: Vector): Scalar[];
  /** Overwrites the coordinates. */
  write(x: Vector, coordinates: readonly Scalar[]): void;
  /** The arithmetic of the coordinates. */
  readonly field: Field;
}
