/** The link functions of single scenarios. The common ones are in `boundlab/functions`. */

import type { Link } from '../../../src/model/problems/functions/links.ts';
import { pow } from '../../../src/numerics/pow.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds the link function `t^2 + height*sin(t)^2`, with the smoothness constant `2 + 2*height`. It is nonconvex for a
 * height above 1. Up to a height of 4.6, its only stationary point is 0.
 */
export const waves = (height: number): Link => ({
  value: (t) => t * t + height * Math.sin(t) ** 2,
  slope: (t) => 2 * t + height * Math.sin(2 * t),
  inArithmetic: (A) => ({
    value: (t) => A.add(A.mul(t, t), A.mul(A.of(height), A.mul(A.sin(t), A.sin(t)))),
    slope: (t) => A.add(A.mul(A.of(2), t), A.mul(A.of(height), A.sin(A.mul(A.of(2), t)))),
  }),
});

/**
 * The link function `t^2 + 3*sin(t)^2`. It is 8-smooth and nonconvex, with one stationary point.
 *
 * @see Karimi, Nutini and Schmidt (2016), arXiv:1608.04636.
 */
export const wavySquare: Link = waves(3);

/** The link function `1 - exp(-t^2/2)`. It is 1-smooth, and flat far from its minimizer. */
export const gaussianDipLink: Link = {
  value: (t) => -Math.expm1((-t * t) / 2),
  slope: (t) => t * Math.exp((-t * t) / 2),
  inArithmetic(A) {
    const bell = (t: Scalar): Scalar => A.exp(A.div(A.mul(t, t), A.of(-2)));
    return { value: (t) => A.sub(A.of(1), bell(t)), slope: (t) => A.mul(t, bell(t)) };
  },
};

/**
 * The link function `cosh(t) - 1`. It is convex and (1, 1)-smooth: its second derivative is at most 1 plus the size of
 * the first.
 */
export const hyperbolicCosine: Link = {
  value: (t) => 2 * Math.sinh(t / 2) ** 2,
  slope: Math.sinh,
  inArithmetic(A) {
    const sinh = (t: Scalar): Scalar => A.div(A.sub(A.exp(t), A.exp(A.neg(t))), A.of(2));
    const half = (t: Scalar): Scalar => sinh(A.div(t, A.of(2)));
    return { value: (t) => A.mul(A.of(2), A.mul(half(t), half(t))), slope: sinh };
  },
};

/** Below this size, `exp(t) - 1 - t` would cancel. So many terms of its series are then exact to 240 digits. */
const SERIES = { below: 2 ** -10, terms: 56 };

/** Computes `exp(|t|) - 1 - |t|`. */
function exponentialRemainder(A: Field, t: Scalar): Scalar {
  const one = A.of(1);
  const size = A.abs(t);
  if (A.compare(size, A.of(SERIES.below)) >= 0) return A.sub(A.sub(A.exp(size), one), size);
  let sum = one;
  for (let n = SERIES.terms; n > 2; n--) sum = A.add(one, A.div(A.mul(sum, size), A.of(n)));
  return A.mul(A.div(A.mul(t, t), A.of(2)), sum);
}

/**
 * The link function `exp(|t|) - 1 - |t|`. It is convex, and attains (1, 1)-smoothness everywhere: its second derivative
 * is 1 plus the size of the first.
 */
export const exponentialGrowth: Link = {
  value: (t) =>
    Math.abs(t) < SERIES.below
      ? floatField.toNumber(exponentialRemainder(floatField, floatField.of(t)))
      : Math.expm1(Math.abs(t)) - Math.abs(t),
  slope: (t) => Math.sign(t) * Math.expm1(Math.abs(t)),
  inArithmetic: (A) => ({
    value: (t) => exponentialRemainder(A, t),
    slope: (t) => A.add(t, A.mul(A.of(A.compare(t, A.of(0))), exponentialRemainder(A, t))),
  }),
};

/** The link function `t^4/4`. It is convex, with the unbounded second derivative `3*t^2`. */
export const quartic: Link = {
  value: (t) => pow(t, 4) / 4,
  slope: (t) => pow(t, 3),
  inArithmetic: (A) => ({
    value: (t) => A.div(A.pow(t, A.of(4)), A.of(4)),
    slope: (t) => A.mul(t, A.mul(t, t)),
  }),
};

