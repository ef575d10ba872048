/** The functions that define theorems and their parts. The root of the package exports all of them. */

export { experiment } from '../library/experiments/experiment.js';
export { type Assumption, assumption } from '../problems/assumption.js';
export { implication } from '../problems/facts.js';
export { compressor, network, noise, type Scenario, type ScenarioInstance, scenario } from '../problems/scenario.js';
export { on } from '../simulation/caseSpec.js';
export { type Measure, measure } from '../simulation/measure.js';
export { type Method, method } from '../simulation/method.js';
export { custom } from '../theorem/customAssumption.js';
export { theorem } from '../theorem/theorem.js';
