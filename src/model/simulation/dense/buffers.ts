/**
 * The vectors of a run's space that hold the arguments and the results of oracle calls.
 *
 * Members are lists, and copying a list takes longer than a gradient of a linear model. So the latest lists stay in
 * their buffers, and in float64 a linear combination with an oracle call is computed in buffers, by the SIMD kernels.
 */

import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Scalar, Space, Vector } from '../../../numerics/spaces/space.ts';

export type Point = readonly Scalar[];

/** A buffer with the coordinates of a list. */
interface Copy {
  point: Point;
  vector: Vector;
  lastUse: number;
}

/** Enough for a step with two points, a stored gradient and a result. */
const MAX_COPIES = 4;

export class Buffers {
  private readonly free: Vector[] = [];
  private readonly copies: Copy[] = [];
  private uses = 0;
  private readonly isFloat: boolean;
  private floats?: readonly number[];
  private readonly space: Space;

  constructor(space: Space) {
    this.space = space;
    this.isFloat = space.coordinates.field === floatField;
  }

  /** Returns a buffer with any contents. It belongs to the caller until `release` or `unload`. */
  take(): Vector {
    return this.free.pop() ?? this.space.zeros();
  }

  release(buffer: Vector): void {
    this.free.push(buffer);
  }

  /** Returns a read-only vector that is valid until the next `load` or `unload`. The list must never change. */
  load(point: Point): Vector {
    const { copies } = this;
    for (let i = 0; i < copies.length; i++) {
      if (copies[i].point !== point) continue;
      copies[i].lastUse = ++this.uses;
      return copies[i].vector;
    }
    const buffer = this.take();
    if (this.isFloat) storeFloats(floatsOf(buffer), point as unknown as number[]);
    else this.space.coordinates.write(buffer, point);
    this.keep(point, buffer);
    return buffer;
  }

  /** Returns the coordinates of a buffer, and takes the buffer back. The list must never change. */
  unload(buffer: Vector): Point {
    const point = this.read(buffer);
    this.keep(point, buffer);
    return point;
  }

  /** Copies the coordinates of any vector of the space. */
  read(vector: Vector): Point {
    if (!this.isFloat) return this.space.coordinates.read(vector);
    const from = floatsOf(vector);
    const out = (this.floats ??= unboxedFloats(from.length)).slice();
    copyFloats(out, from);
    return out as unknown as Point;
  }

  /** Replaces the least recently used copy. */
  private keep(point: Point, vector: Vector): void {
    const { copies } = this;
    const lastUse = ++this.uses;
    if (copies.length < MAX_COPIES) {
      copies.push({ point, vector, lastUse });
      return;
    }
    let oldest = copies[0];
    for (let i = 1; i < copies.length; i++) if (copies[i].lastUse < oldest.lastUse) oldest = copies[i];
    this.release(oldest.vector);
    oldest.point = point;
    oldest.vector = vector;
    oldest.lastUse = lastUse;
  }
}

function storeFloats(to: Float64Array, from: readonly number[]): void {
  for (let i = 0, { length } = from; i < length; i++) to[i] = from[i];
}

/** V8 does not unroll loops, and the checks of an iteration take as long as its copy. */
function copyFloats(to: number[], from: Float64Array): void {
  const { length } = to;
  let i = 0;
  for (; i + 3 < length; i += 4) {
    to[i] = from[i];
    to[i + 1] = from[i + 1];
    to[i + 2] = from[i + 2];
    to[i + 3] = from[i + 3];
  }
  for (; i < length; i++) to[i] = from[i];
}

/**
 * V8 stores the numbers of a list without boxes only if the code that makes it has never made a list of anything else.
 */
function unboxedFloats(length: number): number[] {
  const floats = [Number.NaN];
  while (floats.length < length) floats.push(Number.NaN);
  return floats;
}
