/** The stages of a check in report order, for front ends that must not load the handbook. */

export { STAGES, type Stage } from '../simulation/theorem.js';
