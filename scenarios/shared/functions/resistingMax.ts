/** The worst-case function in the lower bound for nonsmooth convex minimization. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import type { FieldFunction, Objective } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds `f(x) = G*max(max_i x_i, |x - x0| - s*sqrt(n))` on R^n, where all coordinates of x0 are s. From x0, no method
 * gets below `G*s` with n subgradients. It is G-Lipschitz, with the minimum 0 at 0. At a tie, the subgradient belongs
 * to the first coordinate.
 *
 * @see Drori and Teboulle (2016), "An optimal variant of Kelley's cutting-plane method", shifted so that the minimizer
 *   is 0.
 */
export function resistingMax(n: number, G: number, s: number): Objective {
  return generic(n, (A: Field): FieldFunction => {
    const slope = A.of(G);
    const start = A.of(s);
    const radius = A.mul(A.abs(start), A.sqrt(A.of(n)));
    const distance = (x: readonly Scalar[]): Scalar =>
      A.sqrt(x.reduce((sum, xi) => A.add(sum, A.mul(A.sub(xi, start), A.sub(xi, start))), A.of(0)));
    const highest = (x: readonly Scalar[]): number => {
      let at = 0;
      for (let i = 1; i < n; i++) if (A.compare(x[i], x[at]) > 0) at = i;
      return at;
    };
    return {
      value(x) {
        const first = x[highest(x)];
        const second = A.sub(distance(x), radius);
        return A.mul(slope, A.compare(first, second) >= 0 ? first : second);
      },
      gradient(x, out) {
        const at = highest(x);
        const away = distance(x);
        if (A.compare(x[at], A.sub(away, radius)) >= 0) for (let i = 0; i < n; i++) out[i] = i === at ? slope : A.of(0);
        else for (let i = 0; i < n; i++) out[i] = A.mul(slope, A.div(A.sub(x[i], start), away));
      },
    };
  });
}
