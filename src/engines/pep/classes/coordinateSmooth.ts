/** Convex functions that are smooth along blocks of coordinates, for the analysis of coordinate descent. */

import type { Affine } from '../gram/affine.ts';
import { minus } from '../gram/gramVector.ts';
import type { FunctionClass, InterpolationConditions, InterpolationPoint } from './functionClass.ts';
import { definition } from './inequalities.ts';

/**
 * Functions with f - mu/2 ||.||^2 convex and smooth with constant L - mu along each of n orthogonal blocks: for each
 * block
 *
 * f_a >= f_b + <g_b, x_a - x_b> + mu/2 ||x_a - x_b||^2 + ||block of g_a - g_b - mu (x_a - x_b)||^2 / (2 (L - mu))
 */
function coordinateCurvature(mu: number, [L, blocks]: readonly number[]): InterpolationConditions {
  if (mu > L / 2) return { ...coordinateCurvature(0, [L - mu, blocks]), shift: { mu, rest: L - mu } };
  const lowerBound = definition('strongly-convex', { mu });
  const ordered = (a: InterpolationPoint, b: InterpolationPoint): Affine[] => {
    const step = minus(a.x, b.x);
    const gradientChange = minus(minus(a.g, b.g), step, mu);
    return Array.from({ length: blocks }, (_, i) => {
      const part = gradientChange.map((coefficient, j) => (j % blocks === i ? coefficient : 0));
      return lowerBound(b, a).plusInner(1 / (2 * (L - mu)), part, part);
    });
  };
  return { between: (a, b) => [...ordered(a, b), ...ordered(b, a)] };
}

const source =
  'Kamri, Hendrickx & Glineur, On the worst-case analysis of cyclic coordinate-wise algorithms on smooth convex functions, 2023';
const relaxed = 'smoothness along coordinates is imposed at the points only: necessary, not known to suffice';

export const coordinateSmoothConvex: FunctionClass = {
  title: 'coordinate-wise smooth convex functions',
  needs: ['convex', 'coordinate-smooth'],
  source,
  relaxed,
  of: (_convex, smooth) => coordinateCurvature(0, smooth),
};

export const coordinateSmoothStronglyConvex: FunctionClass = {
  title: 'coordinate-wise smooth, strongly convex functions',
  needs: ['strongly-convex', 'coordinate-smooth'],
  source,
  relaxed,
  of: ([mu], smooth) => coordinateCurvature(mu, smooth),
};
