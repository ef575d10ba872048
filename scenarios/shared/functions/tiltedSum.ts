/** A finite sum of quadratics whose components have different minimizers. */

import { maxOf, minOf } from '../../../src/common/arrays.ts';
import type { ScenarioProblem } from '../../../src/model/problems/declaredFacts.ts';
import { diagonalQuadratic } from '../../../src/model/problems/functions/diagonalQuadratic.ts';
import { roundedDown, roundedUp } from '../../../src/model/problems/functions/noiseFacts.ts';
import { cancelling, meanSquare, planted } from './finiteSum.ts';

/** The data of the components f_i(x) = 1/2 sum_j curvatures_ij (x_j - x*_j)^2 + <t_i, x - x*>. */
export interface TiltedSum {
  readonly curvatures: readonly (readonly number[])[];
  /** Integer vectors. The t_i are their cyclic differences, and so sum to exactly zero. */
  readonly linearTerms: readonly (readonly number[])[];
  readonly minimizer: readonly number[];
  readonly start: readonly number[];
}

/**
 * Builds a mean of strongly convex diagonal quadratics whose gradients at the common `minimizer` differ by the
 * `linearTerms`.
 */
export function tiltedSum({ curvatures, linearTerms, minimizer, start }: TiltedSum): ScenarioProblem {
  const tilts = cancelling(linearTerms);
  const means = start.map((_, j) => curvatures.reduce((sum, row) => sum + row[j], 0) / curvatures.length);
  const componentGaps = tilts.map((linearTerm, i) =>
    linearTerm.reduce((sum, t, j) => sum + (t * t) / (2 * curvatures[i][j]), 0),
  );
  const problem = planted(
    curvatures.map((spectrum) => diagonalQuadratic(spectrum)),
    { minimizer, start, linearTerms: tilts },
    {
      S: roundedUp(componentGaps.reduce((sum, gap) => sum + gap, 0) / componentGaps.length),
      n: curvatures.length,
      mui: minOf(curvatures.flat()),
      Li: maxOf(curvatures.flat()),
      mu: roundedDown(minOf(means)),
      L: roundedUp(maxOf(means)),
      sigma2: roundedUp(meanSquare(tilts)),
    },
  );
  return {
    ...problem,
    componentProx(A, i, x, step, out) {
      minimizer.forEach((center, j) => {
        const displacement = A.sub(A.sub(x[j], A.of(center)), A.mul(step, A.of(tilts[i][j])));
        out[j] = A.add(A.of(center), A.div(displacement, A.add(A.of(1), A.mul(step, A.of(curvatures[i][j])))));
      });
    },
    componentMinimum: (A, i) =>
      tilts[i].reduce((sum, t, j) => A.sub(sum, A.div(A.of(t * t), A.of(2 * curvatures[i][j]))), A.of(0)),
  };
}
