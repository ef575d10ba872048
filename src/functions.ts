/**
 * `boundlab/functions`: what the author of a scenario needs.
 *
 * - Generate an instance: `real`, `positive`, `proportion`, `integer`, `count`, `choice`, `list`, `table`, `record`,
 *   `filter`, `generatedAs`.
 * - Build an objective: `diagonalQuadratic`, `quadraticForm`, `linear`, `maxOfAffineObjective`, `logSumExpObjective`,
 *   or `generic` for your own code.
 * - Build one from a link function: `ridges` and `separable`, with `square`, `absolute`, `huberLink`, `logistic`,
 *   `cosine` or `piecewiseQuadratic`.
 * - Combine objectives: `sumObjective`, `meanObjective`, `shifted`, `rotated`.
 * - Add a term h, or a network: `l1Norm`, `boxSet`, `simplexSet`, `mixingMatrix`.
 * - Certify a constant: `largestCurvature`, `smallestCurvature`, `lengthOf`, `safelyAbove`, `safelyBelow`, `roundedUp`,
 *   `roundedDown`.
 *
 * A link function is a function of one variable with its derivative. The dimension is d, and a matrix is a list of its
 * rows. Units are in terms of F (function value) and X (distance). An argument `A` is the arithmetic (a {@link Field}),
 * so that the same code runs in float64 and in high precision.
 *
 * @module
 */

export type { Constants, ScenarioNoise, ScenarioProblem } from './model/problems/declaredFacts.ts';
export { generic } from './model/problems/functions/buildingBlock.ts';
export { diagonalQuadratic } from './model/problems/functions/diagonalQuadratic.ts';
export { l1Norm } from './model/problems/functions/l1Norm.ts';
export { linear } from './model/problems/functions/linear.ts';
export { absolute, cosine, huberLink, type Link, logistic, square } from './model/problems/functions/links.ts';
export { logSumExpObjective } from './model/problems/functions/logSumExp.ts';
export { maxOfAffineObjective } from './model/problems/functions/maxOfAffine.ts';
export { mixingMatrix } from './model/problems/functions/mixingMatrix.ts';
export { roundedDown, roundedUp } from './model/problems/functions/noiseFacts.ts';
export { type HalfLine, piecewiseQuadratic } from './model/problems/functions/piecewiseQuadratic.ts';
export { quadraticForm } from './model/problems/functions/quadraticForm.ts';
export { ridges, separable } from './model/problems/functions/ridges.ts';
export { rotated } from './model/problems/functions/rotated.ts';
export { boxSet, simplexSet } from './model/problems/functions/sets.ts';
export { shifted } from './model/problems/functions/shifted.ts';
export { meanObjective, sumObjective } from './model/problems/functions/sum.ts';
export {
  choice,
  count,
  type Data,
  filter,
  generatedAs,
  type InstanceGenerator,
  integer,
  list,
  positive,
  proportion,
  real,
  record,
  table,
} from './model/problems/generators.ts';
export type { Losses, Objective, Operator, Proximal } from './model/problems/problem.ts';
export type { Family, Scale } from './model/problems/scenario.ts';
export { largestCurvature, lengthOf, safelyAbove, safelyBelow, smallestCurvature } from './numerics/gram.ts';
export type { Stream } from './numerics/random.ts';
export type { Field, Scalar, Vector } from './numerics/spaces/space.ts';
