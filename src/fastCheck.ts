/** `boundlab/fast-check`: problems with certified constants as inputs for property-based tests. */
export { arbitrary, type GeneratedProblem } from './api/arbitrary.js';
export type { ProblemSource } from './api/problems.js';
