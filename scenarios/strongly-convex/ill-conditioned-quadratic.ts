import { scenario } from 'boundlab/define';
import { count, diagonalQuadratic, positive, real, record } from 'boundlab/functions';
import { pow } from 'boundlab/math';

/**
 * A diagonal quadratic in d dimensions whose eigenvalues form a geometric progression from L/kappa to L, for kappa up
 * to a million. Every initial coordinate is `start`.
 * @experimental
 */
export const illConditionedQuadratic = scenario({
  title: 'Ill-conditioned quadratic',
  formula: 'f(x) = L/2*sum_i kappa^(-(i - 1)/(d - 1))*x_i^2',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'diagonal-quadratic'],
  instance: record({
    d: count(2, 8),
    L: positive(0.1, 10),
    kappa: positive(1, 1e6),
    start: real(-10, 10),
  }),

  build({ d, L, kappa, start }) {
    const spectrum = Array.from({ length: d }, (_, i) => L * pow(kappa, -i / (d - 1)));
    return {
      dim: d,
      start: spectrum.map(() => start),
      minimizer: spectrum.map(() => 0),
      minimum: 0,
      objective: diagonalQuadratic(spectrum),
      hessian: (A, v, out) => spectrum.forEach((lambda, i) => (out[i] = A.mul(A.of(lambda), v[i]))),
      newton: (A, _x, g, out) => spectrum.forEach((lambda, i) => (out[i] = A.div(g[i], A.of(lambda)))),
      constants: { mu: Math.min(...spectrum), L: Math.max(...spectrum) },
    };
  },
});
