/** `boundlab/fast-check`: problems with certified constants as inputs for property-based tests. */
export { arbitrary, type GeneratedProblem } from './api/problems.js';