/** The link function `(t^2 - 1)^2/4`, with minimizers at 1 and -1 and a local maximum at 0. */
export const doubleWell: Link = {
  value: (t) => ((t - 1) * (t + 1)) ** 2 / 4,
  slope: (t) => t * (t - 1) * (t + 1),
  inArithmetic(A) {
    const off = (t: Scalar): Scalar => A.mul(A.sub(t, A.of(1)), A.add(t, A.of(1)));
    return { value: (t) => A.div(A.mul(off(t), off(t)), A.of(4)), slope: (t) => A.mul(t, off(t)) };
  },
};

/** Builds the link function `|t^2 - root^2|`, with the subgradient 0 at its kinks. It is 2-weakly convex. */
export function absoluteQuadratic(root: number): Link {
  return {
    value: (t) => Math.abs((t - root) * (t + root)),
    slope: (t) => 2 * t * Math.sign((t - root) * (t + root)),
    inArithmetic(A) {
      const r = A.of(root);
      const off = (t: Scalar): Scalar => A.mul(A.sub(t, r), A.add(t, r));
      return {
        value: (t) => A.abs(off(t)),
        slope: (t) => A.mul(A.mul(A.of(2), t), A.of(A.compare(off(t), A.of(0)))),
      };
    },
  };
}

/**
 * Builds the minimax concave penalty: `|t| - t^2/(2*width)` for `|t| <= width`, and `width/2` otherwise. It is
 * 1-Lipschitz and `1/width`-weakly convex, with the subgradient 0 at 0.
 */
export function minimaxConcave(width: number): Link {
  return {
    value: (t) => (Math.abs(t) <= width ? Math.abs(t) - (t * t) / (2 * width) : width / 2),
    slope: (t) => (Math.abs(t) <= width ? Math.sign(t) - t / width : 0),
    inArithmetic(A) {
      const w = A.of(width);
      const inside = (t: Scalar): boolean => A.compare(A.abs(t), w) <= 0;
      return {
        value: (t) => (inside(t) ? A.sub(A.abs(t), A.div(A.mul(t, t), A.mul(A.of(2), w))) : A.div(w, A.of(2))),
        slope: (t) => (inside(t) ? A.sub(A.of(A.compare(t, A.of(0))), A.div(t, w)) : A.of(0)),
      };
    },
  };
}

/**
 * Builds the link function `|t|^power` for power > 1. Its second derivative at 0 is unbounded for a power below 2, and
 * 0 above.
 */
export function absolutePower(power: number): Link {
  return {
    value: (t) => pow(Math.abs(t), power),
    slope: (t) => power * Math.sign(t) * pow(Math.abs(t), power - 1),
    inArithmetic: (A) => ({
      value: (t) => A.pow(A.abs(t), A.of(power)),
      slope: (t) => A.mul(A.of(power * A.compare(t, A.of(0))), A.pow(A.abs(t), A.of(power - 1))),
    }),
  };
}

/** Builds the link function that is `t^2/2` if t has the sign `side`, and 0 otherwise. */
export function halfSquare(side: 1 | -1): Link {
  return {
    value: (t) => (t * side > 0 ? (t * t) / 2 : 0),
    slope: (t) => (t * side > 0 ? t : 0),
    inArithmetic(A) {
      const zero = A.of(0);
      const curved = (t: Scalar): boolean => A.compare(t, zero) === side;
      return {
        value: (t) => (curved(t) ? A.div(A.mul(t, t), A.of(2)) : zero),
        slope: (t) => (curved(t) ? t : zero),
      };
    },
  };
}

/** The link function `t^2/(1 + t^2)`. It is 2-smooth, and its derivative vanishes at infinity. */
export const saturating: Link = {
  value: (t) => (t * t) / (1 + t * t),
  slope: (t) => (2 * t) / (1 + t * t) ** 2,
  inArithmetic(A) {
    const more = (t: Scalar): Scalar => A.add(A.of(1), A.mul(t, t));
    return {
      value: (t) => A.div(A.mul(t, t), more(t)),
      slope: (t) => A.div(A.mul(A.of(2), t), A.mul(more(t), more(t))),
    };
  },
};

/**
 * A PL constant of t^2 + 3 sin^2 t: the least of f'^2 / (2 f) is 0.17549... Certified in test/scenarios/pl.slow.ts, by
 * a grid with a Lipschitz constant for |t| <= 5 and (2|t| - 3)^2 >= 2 mu (t^2 + 3) beyond.
 */
export const WAVY_MU = 0.175;

/** A constant of quasar-convexity of the same function: the least value of t f'(t)/f(t) is 0.496. */
export const WAVY_GAMMA = 0.45;
