/**
 * `boundlab/fast-check`: theorems as properties, and problems with certified constants as arbitraries.
 *
 * @module
 */
export type { ProblemSource } from './api/problems.js';
export {
  type GeneratedProblem,
  type ProblemsOptions,
  type PropertyOptions,
  problems,
  property,
} from './integrations/fastCheck.js';
