/** The interpolation conditions of quadratics whose Hessian has its eigenvalues in an interval. */

import { UnsupportedError } from '../../../common/errors.ts';
import { Affine } from '../gram/affine.ts';
import { minus, sizeOf, times } from '../gram/gramVector.ts';
import type { Condition, InterpolationConditions, InterpolationPoint } from './functionClass.ts';

/**
 * Returns the conditions for eigenvalues in [mu, L].
 *
 * Let the columns of X and G be the points and gradients relative to the first point. A symmetric Q with G = QX and mu
 * I <= Q <= L I exists if and only if X'G is symmetric and (G - mu X)'(L X - G) is positive semidefinite. The function
 * values then follow from the trapezoid rule. To keep a single matrix variable, we require (G - mu X)'(L X - G) to be
 * the Gram matrix of new vectors that occur in no other constraint.
 *
 * @see Bousselmi, Hendrickx and Glineur (2024), Interpolation conditions for linear operators and applications to
 * performance estimation problems.
 */
export function quadraticBetween(mu: number, L: number): InterpolationConditions {
  if (!(mu < L)) throw new UnsupportedError(`quadratics with curvatures between ${mu} and ${L} need mu < L`);
  // For mu near L, subtracting the known part mu/2*|x|^2 from f avoids differences of large numbers.
  if (mu > L / 2) return { ...quadraticBetween(0, L - mu), quadratic: [mu, L], shift: { mu, rest: L - mu } };
  return {
    quadratic: [mu, L],
    allPoints([base, ...others], fresh) {
      if (!base) return [];
      const relative = others.map((a) => ({ a, x: minus(a.x, base.x), g: minus(a.g, base.g) }));
      const factors = relative.map(({ a, x, g }) => ({
        a,
        low: minus(g, x, mu),
        high: minus(times(L, x), g),
        column: fresh(L * sizeOf(x)),
      }));
      const conditions: Condition[] = relative.map(({ a, x }) => ({
        form: trapezoid(a, base, x),
        is: '=',
        name: `value at ${a.name}`,
      }));
      for (const [i, { a, x, g }] of relative.entries())
        for (const other of relative.slice(0, i))
          conditions.push({
            form: new Affine().plusInner(1, x, other.g).plusInner(-1, other.x, g),
            is: '=',
            name: `symmetric in ${a.name} and ${other.a.name}`,
          });
      for (const [i, factor] of factors.entries())
        for (const other of factors.slice(0, i + 1))
          conditions.push({
            form: new Affine()
              .plusInner(-1, factor.column, other.column)
              .plusInner(1 / 2, factor.low, other.high)
              .plusInner(1 / 2, other.low, factor.high),
            is: '=',
            name: `curvatures between ${factor.a.name} and ${other.a.name}`,
          });
      return conditions;
    },
  };
}

/** f_a - f_b - <g_a + g_b, x_a - x_b> / 2 */
function trapezoid(a: InterpolationPoint, b: InterpolationPoint, step: readonly number[]): Affine {
  return new Affine()
    .plus(1, a.f)
    .plus(-1, b.f)
    .plusInner(-1 / 2, minus(a.g, b.g, -1), step);
}
