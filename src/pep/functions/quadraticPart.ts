import { Affine } from '../gram/affine.js';
import { type GramRow, minus, sizeOf } from '../gram/gramRow.js';

/** A point, a gradient and a value there. */
interface Known {
  readonly x: readonly number[];
  readonly g: readonly number[];
  readonly f: Affine;
}

/**
 * The parabola of curvature mu that touches a function at a point. A function whose curvatures lie between mu and L lies above
 * it by a convex one whose curvatures are at most L - mu. What is unknown of the function is that of the rest: the nearer mu is
 * to L, the smaller it is, and beside gradients and values of the whole it would be rounding.
 */
export class Parabola {
  constructor(
    readonly mu: number,
    private readonly touched: Known,
  ) {}

  /** About how far it is from where it touches to a point. */
  reach(x: readonly number[]): number {
    return sizeOf(minus(x, this.touched.x));
  }

  /** Its gradient at 0. */
  get slope(): GramRow {
    return minus(this.touched.g, this.touched.x, this.mu);
  }

  gradientAt(x: readonly number[]): GramRow {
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

  /** What the function is beyond it. */
  above<P extends Known>(point: P): P {
    const f = new Affine().plus(1, point.f).plus(-1, this.valueAt(point.x));
    return { ...point, g: minus(point.g, this.gradientAt(point.x)), f };
  }
}
