/** The worst-case function of gradient descent on smooth nonconvex problems. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import type { FieldFunction, Objective } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds an L-smooth nonconvex function of one variable whose derivative is a sawtooth. The derivative is `L*(x + u)`
 * for x < 0. On each of `teeth` intervals of length `period`, it falls from `L*u` at the rate L and rises again;
 * afterward it is constant. If `period <= 2*u`, the function has the minimum 0 at -u.
 *
 * @see Abbaszadehpeivasti, de Klerk and Zamani (2022), arXiv:2104.05468.
 */
export function sawtooth(L: number, u: number, period: number, teeth: number): Objective {
  return generic(1, (A: Field): FieldFunction => {
    const slope = A.mul(A.of(L), A.of(u));
    const drop = A.of(u);
    const p = A.of(period);
    const curvature = A.of(L);
    const half = A.div(p, A.of(2));
    const square = (t: Scalar): Scalar => A.div(A.mul(curvature, A.mul(t, t)), A.of(2));
    const zero = A.of(0);
    /** The increase of f over one tooth: L u p - L p^2 / 4. */
    const rise = A.sub(A.mul(slope, p), A.div(A.mul(curvature, A.mul(p, p)), A.of(4)));
    /** Returns the index of the tooth that x > 0 lies on, and the distance of x from the start of that tooth. */
    const locate = (x: Scalar): { tooth: Scalar; into: Scalar } => {
      const passed = A.floor(A.div(x, p));
      const tooth = A.compare(passed, A.of(teeth)) > 0 ? A.of(teeth) : passed;
      return { tooth, into: A.sub(x, A.mul(tooth, p)) };
    };
    const flat = (tooth: Scalar): boolean => A.compare(tooth, A.of(teeth)) >= 0;
    return {
      value([x]) {
        if (A.compare(x, zero) <= 0) return square(A.add(x, drop));
        const { tooth, into } = locate(x);
        const base = A.add(square(drop), A.mul(tooth, rise));
        if (flat(tooth)) return A.add(base, A.mul(slope, into));
        if (A.compare(into, half) <= 0) return A.add(base, A.sub(A.mul(slope, into), square(into)));
        const left = A.sub(p, into);
        return A.add(base, A.sub(rise, A.sub(A.mul(slope, left), square(left))));
      },
      gradient([x], out) {
        if (A.compare(x, zero) <= 0) {
          out[0] = A.mul(curvature, A.add(x, drop));
          return;
        }
        const { tooth, into } = locate(x);
        const nearest = A.compare(into, half) <= 0 ? into : A.sub(p, into);
        out[0] = flat(tooth) ? slope : A.sub(slope, A.mul(curvature, nearest));
      },
    };
  });
}
