import { scenario } from 'boundlab/define';
import { real, record, safelyAbove, table } from 'boundlab/functions';
import { plainKernels } from 'boundlab/internal';
import { factorization } from '../shared/functions/factorization.ts';

/**
 * The nonconvex function `f(U) = |U*U^T - V*V^T|_F^2/4` with V = `factor`, and the minimum 0 at every rotation of V. On
 * the initial sublevel set, `|U|^2 <= |V*V^T| + 2*sqrt(f0)`, so `L = 2*|V|_F^2 + 6*sqrt(f0)` bounds the Hessian.
 * @experimental
 */
export const matrixFactorization = scenario({
  title: 'Symmetric matrix factorization',
  formula: 'f(X) = |X*X^T - factor*factor^T|_F^2/4',
  satisfies: ['minimizer', 'sublevel-smooth(L)'],
  instance: record(
    { factor: table('m', 'r', real(-2, 2)), start: table('m', 'r', real(-2, 2)) },
    { m: [2, 4], r: [1, 2] },
  ),

  build({ factor, start }) {
    const objective = factorization(factor.flat(), factor[0].length);
    const level = objective.float64(plainKernels).value(plainKernels.copyIn(start.flat()));
    const size = factor.flat().reduce((sum, v) => sum + v * v, 0);
    return {
      dim: factor.flat().length,
      start: start.flat(),
      minimizer: factor.flat(),
      minimum: 0,
      objective,
      matrices: [[factor.length, factor[0].length]],
      constants: { L: safelyAbove(2 * size + 6 * Math.sqrt(level)) + 1e-9 },
    };
  },
});
