import { scenario } from 'boundlab/define';
import { list, positive, real, record, safelyAbove } from 'boundlab/functions';
import { smallest } from 'boundlab/internal';
import { pow } from 'boundlab/math';
import { cubicSum, cubicSumNewton, cubicSumStep } from '../shared/functions/cubicSum.ts';

/**
 * `f(x) = sum_i (curvatures_i/2*x_i^2 + M/6*|x_i|^3)`. It is strongly convex with an M-Lipschitz Hessian, but not
 * smooth. Newton's method attains the error `M/(2*mu)*r^2` on it as the distance r tends to 0.
 * @experimental
 */
export const cubicBowl = scenario({
  title: 'Quadratic plus a cubic',
  formula: 'f(x) = sum_i (curvatures_i*x_i^2/2 + M*|x_i|^3/6)',
  satisfies: [
    'strongly-convex(mu)',
    'minimizer',
    'hessian-lipschitz(M)',
    'twice-differentiable',
    'regularizable',
    'sublevel-radius(R)',
  ],
  instance: record(
    { curvatures: list('d', positive(0.1, 10)), M: positive(0.1, 10), start: list('d', real(-2, 2)) },
    { d: [1, 4] },
  ),

  build({ curvatures, M, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: cubicSum(curvatures, M),
      newton: cubicSumNewton(curvatures, M),
      cubicStep: cubicSumStep(curvatures, M),
      leastCurvature: (A, x) =>
        smallest(
          A,
          curvatures.map((mu, i) => A.add(A.of(mu), A.mul(A.of(M), A.abs(x[i])))),
        ),
      constants: { mu: Math.min(...curvatures), M, R: radius(curvatures, M, start) },
    };
  },
});

/** Returns the radius r of the initial sublevel set, from mu/2 r^2 + M/(6 sqrt(d)) r^3 = f(x_0). */
function radius(curvatures: readonly number[], M: number, start: readonly number[]): number {
  const level = start.reduce((sum, x, i) => sum + (curvatures[i] / 2) * x ** 2 + (M / 6) * pow(Math.abs(x), 3), 0);
  const least = (r: number): number =>
    (Math.min(...curvatures) / 2) * r ** 2 + (M / (6 * Math.sqrt(start.length))) * pow(r, 3);
  let low = 0;
  let high = 1 + Math.sqrt((2 * level) / Math.min(...curvatures));
  for (let n = 0; n < 60; n++) {
    const middle = (low + high) / 2;
    if (least(middle) < level) low = middle;
    else high = middle;
  }
  return safelyAbove(high);
}
