/** Functions of one variable, from which `ridges` and `separable` build objectives. */

import type { EntrywiseLoop } from '../../../numerics/entrywise.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';

/** The SIMD loop for coefficient*slope(x), with its numbers. */
export interface SlopeLoop {
  readonly bind: EntrywiseLoop;
  readonly numbers: readonly number[];
}

/** A function of one variable and its derivative, in float64 and in any arithmetic. */
export interface Link {
  value(t: number): number;
  slope(t: number): number;
  /**
   * A faster form of `slope` for whole vectors.
   * @internal
   */
  readonly loop?: SlopeLoop;
  inArithmetic(A: Field): { value(t: Scalar): Scalar; slope(t: Scalar): Scalar };
}

/** The link function `t^2/2`. It is 1-smooth and 1-strongly convex. */
export const square: Link = {
  value: (t) => (t * t) / 2,
  slope: (t) => t,
  inArithmetic: (A) => ({ value: (t) => A.div(A.mul(t, t), A.of(2)), slope: (t) => t }),
};

/**
 * Builds the link function `|t|`. It is convex and 1-Lipschitz.
 *
 * @param atZero - The subgradient at 0.
 * @example
 * absolute(1).slope(0); // 1
 */
export function absolute(atZero: -1 | 0 | 1 = 0): Link {
  return {
    value: Math.abs,
    slope: (t) => Math.sign(t) || atZero,
    inArithmetic: (A) => ({ value: A.abs, slope: (t) => A.of(A.compare(t, A.of(0)) || atZero) }),
  };
}

/**
 * Builds the Huber function: `t^2/2` for `|t| <= kink`, and `kink*|t| - kink^2/2` otherwise. It is convex, 1-smooth and
 * `max(kink, left)`-Lipschitz.
 *
 * @param kink - A number >= 0, in the units of t.
 * @param left - For an asymmetric function, the distance from 0 at which the quadratic part ends on the negative side.
 * @example
 * huberLink(1).value(3); // 2.5
 * @see Huber (1964), "Robust estimation of a location parameter".
 */
export function huberLink(kink: number, left = kink): Link {
  const inside = (t: number): number => Math.min(Math.max(t, -left), kink);
  return {
    value: (t) => t * inside(t) - inside(t) ** 2 / 2,
    slope: inside,
    inArithmetic(A) {
      const low = A.of(-left);
      const high = A.of(kink);
      const slope = (t: Scalar): Scalar => (A.compare(t, high) > 0 ? high : A.compare(t, low) < 0 ? low : t);
      return {
        value: (t) => A.sub(A.mul(t, slope(t)), A.div(A.mul(slope(t), slope(t)), A.of(2))),
        slope,
      };
    },
  };
}

/** The logistic loss `log(1 + exp(-t))` of a margin. It is 1/4-smooth and 1-Lipschitz. */
export const logistic: Link = {
  value: (t) => (t > 0 ? Math.log1p(Math.exp(-t)) : Math.log1p(Math.exp(t)) - t),
  slope: (t) => -1 / (1 + Math.exp(t)),
  inArithmetic: (A) => ({
    value: (t) => A.log(A.add(A.of(1), A.exp(A.neg(t)))),
    slope: (t) => A.neg(A.div(A.of(1), A.add(A.of(1), A.exp(t)))),
  }),
};

/** The link function `1 - cos(t)`, computed as `2*sin(t/2)^2` to avoid cancellation. It is 1-smooth and nonconvex. */
export const cosine: Link = {
  value: (t) => 2 * Math.sin(t / 2) ** 2,
  slope: Math.sin,
  inArithmetic(A) {
    const half = (t: Scalar): Scalar => A.sin(A.div(t, A.of(2)));
    return { value: (t) => A.mul(A.of(2), A.mul(half(t), half(t))), slope: A.sin };
  },
};
