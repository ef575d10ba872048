/** The assumption that a quadratic has one eigenvalue well above the others. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

/** The range of the other eigenvalues, relative to the largest. */
const OTHERS = [0.3, 0.75] as const;

export const dominantCurvature = assumption({
  axis: 'objective',
  isAboutStart: true,
  definition:
    'Dominant eigenvalue: f is a quadratic whose largest eigenvalue h is simple, all others lie in [0.3 h, 0.75 ' +
    'h], and x_0 - x* has a nonzero component along the top eigenvector.',
  statement:
    'Let $f$ be a quadratic whose Hessian has the simple eigenvalue $#1 > 0$ with the eigenvector $v$, and all ' +
    'other eigenvalues in $[0.3\\,#1,\\, 0.75\\,#1]$. Suppose $\\langle x_0 - x^\\star, v\\rangle \\ne 0$',
  constants: [{ symbol: 'h', dimension: 'F/X^2', is: 'exact' }],
  implies: [
    implication(['dominant-curvature'], 'quadratic', () => []),
    implication(['dominant-curvature'], 'smooth', ([h]) => [h]),
    implication(['dominant-curvature'], 'strongly-convex', ([h]) => [OTHERS[0] * h]),
  ],
  audit(setup, [h], stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.minimizer) return 'the problem gives no objective or no minimizer';
    const { gradient } = problem.objective.float64(plainKernels);
    const xStar = problem.minimizer;
    /** Returns H v for the Hessian H, computed as the gradient at x* + v. */
    const image = (v: Float64Array): Float64Array => {
      const out = new Float64Array(v.length);
      gradient(
        v.map((vi, i) => vi + xStar[i]),
        out,
      );
      return out;
    };
    const inner = (u: ArrayLike<number>, v: ArrayLike<number>): number =>
      plainKernels.dot(Float64Array.from(u), Float64Array.from(v));
    const unit = (v: Float64Array): Float64Array => v.map((vi) => vi / Math.sqrt(inner(v, v)));
    const orthogonalized = (v: Float64Array, basis: Float64Array[]): Float64Array =>
      basis.reduce((rest, u) => rest.map((ri, i) => ri - inner(rest, u) * u[i]), v);
    // Power iteration with deflation.
    const directions: Float64Array[] = [];
    const values: number[] = [];
    for (let found = 0; found < problem.dim; found++) {
      let v = unit(
        orthogonalized(
          Float64Array.from(xStar, () => stream.normal()),
          directions,
        ),
      );
      for (let n = 0; n < 300; n++) v = unit(orthogonalized(image(v), directions));
      directions.push(v);
      values.push(inner(v, image(v)));
    }
    const [top, ...others] = values;
    if (Math.abs(top - h) > 1e-9 * h) return `the largest curvature is ${top}`;
    const outside = others.find((value) => value < OTHERS[0] * h * (1 - 1e-9) || value > OTHERS[1] * h * (1 + 1e-9));
    if (outside !== undefined) return `another curvature is ${outside}`;
    const start = problem.start.map((xi, i) => xi - xStar[i]);
    return Math.abs(inner(start, directions[0])) > 1e-3 * Math.sqrt(inner(start, start))
      ? undefined
      : 'the start has no part in the direction of the largest curvature';
  },
});
