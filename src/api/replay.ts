/** The use case `replay`: recomputes one comparison in float64 and with 60 digits. */

import { type Control, reporter } from '../common/control.ts';
import { type ReplayInputs, replayInputs } from '../engines/testing/confirm/counterexample.ts';
import { type Replay, replay as recompute } from '../engines/testing/stages/replay.ts';
import type { Counterexample } from '../engines/testing/verdict/verdict.ts';
import { partsOf, resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';
import {
  type SamplingOptions,
  SIMULATION_OPTIONS,
  type TestCaseOptions,
  toSimulationOptions,
} from './testCaseOptions.ts';

export type { ReplayInputs };

/** The result of {@link replay}. */
export interface ReplayResult extends Replay {
  /** Whether the command would exit with 0 for this result. */
  readonly passed: boolean;
}

/** A test case for {@link replay}, with the claim and the iteration to evaluate. @experimental */
export interface ReplayOptions extends TestCaseOptions, SamplingOptions, UserDefinitions {
  /** The indices to compare at, such as `{ k: 3 }`. Default: where measured/bound is largest. */
  readonly at?: Readonly<Record<string, number>>;
  /** The index of the claim. Default 0. */
  readonly claimIndex?: number;
  /** The number of the run of a random method. Default 0. */
  readonly run?: number;
  /** The family-wise false-positive probability, for a claim that is tested by sampling. Default 1e-6. */
  readonly alpha?: number;
  /** For an asymptotic claim: the constant with which it is compared. */
  readonly maxConstant?: number;
}

/**
 * Recomputes a counterexample, or any complete test case, with the theorem as it is now.
 *
 * @param testCase - The `counterexample` of a verdict. Experimentally, also an instance with values for all parameters.
 * @throws {@link InstanceError} if the test case is incomplete or does not satisfy the theorem's conditions.
 * @example
 * const tooSmall = theorem({
 *   assumes: ['convex', 'smooth(L)', 'minimizer'],
 *   method: 'x+ = x - ∇f(x)/L',
 *   claim: 'gap <= L*D^2/9',
 * });
 * replay(tooSmall, check(tooSmall).counterexample!).verdict; // 'violated'
 */
export function replay<Id extends string>(
  theorem: TheoremInput<Id>,
  testCase: ReplayOptions | (Counterexample & UserDefinitions),
  control?: Control,
): ReplayResult {
  const options = isCounterexample(testCase)
    ? {
        ...replayOptions(testCase),
        file: testCase.file,
        scenarios: testCase.scenarios,
        assumptions: testCase.assumptions,
      }
    : testCase;
  const loaded = resolveTheorem(theorem, options, [
    ...SIMULATION_OPTIONS,
    'at',
    'claimIndex',
    'run',
    'alpha',
    'maxConstant',
  ]);
  const { at, claimIndex = 0, run, alpha: falseAlarm, maxConstant: constant } = options;
  reporter(control)('recomputing the test case');
  const part = partsOf(loaded).find(({ indices }) => indices.includes(claimIndex));
  const result = recompute(loaded.id, (part ?? loaded).theorem, loaded.library, {
    ...toSimulationOptions(options),
    at,
    claim: part?.indices.indexOf(claimIndex) ?? claimIndex,
    run,
    falseAlarm,
    constant,
  });
  const passed = result.verdict === (loaded.theorem.claims[claimIndex]?.expected ?? 'holds');
  return { ...result, claim: { ...result.claim, index: claimIndex }, passed };
}

const isCounterexample = (testCase: ReplayOptions | Counterexample): testCase is Counterexample =>
  (testCase as Partial<Counterexample> | undefined)?.measured !== undefined;

/** Returns the fields of a counterexample that must be saved to replay it. */
export const savedFields = (counterexample: Counterexample): ReplayInputs => replayInputs(counterexample);

/** Converts the saved fields of a counterexample to the options of {@link replay}. */
export function replayOptions(saved: ReplayInputs): ReplayOptions {
  const { claim, params, outside, constant, ...others } = replayInputs(saved);
  return { ...others, claimIndex: claim, set: params, ignoreAssumptions: outside, maxConstant: constant };
}
