/** The functions that define theorems and their parts. The root of the package exports all of them. */

export { on } from '../definitions/caseSpec.js';
export type { Measure } from '../definitions/measure.js';
export type { Method } from '../definitions/method.js';
export { experiment } from '../library/experiments/experiment.js';
export { type Assumption, assumption } from '../problems/assumption.js';
export { implication } from '../problems/facts.js';
export { compressor, network, noise, type Scenario, type ScenarioInstance, scenario } from '../problems/scenario.js';
export { custom } from '../reader/customAssumption.js';
export { theorem } from '../reader/theorem.js';
export { measure } from '../simulation/defineMeasure.js';
export { method } from '../simulation/defineMethod.js';
