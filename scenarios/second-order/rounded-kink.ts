import { scenario } from 'boundlab/define';
import { generic, record } from 'boundlab/functions';
import { factor, fraction, magnitude } from '../large/shared/sizes.ts';

/**
 * A multiple of |x| whose kink is rounded: `f''(x) = M*max(0, w - |x|)` with w = width*D. The slope is `M*w^2/2`, so a
 * regularized Newton step has a length of about w, and the gap after D/w steps is of the order `M*D^3/k^2`.
 * @experimental
 */
export const roundedKink = scenario({
  title: 'Absolute value with a cubic kink',
  formula: 'f(x) = M*(w*x^2/2 - |x|^3/6) for |x| <= w = width*D, and linear beyond',
  satisfies: ['convex', 'minimizer', 'hessian-lipschitz(M)', 'sublevel-radius(R)'],
  onlyFor: [['hessian-lipschitz']],
  experimentOnly: true,
  instance: record({ M: factor, D: magnitude, width: fraction }),
  scaling: { M: 'magnitude', D: 'distance', width: [-2, 0] },

  build({ M, D, width }) {
    const length = D || 1;
    const objective = generic(1, (A) => {
      const scale = A.of(M);
      const w = A.of(width * length);
      const clipped = (x: typeof w): typeof w => (A.compare(x, w) > 0 ? w : A.compare(x, A.neg(w)) < 0 ? A.neg(w) : x);
      const slopeAt = (t: typeof w): typeof w => A.mul(t, A.sub(w, A.div(A.abs(t), A.of(2))));
      return {
        value([x]) {
          const t = clipped(x);
          const inside = A.mul(A.mul(t, t), A.sub(A.div(w, A.of(2)), A.div(A.abs(t), A.of(6))));
          return A.mul(scale, A.add(inside, A.mul(slopeAt(t), A.sub(x, t))));
        },
        gradient([x], out) {
          out[0] = A.mul(scale, slopeAt(clipped(x)));
        },
      };
    });
    return {
      dim: 1,
      start: [D],
      minimizer: [0],
      minimum: 0,
      objective,
      constants: { M, R: length },
    };
  },
});
