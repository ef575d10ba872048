/**
 * Models an unknown linear map in a performance estimation problem, by interpolation conditions on its inputs and
 * outputs.
 *
 * Vectors are lists of coefficients in the basis of the Gram matrix. A new vector of the space has one more entry in
 * front, the coefficient of x*, which `slice(1)` removes.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { MapCondition } from '../../../model/problems/conditions/linearMaps.ts';
import type { Condition } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import { accumulate, type GramVector, times } from '../gram/gramVector.ts';

/** The assumed properties of a linear map, each with its constant. */
export type MapProperties = Readonly<Partial<Record<MapCondition['property'], number>>>;

/** The image of each basis vector to which a map was applied. */
type Images = Map<number, GramVector>;

const unit = (i: number): GramVector => Array.from({ length: i + 1 }, (_, j) => (j === i ? 1 : 0));

/**
 * A linear map M with largest singular value at most s. Given inputs X of M and Y of M', such a map exists if and only
 * if
 *
 * <x, M'y> = <M x, y>, s^2 X'X - (M X)'(M X) >= 0 and s^2 Y'Y - (M'Y)'(M'Y) >= 0.
 *
 * A skew-symmetric map has M' = -M. A symmetric one with eigenvalues in [m, s] has (M X - m X)'(s X - M X) >= 0.
 *
 * @see Bousselmi, Hendrickx and Glineur (2024), Interpolation conditions for linear operators and applications to
 * performance estimation problems, Section 3.
 */
export class LinearMap {
  private readonly images: Images = new Map();
  /** The images under M', multiplied by `sign`. */
  private readonly transposed: Images;
  private readonly sign: 1 | -1;
  private readonly norm: number;
  /** The smallest eigenvalue of a symmetric map, and otherwise -s. */
  private readonly least: number;
  readonly symbol: string;
  private readonly space: GramSpace;

  constructor(symbol: string, { bounded, skew, symmetric, above }: MapProperties, space: GramSpace) {
    this.symbol = symbol;
    this.space = space;
    if (bounded === undefined)
      throw new UnsupportedError(`the linear map ${symbol} has no norm bound, such as |${symbol}*x| <= s*|x|`);
    if (skew && symmetric)
      throw new UnsupportedError(`the linear map ${symbol} is both symmetric and skew-symmetric, so it is 0`);
    if (above !== undefined && !(symmetric && above < bounded))
      throw new UnsupportedError(
        `a lower bound on <${symbol}*x, x> is supported only for a symmetric map with a larger norm bound`,
      );
    this.transposed = skew || symmetric ? this.images : new Map();
    this.sign = skew ? -1 : 1;
    this.norm = bounded;
    this.least = Math.max(above ?? -bounded, -bounded);
  }

  /** Returns M*x. A point is given relative to x*, and its image relative to M*x*. */
  apply = (x: readonly number[]): GramVector => this.extended(this.images, x);

  /** Returns M'*y. */
  transpose = (y: readonly number[]): GramVector => times(this.sign, this.extended(this.transposed, y));

  /** Defines M'*y to be the vector `to`, for the basis vector number y, which must not have an image under M' yet. */
  setTranspose(y: number, to: GramVector): void {
    this.transposed.set(y, times(this.sign, to));
  }

  private extended(images: Images, x: readonly number[]): GramVector {
    const total: GramVector = [];
    x.forEach((coefficient, i) => {
      if (coefficient === 0) return;
      if (!images.has(i)) images.set(i, this.space.fresh(this.norm).slice(1));
      accumulate(total, coefficient, images.get(i)!);
    });
    return total;
  }

  *conditions(): Generator<Condition> {
    const { images, transposed, sign } = this;
    for (const [i, Mx] of images)
      for (const [j, My] of transposed)
        if (images !== transposed || j < i || (j === i && sign < 0))
          yield {
            form: new Affine().plusInner(sign, unit(i), My).plusInner(-1, Mx, unit(j)),
            is: '=',
            name: `transpose of ${this.symbol}`,
          };
    for (const some of new Set([images, transposed])) yield* this.normConditions(some);
  }

  /** Yields the matrix inequality as equalities: its left side is the Gram matrix of new auxiliary vectors. */
  private *normConditions(images: Images): Generator<Condition> {
    const { least, norm } = this;
    const all = [...images].map(([i, image]) => ({ i, image, rest: this.space.fresh(norm).slice(1) }));
    for (const [k, a] of all.entries())
      for (const b of all.slice(0, k + 1)) {
        const form = new Affine()
          .plusInner(-least * norm, unit(a.i), unit(b.i))
          .plusInner(-1, a.image, b.image)
          .plusInner(-1, a.rest, b.rest);
        if (least > -norm) form.plusInner(least + norm, a.image, unit(b.i));
        yield { form, is: '=', name: `largest singular value of ${this.symbol}` };
      }
  }
}
