import { scenario } from 'boundlab/define';
import { list, positive, real, record } from 'boundlab/functions';
import { cubicSum, cubicSumNewton } from '../shared/functions/cubicSum.ts';

/**
 * `f(x) = sum_i (curvatures_i/2*x_i^2 - M/6*|x_i|^3)`, for which 0 is only a local minimizer. In one dimension, a
 * Newton step from the distance r attains `M*r^2/(2*(mu - M*r))`, and the method cycles from `r = 2*mu/(3*M)`.
 * @experimental
 */
export const cubicWell = scenario({
  title: 'Quadratic minus a cubic',
  formula: 'f(x) = sum_i (curvatures_i*x_i^2/2 - M*|x_i|^3/6)',
  satisfies: ['nondegenerate-minimizer(mu)', 'hessian-lipschitz(M)', 'twice-differentiable'],
  instance: record(
    { curvatures: list('d', positive(0.1, 10)), M: positive(0.1, 10), start: list('d', real(-1, 1)) },
    { d: [1, 4] },
  ),

  build({ curvatures, M, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      objective: cubicSum(curvatures, -M),
      newton: cubicSumNewton(curvatures, -M),
      constants: { mu: Math.min(...curvatures), M },
    };
  },
});
