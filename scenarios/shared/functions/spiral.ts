/** A non-convex function of two variables with a spiral valley. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import type { Objective } from '../../../src/model/problems/problem.ts';
import type { Scalar } from '../../../src/numerics/spaces/space.ts';

/** The constants a (`strength`) and b (`turn`) of {@link spiral}. */
export const SPIRAL = { strength: 0.5, turn: 8 };

/**
 * Builds `f(x) = weight*r^2*(1 + a*cos(theta + b*log(r)))` in polar coordinates: a valley that winds infinitely often
 * around its minimizer. {@link SPIRAL} has a and b.
 */
export function spiral(weight: number): Objective {
  return generic(2, (A) => {
    const w = A.of(weight);
    const a = A.of(SPIRAL.strength);
    const b = A.of(SPIRAL.turn);
    const one = A.of(1);
    const two = A.of(2);
    const polar = ([x, y]: readonly Scalar[]) => {
      const r = A.sqrt(A.add(A.mul(x, x), A.mul(y, y)));
      if (A.compare(r, A.of(0)) === 0) return undefined;
      const turned = A.mul(b, A.log(r));
      const c = A.cos(turned);
      const s = A.sin(turned);
      return { r, c, s, u: A.sub(A.mul(x, c), A.mul(y, s)), v: A.add(A.mul(x, s), A.mul(y, c)) };
    };
    return {
      value(x) {
        const at = polar(x);
        return at ? A.mul(w, A.mul(at.r, A.add(at.r, A.mul(a, at.u)))) : A.of(0);
      },
      /**
       * The gradient is w ((2 + a (u - b v)/r) x + a r (c, -s)), where (u, v) is x rotated by the angle b log(r), whose
       * cosine and sine are c and s.
       */
      gradient(x, out) {
        const at = polar(x);
        const along = at ? A.add(two, A.div(A.mul(a, A.sub(at.u, A.mul(b, at.v))), at.r)) : one;
        const across = at ? A.mul(a, at.r) : A.of(0);
        const x0 = x[0];
        const x1 = x[1];
        out[0] = A.mul(w, A.add(A.mul(along, x0), A.mul(across, at?.c ?? one)));
        out[1] = A.mul(w, A.sub(A.mul(along, x1), A.mul(across, at?.s ?? one)));
      },
    };
  });
}

/**
 * The smoothness and Polyak-Lojasiewicz (PL) constants of `spiral(1)`. The true values are 35.709... and 0.015889...,
 * and test/scenarios/pl.slow.ts certifies these bounds.
 */
export const SPIRAL_L = 35.71;
export const SPIRAL_MU = 0.0158;
