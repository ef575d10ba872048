/** Hessian-vector products of quadratics. */

import { pow } from '../../../numerics/pow.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { type BackEndProblem, defineProvidedOracle } from '../oracleDefinition.ts';

/** Computes H v for a quadratic as (grad f(stretch v) - grad f(0)) / stretch. */
function ofGradients({ objective: f, quadratic, space }: BackEndProblem, stretch = 1) {
  if (!f || !quadratic) return undefined;
  const stretched = space.zeros();
  const origin = space.zeros();
  const atOrigin = space.zeros();
  return (v: Vector, out: Vector): void => {
    space.copy(stretched, v);
    space.scale(stretched, space.scalar.of(stretch));
    f.gradient(origin, atOrigin);
    f.gradient(stretched, out);
    space.subtractScaled(out, space.scalar.of(1), atOrigin);
    // Divide in the arithmetic of the run: the float64 value of 1/stretch, read as a decimal, is only accurate to 16
    // digits.
    space.scale(out, space.scalar.div(space.scalar.of(1), space.scalar.of(stretch)));
  };
}

/**
 * out = H v for the constant Hessian of a quadratic. It is computed from two gradients if the problem does not provide
 * it.
 */
export const hessian = defineProvidedOracle<(A: Field, v: readonly Scalar[], out: Scalar[]) => void>({
  title: 'known constant Hessian',
  kinds: ['displacement', 'gradient'],
  // Stretch v, since a short v would be lost in the rounding error of the gradient if the minimizer is not at 0.
  otherwise: (problemView) => ofGradients(problemView, pow(2, Math.round(-Math.log2(problemView.A.epsilon)))),
  everywhere: (problemView) => ofGradients(problemView),
});
