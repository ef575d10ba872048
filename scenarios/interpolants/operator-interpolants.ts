/**
 * Operators that interpolate given points and images. The worst cases that performance estimation problems (PEPs) find
 * over operators are instances of them. `wide` draws small random instances, but accepts large ones too.
 */

import { scenario } from 'boundlab/define';
import {
  type Constants,
  type Field,
  type Operator,
  record,
  type Scalar,
  type ScenarioProblem,
} from 'boundlab/functions';
import { nonexpansiveInterpolant } from '../shared/functions/nonexpansiveInterpolant.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const INTERPOLANT =
  'sum_i w_i*images_i, where w >= 0 with sum_i w_i <= 1 minimizes |2*x - sum_i w_i*points_i|^2 + ' +
  '|sum_i w_i*images_i|^2 + sum_i w_i*max(0, |points_i|^2 - |images_i|^2)';

const maps = ({ points, vector }: Fields, sizes: Lengths) =>
  record({ points, images: points, start: vector }, { d: sizes.d, n: sizes.n });
const scaled = ({ constant, points, vector }: Fields, sizes: Lengths) =>
  record({ constant, points, images: points, start: vector }, { d: sizes.d, n: sizes.n });

/**
 * A nonexpansive map with the fixed point 0 that maps the given points to their images, if any such map does. These
 * maps include the worst cases of PEPs.
 * @experimental
 */
export const nonexpansiveMapInterpolant = scenario({
  title: 'Nonexpansive interpolant',
  formula: `T(x) = ${INTERPOLANT}`,
  satisfies: ['nonexpansive@T', 'fixed-point'],
  instance: wide(maps),

  build({ points, images, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      operators: { T: nonexpansiveInterpolant(start.length, points, images) },
    };
  },
});

/** The operator `A = L*N`, where N is a {@link nonexpansiveMapInterpolant}. @experimental */
export const lipschitzInterpolant = scenario({
  title: 'Lipschitz interpolant',
  formula: `A(x) = constant*N(x), N(x) = ${INTERPOLANT}`,
  satisfies: ['lipschitz-operator(L)@A', 'zero'],
  instance: wide(scaled),

  build({ constant: L, points, images, start }) {
    const N = nonexpansiveInterpolant(start.length, points, images);
    const scaleImage: CoordinateMap = (A) => {
      const factor = A.of(L);
      return (_xi, image) => A.mul(factor, image);
    };
    return planted(start, N, scaleImage, { L });
  },
});

/** The operator `A = (I - N)/(2*beta)`, where N is a {@link nonexpansiveMapInterpolant}. @experimental */
export const cocoerciveInterpolant = scenario({
  title: 'Cocoercive interpolant',
  formula: `A(x) = (x - N(x))/(2*constant), N(x) = ${INTERPOLANT}`,
  satisfies: ['cocoercive(beta)@A', 'zero'],
  instance: wide(scaled),

  build({ constant: beta, points, images, start }) {
    const N = nonexpansiveInterpolant(start.length, points, images);
    const scaleResidual: CoordinateMap = (A) => {
      const scale = A.mul(A.of(2), A.of(beta));
      return (xi, image) => A.div(A.sub(xi, image), scale);
    };
    return planted(start, N, scaleResidual, { beta });
  },
});

/** Computes a coordinate of A x from the same coordinate of x and of N x. */
type CoordinateMap = (field: Field) => (xi: Scalar, image: Scalar) => Scalar;

/**
 * Builds the problem of an operator that is computed coordinate by coordinate from a nonexpansive map N. Its zero is 0.
 */
function planted(
  start: readonly number[],
  { apply }: ReturnType<typeof nonexpansiveInterpolant>,
  change: CoordinateMap,
  constants: Constants,
): ScenarioProblem {
  const A: Operator = {
    apply(field, x, out) {
      const changed = change(field);
      apply(field, x, out);
      for (let i = 0; i < x.length; i++) out[i] = changed(x[i], out[i]);
    },
  };
  return { dim: start.length, start, minimizer: start.map(() => 0), operators: { A }, constants };
}
