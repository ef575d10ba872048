/** Stores the components of a generalized linear model as one matrix, which makes SGD on it fast. */

import { countWork } from '../../../common/work.ts';
import { type AddressKernels, type Arena, kernelWork } from '../../../numerics/arena.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { SampledRows } from '../../../numerics/sampledSteps.ts';
import type { FloatVector } from '../../../numerics/spaces/float64.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Objective } from '../problem.ts';
import { square } from './links.ts';

type Ridges = NonNullable<Objective['ridges']>;

const vector = (x: Vector): FloatVector => x as unknown as FloatVector;

/**
 * The functions weight_i link(a_i.x - b_i) in float64, with the a_i as rows of one matrix. A gradient is represented as
 * a multiple of a row and is not copied, so a step of SGD reads the row twice and writes the iterate once.
 */
export class StackedRidges implements SampledRows {
  readonly count: number;
  private readonly kernels: AddressKernels;
  readonly rows: number;
  readonly terms: number;
  readonly slope: SampledRows['slope'];
  /** The number of bytes in a row. */
  private readonly stride: number;
  /** The offset and the weight of each function, interleaved. */
  private readonly numbers: Float64Array;
  private readonly link: Ridges['link'];
  private readonly dim: number;

  private constructor(link: Ridges['link'], ridges: readonly Ridges[], dim: number, arena: Arena) {
    this.link = link;
    this.dim = dim;
    this.count = ridges.length;
    this.kernels = arena.at;
    this.rows = arena.allocate(this.count * dim);
    this.stride = 8 * dim;
    ridges.forEach(({ rows }, i) => {
      arena.write(this.rows + i * this.stride, rows[0]);
    });
    this.numbers = arena.copyIn(ridges.flatMap(({ offsets, weights }) => [offsets[0], weights[0]]));
    this.terms = this.numbers.byteOffset;
    // The derivative of t^2/2 is t. Calling a function for it would cost as much as the inner product.
    this.slope = link === square ? undefined : (t) => link.slope(t);
  }

  /** Returns undefined unless every function is a single ridge function with the same link. */
  static of(functions: readonly Objective[], arena: Arena): StackedRidges | undefined {
    const link = functions[0]?.ridges?.link;
    const all = functions.flatMap(({ ridges }) => (ridges?.link === link && ridges?.rows.length === 1 ? ridges : []));
    return link && all.length === functions.length ? new StackedRidges(link, all, functions[0].dim, arena) : undefined;
  }

  value(i: number, x: Vector): Scalar {
    return (this.numbers[2 * i + 1] * this.link.value(this.argument(i, x))) as unknown as Scalar;
  }

  /** Sets `out` to the gradient of component i. */
  gradient(i: number, x: Vector, out: Vector): void {
    const t = this.argument(i, x);
    const slope = this.numbers[2 * i + 1] * (this.slope ? this.slope(t) : t);
    vector(out).become(slope, this.rows + i * this.stride);
  }

  /** Sets `out` to the gradient of a uniformly sampled component. */
  sample(x: Vector, out: Vector, stream: Stream): void {
    this.gradient(stream.index(this.count), x, out);
  }

  private argument(i: number, x: Vector): number {
    countWork(kernelWork(this.dim));
    return this.kernels.dot(vector(x).address(), this.rows + i * this.stride, this.dim) - this.numbers[2 * i];
  }
}
