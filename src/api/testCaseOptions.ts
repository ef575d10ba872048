/** The options with which `run` and `replay` select a test case. */

import type { UserTestCase } from '../model/simulation/cases/userTestCase.ts';
import type { Level } from '../model/simulation/effort.ts';

export interface TestCaseOptions {
  /** `{ objective: { scenario, instance }, ... }`, or with `scenario` the instance of that scenario alone. */
  readonly instance?: unknown;
  /** The name of a scenario that satisfies the theorem's assumptions. */
  readonly scenario?: string;
  /** Values of parameters, such as `{ h: 0.5 }`. */
  readonly set?: Readonly<Record<string, number>>;
  /** The number of iterations T. */
  readonly steps?: number;
  /** Runs even if the theorem's conditions are not met. Default false. */
  readonly ignoreAssumptions?: boolean;
}

export interface SamplingOptions {
  /** The random seed. Default 1. */
  readonly seed?: number;
  /** The number of runs of a random method. Default 100. */
  readonly runs?: number;
  readonly level?: Level;
}

export const SIMULATION_OPTIONS = [
  'instance',
  'scenario',
  'set',
  'steps',
  'ignoreAssumptions',
  'seed',
  'runs',
  'level',
];

/** Translates the options to the field names that the simulator and saved test cases use. */
export function toSimulationOptions(options: TestCaseOptions & SamplingOptions): UserTestCase & SamplingOptions {
  const { instance, scenario, set, steps, ignoreAssumptions, seed, runs, level } = options;
  return { instance, scenario, params: set, horizon: steps, ignoresHypotheses: ignoreAssumptions, seed, runs, level };
}
