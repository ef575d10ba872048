/** Maps for fixed-point iterations. */

import { scenario } from 'boundlab/define';
import { type Field, list, positive, real, record, type Scalar } from 'boundlab/functions';
import { PLANES } from '../shared/formulas.ts';
import { turned } from '../shared/functions/normalOperator.ts';

/**
 * A map T that rotates each plane about `center` by one of the `angles`. It is an isometry, so plain iteration does not
 * converge. For a suitable angle, averaged iteration attains its worst rate.
 * @experimental
 */
export const rotation = scenario({
  title: 'Rotation, plane by plane',
  formula: `T(z)_j = center_j + exp(i*angles_j)*(z_j - center_j); ${PLANES}`,
  satisfies: ['nonexpansive@T', 'fixed-point'],
  instance: record(
    {
      angles: list('m', real(-Math.PI, Math.PI)),
      center: list('m', record({ u: real(-3, 3), v: real(-3, 3) }, {})),
      start: list('m', record({ u: real(-10, 10), v: real(-10, 10) }, {})),
    },
    { m: [1, 4] },
  ),

  build({ angles, center, start }) {
    const about = center.flatMap(({ u, v }) => [u, v]);
    const apply = (A: Field, x: readonly Scalar[], out: Scalar[]): void =>
      angles.forEach((angle, j) => turned(A, x, out, about, j, [A.cos(A.of(angle)), A.sin(A.of(angle))]));
    return {
      dim: 2 * angles.length,
      start: start.flatMap(({ u, v }) => [u, v]),
      minimizer: about,
      operators: { T: { apply } },
    };
  },
});

/**
 * A map T that rotates the plane about 0 and multiplies by `factor`, so that it contracts each distance by exactly
 * that.
 * @experimental
 */
export const contractingRotation = scenario({
  title: 'Rotation with a contraction',
  formula: 'T(z) = factor*exp(i*angle)*z in the complex plane',
  satisfies: ['lipschitz-operator(L)@T', 'fixed-point'],
  onlyFor: [['lipschitz-operator@T']],
  instance: record({ factor: real(0.01, 1.5), angle: real(-Math.PI, Math.PI), u: real(-10, 10), v: real(-10, 10) }),

  build({ factor, angle, u, v }) {
    const apply = (A: Field, x: readonly Scalar[], out: Scalar[]): void => {
      const scaled = (value: Scalar): Scalar => A.mul(A.of(factor), value);
      turned(A, x, out, [0, 0], 0, [scaled(A.cos(A.of(angle))), scaled(A.sin(A.of(angle)))]);
    };
    return { dim: 2, start: [u, v], minimizer: [0, 0], operators: { T: { apply } }, constants: { L: factor } };
  },
});

/**
 * `T(x) = 2*prox(x) - x` for `sum_i weights_i*|x_i|`, with the fixed point 0. With one weight w and the initial point
 * `(N + 1)*w`, it is the worst case of N steps of Halpern's iteration.
 * @experimental
 */
export const reflectedAbsoluteValues = scenario({
  title: 'Reflected proximal map of absolute values',
  formula: 'T(x)_i = -x_i for |x_i| <= weights_i, else x_i - 2*weights_i*sign(x_i)',
  satisfies: ['nonexpansive@T', 'fixed-point'],
  instance: record({ weights: list('d', positive(0.01, 5)), start: list('d', real(-10, 10)) }, { d: [1, 8] }),

  build({ weights, start }) {
    const apply = (A: Field, x: readonly Scalar[], out: Scalar[]): void =>
      weights.forEach((weight, i) => {
        const w = A.of(weight);
        const step = A.add(w, w);
        if (A.compare(x[i], w) > 0) out[i] = A.sub(x[i], step);
        else out[i] = A.compare(x[i], A.neg(w)) < 0 ? A.add(x[i], step) : A.neg(x[i]);
      });
    return {
      dim: weights.length,
      start,
      minimizer: weights.map(() => 0),
      operators: { T: { apply } },
    };
  },
});

/**
 * `T(x) = factor*x`, with the fixed point 0. It gives counterexamples to theorems from which nonexpansiveness is
 * dropped.
 * @experimental
 */
export const expansion = scenario({
  title: 'Multiplication by a number',
  formula: 'T(x) = factor*x',
  satisfies: ['fixed-point'],
  instance: record({ factor: real(-3, 3), start: list('d', real(-10, 10)) }, { d: [1, 4] }),

  build({ factor, start }) {
    const apply = (A: Field, x: readonly Scalar[], out: Scalar[]): void =>
      x.forEach((xi, i) => (out[i] = A.mul(A.of(factor), xi)));
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      operators: { T: { apply } },
    };
  },
});
