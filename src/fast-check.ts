/**
 * `boundlab/fast-check`: theorems as properties, and problems with certified constants as arbitraries.
 *
 * @module
 */

import { raiseVitestTimeout } from './integrations/vitestTimeout.ts';

export type { ProblemSource } from './api/problems.ts';
export { type GeneratedProblem, type ProblemsOptions, problems } from './integrations/problems.ts';
export { type PropertyOptions, property } from './integrations/property.ts';

raiseVitestTimeout();
