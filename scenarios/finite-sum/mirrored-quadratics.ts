import { scenario } from 'boundlab/define';
import { diagonalQuadratic, list, positive, real, record, rotated, roundedUp } from 'boundlab/functions';
import { REFLECTION } from '../shared/formulas.ts';
import { planted } from '../shared/functions/finiteSum.ts';

/**
 * Two quadratics in the plane with the eigenvalues mu and L, and the gradients `±linearTerm` along the second axis at
 * 0. They are mirror images in the first axis, and `angle` sets the reflection that turns them away from the axes. The
 * mean has the minimum 0 at 0.
 * @experimental
 */
export const mirroredQuadratics = scenario({
  title: 'Two quadratics that are mirror images of each other',
  formula: `f_1(x), f_2(x) = mu*y_1^2/2 + L*y_2^2/2 ± linearTerm*x_2, ${REFLECTION}, normal = (cos(angle), ±sin(angle))`,
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'variance-at-minimizer(sigma2)',
  ],
  instance: record(
    {
      mu: positive(0.05, 1),
      L: positive(1, 10),
      angle: real(-1.6, 1.6),
      linearTerm: real(-4, 4),
      start: list('plane', real(-4, 4)),
    },
    { plane: [2, 2] },
  ),

  build({ mu, L, angle, linearTerm, start }) {
    const spectrum = diagonalQuadratic([mu, L]);
    return planted(
      [angle, -angle].map((a) => rotated(spectrum, [Math.cos(a), Math.sin(a)])),
      {
        minimizer: [0, 0],
        start,
        linearTerms: [
          [0, linearTerm],
          [0, -linearTerm],
        ],
      },
      { n: 2, mu, L, sigma2: roundedUp(linearTerm * linearTerm) },
    );
  },
});
