/** The public API. */

export { type ExplanationOptions, explainVerdict, type Standing, verdictStatus } from './api/format/explain.js';
export { check, library, replay, run, scan, series, type UserDefinitions, worstCase } from './api/handbook.js';
export * from './api/publicExports.js';
export type { RunOptions, RunTable } from './api/run.js';
export type { Scan, ScanAxis, ScanOptions } from './api/scan.js';
export type { Series, SeriesOptions } from './api/series.js';
export { BoundlabError, DefinitionError, InstanceError, ScenarioError } from './common/errors.js';
export { mistuningCost, type ScheduleCost, type SchedulePart, scheduleCost } from './diagnostics/schedules/cost.js';
export {
  type LoggedSchedule,
  type LogOptions,
  learningRatesFromLog,
  parseScheduleLog,
} from './diagnostics/schedules/log.js';
export { learningRates, type ShapeOptions } from './diagnostics/schedules/shapes.js';
export { freeSymbols } from './language/check/formula.js';
export { unitsOf } from './language/check/units.js';
export { toLatex } from './language/print/latex.js';
export { auditPairs, rounding } from './library/assumptions/pairs.js';
export type { Field, Scalar, Space, Vector } from './numerics/spaces/space.js';
export type { WorstCaseQuery } from './pep/query/query.js';
export type { WorstCase } from './pep/worstCase.js';
export { type Assumption, assumption } from './problems/assumption.js';
export { implication } from './problems/facts.js';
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
export type { Compressor, Network, Noise, Objective, Problem } from './problems/problem.js';
export { compressor, network, noise, type Scenario, type ScenarioInstance, scenario } from './problems/scenario.js';
export type { Level } from './simulation/effort.js';
export { type Measure, measure } from './simulation/measure.js';
export { type Method, method } from './simulation/method.js';
export type { Library } from './simulation/registry.js';
export type { Claim, Observation, ObserveContext, Quantifier, TestCase, Theorem } from './simulation/theorem.js';
export { auditScenario, type ScenarioAudit } from './simulation/validateScenario.js';
export type { CheckOptions } from './testing/check.js';
export type { Replay, ReplayOptions } from './testing/replay.js';
export type { Counterexample, Verdict } from './testing/verdict.js';
