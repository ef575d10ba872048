import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import type { Link } from './links.js';

/**
 * The flattest PL function of one variable: a bowl t^2/2 up to |t| = width, from there a crest of curvature -1, and where the
 * crest is as flat as PL allows, a parabola (mu/2)(|t| + c)^2. Curvatures lie in [-1, 1], and f'^2 >= 2 mu f, with equality from
 * the last joint on.
 *
 * The joint lies at 2 width - s with slope s = width sqrt(2 mu/(1 + mu)), where both pieces have the value s^2/(2 mu).
 */
export function plateauLink(mu: number, width: number): Link {
  const over = (A: Field) => {
    const [m, w, one, two, zero] = [mu, width, 1, 2, 0].map(A.of);
    const s = A.mul(w, A.sqrt(A.div(A.mul(two, m), A.add(one, m))));
    const top = A.mul(two, w);
    const joint = A.sub(top, s);
    const half = (a: Scalar): Scalar => A.div(A.mul(a, a), two);
    const slope = (t: Scalar): Scalar => {
      if (A.compare(t, w) <= 0) return t;
      return A.compare(t, joint) <= 0 ? A.sub(top, t) : A.add(s, A.mul(m, A.sub(t, joint)));
    };
    return {
      value(t: Scalar): Scalar {
        const far = A.abs(t);
        if (A.compare(far, w) <= 0) return half(t);
        return A.compare(far, joint) <= 0 ? A.sub(A.mul(w, w), half(A.sub(top, far))) : A.div(half(slope(far)), m);
      },
      slope: (t: Scalar): Scalar => (A.compare(t, zero) < 0 ? A.neg(slope(A.neg(t))) : slope(t)),
    };
  };
  const { value, slope } = over(floatField) as unknown as Pick<Link, 'value' | 'slope'>;
  return { value, slope, over };
}
