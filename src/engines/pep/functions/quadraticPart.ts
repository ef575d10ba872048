/** Subtracts the known quadratic part of a strongly convex function, which keeps the PEP well conditioned. */

import { Affine } from '../gram/affine.ts';
import { type GramVector, minus, sizeOf } from '../gram/gramVector.ts';

/** A point with its gradient and function value. */
interface Triple {
  readonly x: readonly number[];
  readonly g: readonly number[];
  readonly f: Affine;
}

/**
 * The quadratic with curvature mu that is tangent to a function at a point. If the function's curvatures lie in [mu,
 * L], the remainder is convex and (L - mu)-smooth. The PEP's variables describe the remainder, which would be lost in
 * rounding next to the whole function when mu is close to L.
 */
export class QuadraticMinorant {
  readonly mu: number;
  private readonly touched: Triple;

  constructor(mu: number, touched: Triple) {
    this.mu = mu;
    this.touched = touched;
  }

  /** Returns the approximate distance of a point from the point of tangency. */
  reach(x: readonly number[]): number {
    return sizeOf(minus(x, this.touched.x));
  }

  /** The gradient at 0. */
  get slope(): GramVector {
    return minus(this.touched.g, this.touched.x, this.mu);
  }

  gradientAt(x: readonly number[]): GramVector {
    return minus(this.touched.g, minus(x, this.touched.x), -this.mu);
  }

  valueAt(x: readonly number[]): Affine {
    const { g, f, x: from } = this.touched;
    const step = minus(x, from);
    return new Affine()
      .plus(1, f)
      .plusInner(1, g, step)
      .plusInner(this.mu / 2, step, step);
  }

  /** Returns the triple of the remainder. */
  above<P extends Triple>(point: P): P {
    const f = new Affine().plus(1, point.f).plus(-1, this.valueAt(point.x));
    return { ...point, g: minus(point.g, this.gradientAt(point.x)), f };
  }
}
