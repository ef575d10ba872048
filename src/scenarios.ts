/** `boundlab/scenarios`: the built-in scenarios, and the generators and checks for writing new ones. */
export { type DATASETS, loadDataset } from '../scenarios/data/tables.js';
export * from '../scenarios/index.generated.js';
export { auditPairs, rounding } from './library/assumptions/pairs.js';
export { worstCaseInstanceFor } from './library/experiments/worstCaseInstance.js';
export {
  choice,
  filter,
  type InstanceGenerator,
  integer,
  list,
  positive,
  real,
  record,
  table,
} from './problems/generators.js';
export { auditScenario, type ScenarioAudit } from './simulation/validateScenario.js';
