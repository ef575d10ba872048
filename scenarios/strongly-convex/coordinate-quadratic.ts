/** A quadratic with known coordinate-wise smoothness constants. */

import { scenario } from 'boundlab/define';
import { diagonalQuadratic, filter, list, positive, real, record, rotated } from 'boundlab/functions';
import { dot } from 'boundlab/math';
import { curvatures } from '../shared/coordinateCurvatures.ts';
import { REFLECTION } from '../shared/formulas.ts';

/** Returns the radius of the initial sublevel set, which is attained along the flattest direction. */
function radius(spectrum: readonly number[], normal: readonly number[], start: readonly number[]): number {
  const along = (2 * dot(normal, start)) / dot(normal, normal);
  const level = spectrum.reduce((sum, lambda, i) => sum + lambda * (start[i] - along * normal[i]) ** 2, 0);
  return Math.sqrt(level / Math.min(...spectrum)) * (1 + 1e-12);
}

/**
 * `f(x) = sum_i spectrum_i/2*y_i^2`, where y is x reflected along `normal`. Its coordinate smoothness constants can be
 * smaller than L, which coordinate descent exploits.
 * @experimental
 */
export const coordinateQuadratic = scenario({
  title: 'Reflected quadratic with known curvatures along its coordinates',
  formula: `f(x) = sum_i spectrum_i*y_i^2/2, ${REFLECTION}`,
  satisfies: [
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'quadratic',
    'coordinates(d)',
    'coordinate-smooth(Lmax, d)',
    'sublevel-radius(R)',
  ],
  instance: filter(
    record(
      {
        spectrum: list('d', positive(0.05, 20)),
        normal: list('d', real(-1, 1)),
        start: list('d', real(-10, 10)),
      },
      { d: [2, 4] },
    ),
    'a normal that is not zero',
    ({ normal }) => Math.hypot(...normal) > 1e-3,
  ),

  build({ spectrum, normal, start }) {
    const dim = spectrum.length;
    return {
      dim,
      start,
      minimizer: new Array<number>(dim).fill(0),
      minimum: 0,
      objective: rotated(diagonalQuadratic(spectrum), normal),
      constants: {
        mu: Math.min(...spectrum),
        L: Math.max(...spectrum),
        d: dim,
        Lmax: Math.max(...curvatures(spectrum, normal)),
        R: radius(spectrum, normal, start),
      },
    };
  },
});
