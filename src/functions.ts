/**
 * `boundlab/functions`: building blocks for scenarios: objective functions, generators of instances, and certified constants.
 *
 * An argument `A` is the arithmetic (a {@link Field}), so that the same code runs in float64 and in high precision. A link function is a
 * function of one variable with its derivative, for {@link ridges} and {@link separable}.
 *
 * @module
 */

export { countWork } from './common/work.js';
export { ERRORS, errorDirection } from './model/problems/errorDirection.js';
export type { Facts } from './model/problems/facts.js';
export * from './model/problems/functions/index.generated.js';
export type { Link } from './model/problems/functions/links.js';
export type { InvariantPlane } from './model/problems/functions/normalOperator.js';
export type { HalfLine } from './model/problems/functions/piecewiseQuadratic.js';
export type { Norm } from './model/problems/functions/unitBalls.js';
export {
  choice,
  count,
  type Data,
  filter,
  generatedAs,
  type InstanceGenerator,
  integer,
  list,
  matrixOrder,
  positive,
  proportion,
  real,
  record,
  table,
} from './model/problems/generators.js';
export type { Losses, Noise, Objective, Operator, Problem, Proximal } from './model/problems/problem.js';
export { UNIFORM_SAMPLING } from './model/problems/problemSetup.js';
export type { Family, Scale } from './model/problems/scenario.js';
export { SEGMENT_FIELDS, segmentSequence } from './model/problems/segments.js';
export { kernelWork, subview } from './numerics/arena.js';
export { accurateDot, accurateSum } from './numerics/compensated.js';
export { COEFFICIENT, type Entry, type EntrywiseLoop, entrywise, op, X } from './numerics/entrywise.js';
export {
  gram,
  largestCurvature,
  lengthOf,
  safelyAbove,
  safelyBelow,
  smallestCurvature,
  transposed,
} from './numerics/gram.js';
export { plainKernels } from './numerics/kernels.js';
export { type Stream, stream } from './numerics/random.js';
export type { Field, Scalar, Vector } from './numerics/spaces/space.js';
export { largestEigenvalue, smallestEigenvalue } from './numerics/spectrum.js';
