/** Assumptions on the Hessian of a quadratic. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import { sampledPoints } from './pairs.ts';

export const diagonalQuadratic = assumption({
  axis: 'objective',
  definition: 'Diagonal quadratic: f(x) = 1/2 sum_i lambda_i (x_i - c_i)^2.',
  latex: 'f(x) = \\tfrac12 \\textstyle\\sum_i \\lambda_i (x_i - c_i)^2',
  implies: [implication(['diagonal-quadratic'], 'quadratic', () => [])],
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    const diagonal = problem?.objective?.diagonal;
    if (!problem?.objective || !diagonal || !problem.hessian) return 'the problem gives no spectrum or no Hessian';
    for (const { x, g } of sampledPoints(problem, problem.objective, stream, 20)) {
      const wrong = [...g].findIndex((gi, i) => {
        const expected = diagonal.spectrum[i] * (x[i] - diagonal.center[i]);
        return Math.abs(gi - expected) > 1e-12 * Math.abs(expected);
      });
      if (wrong >= 0) return `coordinate ${wrong} of the gradient is not lambda (x - c) at ${JSON.stringify([...x])}`;
    }
    return undefined;
  },
});

export const distinctCurvatures = assumption({
  axis: 'objective',
  definition: 'Clustered spectrum: f is a quadratic whose Hessian has at most m distinct eigenvalues.',
  latex: '|\\{\\lambda_i\\}| \\le m',
  constants: [{ symbol: 'm', dimension: '1', is: 'exact', isCount: true }],
  implies: [implication(['distinct-curvatures'], 'quadratic', () => [])],
  audit({ problem }, [m]) {
    const spectrum = problem?.objective?.diagonal?.spectrum;
    if (!spectrum) return 'the problem gives no spectrum';
    const different = new Set(spectrum).size;
    return different > m ? `there are ${different}` : undefined;
  },
});
