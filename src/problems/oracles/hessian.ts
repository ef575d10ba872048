import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import { brought, type KnownProblem } from '../oracleDefinition.js';

/** (grad f(stretch v) - grad f(0)) / stretch: H v of a quadratic. */
function ofGradients({ objective: f, quadratic, space }: KnownProblem, stretch = 1) {
  if (!f || !quadratic) return undefined;
  const [far, origin, atOrigin] = [space.zeros(), space.zeros(), space.zeros()];
  return (v: Vector, out: Vector): void => {
    space.copy(far, v);
    space.scale(far, space.scalar.of(stretch));
    f.gradient(origin, atOrigin);
    f.gradient(far, out);
    space.subtractScaled(out, space.scalar.of(1), atOrigin);
    // Decimals read a double by its shortest digits: 1/stretch would be the inverse to 16 of them only.
    space.scale(out, space.scalar.div(space.scalar.of(1), space.scalar.of(stretch)));
  };
}

/** out = H v for the constant Hessian of a quadratic, from two gradients where the problem does not bring it. */
export const hessian = brought<(A: Field, v: readonly Scalar[], out: Scalar[]) => void>({
  title: 'known constant Hessian',
  kinds: ['displacement', 'gradient'],
  // Beside a minimizer that is not at 0 a short v would be lost: errors x - x* are as short as rounding.
  otherwise: (known) => ofGradients(known, 2 ** Math.round(-Math.log2(known.A.epsilon))),
  everywhere: (known) => ofGradients(known),
});
