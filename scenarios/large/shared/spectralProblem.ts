/** The separable problem whose Hessian eigenvalues are spread over many orders of magnitude. */

import { type Constants, type Data, record, type ScenarioProblem } from 'boundlab/functions';
import { type Shape, spectralObjective } from './shapes.ts';
import { dimension, magnitude, scalesOf, spread } from './sizes.ts';

/** Every coordinate starts at the distance `start` from the minimizer. */
export const instance = record({ d: dimension, spread, start: magnitude });
type Instance = Data<typeof instance>;

export const SCALES = 's_i^2 log-spaced in [1/spread, 1]';

/** The Euclidean norm of the scales, which bounds the gradient if |phi'| <= 1. */
export const normOfScales = ({ d, spread }: Pick<Instance, 'd' | 'spread'>): number =>
  Math.sqrt(scalesOf(d, spread).reduce((sum, s) => sum + s * s, 0)) * (1 + 2 * d * Number.EPSILON);

export function spectralProblem(shape: Shape, { d, spread, start }: Instance, constants: Constants): ScenarioProblem {
  return {
    dim: d,
    start: new Array<number>(d).fill(1 + start),
    minimizer: new Array<number>(d).fill(1),
    minimum: 0,
    objective: spectralObjective(shape, scalesOf(d, spread)),
    constants,
  };
}

/** Moves the initial point so that every coordinate has the same function value phi(start). */
export function withEqualValues(problem: ScenarioProblem, { d, spread, start }: Instance): ScenarioProblem {
  return { ...problem, start: scalesOf(d, spread).map((s) => 1 + start / s) };
}

export const DENTED_FORMULA = `sum_i sqrt(1 + u_i^2) - 1 + u_i^2/(1 + u_i^2), u_i = s_i*(x_i - 1), ${SCALES}`;
