/**
 * `boundlab/functions`: what the author of a scenario needs.
 *
 * - Generate an instance: `real`, `positive`, `integer`, `choice`, `list`, `table`, `record`, `filter`, `generatedAs`.
 * - Build an objective: `diagonalQuadratic`, `quadraticForm`, `linear`, `maxOfAffineObjective`, `logSumExpObjective`,
 *   or `generic` for your own code.
 * - Build one from a link function: `ridges` and `separable`, with `square`, `absolute`, `huberLink`, `logistic`,
 *   `cosine` or `piecewiseQuadratic`.
 * - Combine objectives: `sumObjective`, `meanObjective`, `shifted`, `rotated`.
 * - Add a term h, or a network: `l1Norm`, `boxSet`, `simplexSet`, `mixingMatrix`.
 * - Certify a constant: `largestCurvature`, `smallestCurvature`, `safelyAbove`, `safelyBelow`.
 *
 * A link function is a function of one variable with its derivative. The dimension is d, and a matrix is a list of its
 * rows. Units are in terms of F (function value) and X (distance). An argument `A` is the arithmetic (a {@link Field}),
 * so that the same code runs in float64 and in high precision.
 *
 * @module
 */

export type { Constants, ScenarioNoise, ScenarioProblem } from './model/problems/declaredFacts.js';
export { generic } from './model/problems/functions/buildingBlock.js';
export { diagonalQuadratic } from './model/problems/functions/diagonalQuadratic.js';
export { l1Norm } from './model/problems/functions/l1Norm.js';
export { linear } from './model/problems/functions/linear.js';
export { absolute, cosine, huberLink, type Link, logistic, square } from './model/problems/functions/links.js';
export { logSumExpObjective } from './model/problems/functions/logSumExp.js';
export { maxOfAffineObjective } from './model/problems/functions/maxOfAffine.js';
export { mixingMatrix } from './model/problems/functions/mixingMatrix.js';
export { type HalfLine, piecewiseQuadratic } from './model/problems/functions/piecewiseQuadratic.js';
export { quadraticForm } from './model/problems/functions/quadraticForm.js';
export { ridges, separable } from './model/problems/functions/ridges.js';
export { rotated } from './model/problems/functions/rotated.js';
export { boxSet, simplexSet } from './model/problems/functions/sets.js';
export { shifted } from './model/problems/functions/shifted.js';
export { meanObjective, sumObjective } from './model/problems/functions/sum.js';
export {
  choice,
  type Data,
  filter,
  generatedAs,
  type InstanceGenerator,
  integer,
  list,
  positive,
  real,
  record,
  table,
} from './model/problems/generators.js';
export type { Losses, Objective, Operator, Proximal } from './model/problems/problem.js';
export type { Family, Scale } from './model/problems/scenario.js';
export { largestCurvature, safelyAbove, safelyBelow, smallestCurvature } from './numerics/gram.js';
export type { Stream } from './numerics/random.js';
export type { Field, Scalar, Vector } from './numerics/spaces/space.js';
