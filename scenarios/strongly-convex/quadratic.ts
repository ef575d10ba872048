import { scenario } from 'boundlab/define';
import { diagonalQuadratic, list, positive, real, record } from 'boundlab/functions';
import { decay, separableFlow } from '../shared/functions/flows.ts';

/**
 * `f(x) = sum_i spectrum_i/2*x_i^2`, whose L and mu are exactly the extreme eigenvalues. For methods that are invariant
 * under rotations, a diagonal Hessian loses no generality.
 *
 * @example
 * on(quadratic({ spectrum: [0.1, 1], start: [1, 0] }), { T: 10 });
 */
export const quadratic = scenario({
  title: 'Diagonal quadratic',
  formula: 'f(x) = sum_i spectrum_i*x_i^2/2',
  satisfies: [
    'strongly-convex(mu)',
    'smooth(L)',
    'minimizer',
    'diagonal-quadratic',
    'distinct-curvatures(m)',
    'proximable',
    'flowing',
    'coordinates(d)',
    'twice-differentiable',
    'nonnegative',
  ],
  instance: record({ spectrum: list('d', positive(0.05, 20)), start: list('d', real(-10, 10)) }, { d: [1, 8] }),

  build({ spectrum, start }) {
    return {
      dim: spectrum.length,
      start,
      minimizer: spectrum.map(() => 0),
      minimum: 0,
      objective: diagonalQuadratic(spectrum),
      hessian: (A, v, out) => spectrum.forEach((lambda, i) => (out[i] = A.mul(A.of(lambda), v[i]))),
      newton: (A, _, g, out) => spectrum.forEach((lambda, i) => (out[i] = A.div(g[i], A.of(lambda)))),
      proximalPoint: (A, x, step, out) =>
        spectrum.forEach((lambda, i) => (out[i] = A.div(x[i], A.add(A.of(1), A.mul(step, A.of(lambda)))))),
      flow: separableFlow(spectrum.map(decay)),
      constants: { mu: Math.min(...spectrum), L: Math.max(...spectrum), m: new Set(spectrum).size, d: spectrum.length },
    };
  },
});
