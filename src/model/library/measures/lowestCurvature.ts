/** The smallest eigenvalue of the Hessian, as a quantity that claims can use. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The smallest eigenvalue of the Hessian at the iterate.
 * In a claim: `lowest`, in units of `F/X^2`.
 */
export const lowestCurvature = measure({
  title: 'smallest curvature',
  symbol: 'lowest',
  dimension: 'F/X^2',
  latex: '\\lambda_{\\min}(\\nabla^2 f(x_k))',
  signed: true,
  start:
    ({ oracle }) =>
    (x) =>
      oracle.leastCurvature(x),
});
