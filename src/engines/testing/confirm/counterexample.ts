/** Converts a confirmed violation into the counterexample of a verdict. */

import { shellWord } from '../../../common/shell.ts';
import { leadOf } from '../../../model/definitions/claim.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { REPEATS_START } from '../../../model/simulation/compare/uncompared.ts';
import type { Level } from '../../../model/simulation/effort.ts';
import { hasSolverDiverged } from '../../../model/simulation/run/rowStates.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { recompute } from '../reference/recompute.ts';
import type { Violation } from '../verdict/claimResult.ts';
import { describeCase } from '../verdict/describeTestCase.ts';
import type { Counterexample, Verdict } from '../verdict/verdict.ts';

/** The options of a check that a replay must repeat. */
export interface ReplaySettings {
  readonly seed: number;
  readonly level: string;
  /** The cap on sampled runs, if the user gave one. */
  readonly runs?: number;
  /** The name of the theorem on the command line: its id, or the path of its file. */
  readonly displayName: string;
}

/** Recomputes a violation with the reference evaluator, and returns it with a command that reproduces it. */
export function buildCounterexample(
  underTest: TheoremUnderTest,
  violation: Violation & { claim: number },
  { seed, level, runs, displayName }: ReplaySettings,
): Counterexample {
  const { external } = underTest.theorem.method ?? {};
  external?.expectClearNumbering?.();
  const { claim, record, measured, bound, digits, arithmetic } = violation;
  const { entry, run, at } = record;
  const { instance, parameters: params } = entry.testCase;
  const outside = ruledOut(underTest, entry.testCase) !== undefined;
  const counterexample = {
    claim,
    scenario: entry.scenario,
    instance,
    params,
    run,
    at,
    measured: hasSolverDiverged(underTest, record.comparison.left) ? 'NaN' : measured,
    bound,
    digits,
    ...(arithmetic && { arithmetic }),
    ...recompute(underTest, underTest.theorem.claims[claim], violation),
    relation: underTest.theorem.claims[claim].is,
    description: {
      ...describeCase(underTest, entry.testCase, violation.mode === 'every-run' ? { seed, index: run } : undefined),
      ...leadOf(underTest.theorem.claims[claim]),
    },
    seed,
    level,
    ...(runs === undefined ? {} : { runs }),
    ...(outside ? { outside } : {}),
    ...(external?.repeatsStart?.() && { hint: REPEATS_START }),
  };
  return withReplayCommand(counterexample, displayName);
}

/** The fields of a counterexample that determine its replay. */
export type ReplayInputs = Pick<
  Counterexample,
  'claim' | 'instance' | 'params' | 'at' | 'run' | 'seed' | 'level' | 'runs' | 'outside' | 'constant'
>;

export function replayInputs(counterexample: ReplayInputs): ReplayInputs & { readonly level: Level } {
  const { claim, instance, params, at, run, seed, level, runs, outside, constant } = counterexample;
  return { claim, instance, params, at, run, seed, level: level as Level, runs, outside, constant };
}

/** Returns the command that repeats a counterexample which is in no file. */
export const replayLine = (displayName: string, counterexample: ReplayInputs): string =>
  `boundlab replay ${displayName} --counterexample ${quoted(replayInputs(counterexample))}`;

/** Sets the command of a counterexample. Call it again after changing one of the {@link ReplayInputs}. */
export const withReplayCommand = <T extends ReplayInputs>(counterexample: T, displayName: string) => ({
  ...counterexample,
  replay: replayLine(displayName, counterexample),
});

/** Returns the fields of a verdict that hold some counterexamples. */
export const counterexampleFields = ([first, ...others]: readonly Counterexample[]): Pick<
  Verdict,
  'counterexample' | 'otherCounterexamples'
> => ({
  ...(first && { counterexample: first }),
  ...(others.length > 0 && { otherCounterexamples: others }),
});

export const counterexamplesOf = ({ counterexample, otherCounterexamples = [] }: Verdict): Counterexample[] =>
  counterexample ? [counterexample, ...otherCounterexamples] : [];

/** Returns the experimental command that simulates a test case which is no counterexample, such as a tight one. */
export function runLine(
  displayName: string,
  {
    instance,
    params,
    run = 0,
    seed = 1,
    outside,
  }: Pick<Counterexample, 'instance' | 'params'> & Partial<Counterexample>,
): string {
  const values = Object.entries(params).map(([name, value]) => `${name}=${value}`);
  return [
    `boundlab run ${displayName} --instance ${quoted(instance)}`,
    ...(values.length > 0 ? ['--set', ...values] : []),
    ...(run > 0 ? [`--runs ${run + 1}`] : []),
    ...(seed === 1 ? [] : [`--seed ${seed}`]),
    ...(outside ? ['--ignore-assumptions'] : []),
  ].join(' ');
}

const quoted = (value: unknown): string => shellWord(JSON.stringify(value));
