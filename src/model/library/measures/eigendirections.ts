/** Measures of the error along each eigenvector of a diagonal quadratic. */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { RunView } from '../../definitions/methodContext.ts';
import { measure } from '../../simulation/define/defineMeasure.ts';

/** The coordinates of x_0 - x*, and of its image under the Hessian. */
function startError({ space, start, minimizer, oracle }: RunView): { error: Scalar[]; image: Scalar[] } {
  const error = space.zeros();
  const image = space.zeros();
  space.copy(error, start);
  space.subtractScaled(error, space.scalar.of(1), minimizer());
  oracle.hessian(error, image);
  return { error: space.coordinates.read(error), image: space.coordinates.read(image) };
}

/**
 * The signed error of each coordinate, `x[i] - x*[i]`.
 * In a claim: `coordError`, in units of `X`.
 */
export const coordinateErrors = measure({
  title: 'errors of the coordinates',
  symbol: 'coordError',
  dimension: 'X',
  latex: 'x_{k,i} - x^\\star_i',
  signed: true,
  start({ space, minimizer }) {
    const target = minimizer();
    const error = space.zeros();
    return (x) => {
      space.copy(error, x);
      space.subtractScaled(error, space.scalar.of(1), target);
      return space.coordinates.read(error);
    };
  },
});

/**
 * The signed initial error of each coordinate, `x0[i] - x*[i]`.
 * In a claim: `ei0`, in units of `X`.
 */
export const startErrors = measure({
  title: 'errors of the coordinates at the start',
  symbol: 'ei0',
  dimension: 'X',
  latex: 'x_{0,i} - x^\\star_i',
  signed: true,
  start(run) {
    const { error } = startError(run);
    return () => error;
  },
});

/**
 * The eigenvalue of a diagonal quadratic for each coordinate, or 0 if that coordinate has no initial error.
 * In a claim: `lambda`, in units of `F/X^2`.
 */
export const curvatures = measure({
  title: 'curvatures along the coordinates',
  symbol: 'lambda',
  dimension: 'F/X^2',
  latex: '\\lambda_i',
  start(run) {
    const { scalar } = run.space;
    const { error, image } = startError(run);
    const zero = scalar.of(0);
    const lambda = error.map((e, i) => (scalar.compare(e, zero) === 0 ? zero : scalar.div(image[i], e)));
    return () => lambda;
  },
});
