/** A linear unit with a normalized output, as a model of scale invariance. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import { dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { Objective } from '../../../src/model/problems/problem.ts';
import type { Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds `f(w) = -<b, w>/sqrt(sum_i s_i*w_i^2 + epsilon)`: a linear unit with a normalized output, whose inputs have
 * the variances s. For `epsilon = 0` it is scale invariant, and undefined at 0.
 */
export function normalizedLinear(b: readonly number[], s: readonly number[], epsilon = 0): Objective {
  return generic(b.length, (A) => {
    const slope = b.map(A.of);
    const variance = s.map(A.of);
    const deviation = (w: readonly Scalar[]): Scalar =>
      A.sqrt(w.reduce((sum, wi, i) => A.add(sum, A.mul(variance[i], A.mul(wi, wi))), A.of(epsilon)));
    const output = (w: readonly Scalar[]): Scalar => dot(A, slope, w);
    return {
      value: (w) => A.neg(A.div(output(w), deviation(w))),
      gradient(w, out) {
        const r = deviation(w);
        const pull = A.div(output(w), A.mul(r, r));
        for (let i = 0; i < out.length; i++) out[i] = A.div(A.sub(A.mul(pull, A.mul(variance[i], w[i])), slope[i]), r);
      },
    };
  });
}
