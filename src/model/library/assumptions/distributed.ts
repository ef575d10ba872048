/** Assumptions on the workers' functions in distributed optimization. */

import { smallestEigenvalue } from '../../../numerics/spectrum.ts';
import { assumption } from '../../problems/assumption.ts';
import { forEachFunction, implication } from '../../problems/facts.ts';
import { audited, rounding, sampledPoints } from './pairs.ts';

export const isotropic = assumption({
  axis: 'objective',
  definition: 'Isotropic quadratic: the Hessian is h times the identity.',
  holds: '∇f(x) - ∇f(y) = h*(x - y)',
  constants: { h: 'exact' },
  implies: [
    ...forEachFunction('isotropic', 'quadratic', () => []),
    implication(['isotropic'], 'strongly-convex', ([h]) => [h]),
    ...forEachFunction('isotropic', 'smooth', ([h]) => [h]),
    implication(['isotropic@each'], 'convex@each', () => []),
  ],
});

export const quadraticForm = assumption({
  axis: 'objective',
  definition:
    'Explicit quadratic: f(x) = 1/2 (x - b)^T A (x - b), where the positive definite matrix A and the center b ' +
    'are given.',
  latex: 'f(x) = \\tfrac12 (x - b)^\\top A (x - b),\\; A \\succ 0',
  implies: [
    ...forEachFunction('quadratic-form', 'quadratic', () => []),
    implication(['quadratic-form@each'], 'convex@each', () => []),
  ],
  audit(setup, _constants, stream, target) {
    for (const objective of audited(setup, target)) {
      const { form } = objective;
      if (!form) return 'the problem gives no matrix and center';
      if (!(smallestEigenvalue(form.matrix) > 0)) return `${JSON.stringify(form.matrix)} is not positive definite`;
      if (form.matrix.some((row, i) => row.some((a, j) => a !== form.matrix[j][i])))
        return 'the matrix is not symmetric';
      for (const { x, g } of sampledPoints(setup.problem!, objective, stream)) {
        const terms = form.matrix.map((row) => row.map((a, j) => a * (x[j] - form.center[j])));
        const wrong = terms.findIndex(
          (row, i) => Math.abs(row.reduce((sum, term) => sum + term, 0) - g[i]) > rounding(...row, g[i]),
        );
        if (wrong >= 0)
          return `coordinate ${wrong} of the gradient is not that of A (x - b) at ${JSON.stringify([...x])}`;
      }
    }
    return undefined;
  },
});

export const meanSquaredSmooth = assumption({
  axis: 'objective',
  definition: 'Mean-squared (average) smoothness of the components.',
  holds: 'mean_i |∇f_i(x) - ∇f_i(y)|^2 <= Lt^2*|x - y|^2',
  constants: { Lt: 'upper' },
  implies: [
    implication(['mean-squared-smooth'], 'smooth', ([Lt]) => [Lt]),
    implication(['smooth@each'], 'mean-squared-smooth', ([L]) => [L]),
  ],
});
