/** The use case `run`: one simulation of a theorem, as a table of both sides of each claim. */

import { InstanceError } from '../common/errors.js';
import { rowScope } from '../simulation/compare.js';
import { type ComparisonRecord, rowIndices } from '../simulation/comparisonRecords.js';
import { claimText, statedValues } from '../simulation/describe.js';
import {
  type ComposedInstance,
  floatField,
  type TheoremUnderTest,
  theoremUnderTest,
} from '../simulation/experiment.js';
import { type ByRow, type RunSides, Simulation, sampledMean } from '../simulation/simulation.js';
import type { Claim, Measurements } from '../simulation/theorem.js';
import { claimNumber, completeTestCase, type UserTestCase } from '../simulation/userTestCase.js';
import { type Control, reporter } from './control.js';
import { type DataProblem, theoremOnData } from './data.js';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import { type RecordColumn, recordsOf } from './records.js';
import { type ChosenRun, demoRun, tightRun, typicalRun, typicalRunOn } from './runDefaults.js';
import { type Series, seriesIn } from './seriesData.js';
import {
  type SamplingOptions,
  SIMULATION_OPTIONS,
  type TestCaseOptions,
  toSimulationOptions,
} from './testCaseOptions.js';

/** The options of {@link run}. */
export interface RunOptions extends TestCaseOptions, SamplingOptions, UserDefinitions {
  /** Runs on a linear model of the user's data instead of a scenario. Stochastic gradients come from sampled rows. */
  readonly data?: DataProblem;
  /** Uses the longest test case that the theorem lists as tight or as an example. Default false. */
  readonly tight?: boolean;
}

export interface RunRow {
  readonly at: Readonly<Record<string, number>>;
  /** The values of the measures, averaged over the runs. */
  readonly measured: Readonly<Record<string, number>>;
  /** For each claim its sides, or null where the claim does not apply. */
  readonly claims: readonly (RunSides | null)[];
}

/** The result of {@link run}: the test case, and both sides of each claim at each iteration. */
export interface RunTable {
  readonly schema: 'boundlab/run@2';
  readonly id: string;
  readonly title: string;
  readonly scenario: string;
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
  /** The condition of the theorem that this test case does not meet, if there is one. */
  readonly outside?: string;
  readonly seed: number;
  readonly runs: number;
  readonly constants: Readonly<Record<string, number>>;
  /** How each claim's left side was obtained. */
  readonly claims: readonly { readonly text: string; readonly quantifier: string; readonly testMethod: string }[];
  readonly rows: readonly RunRow[];
}

/**
 * Runs the method on one test case and returns both sides of each claim at each iteration. Nothing is tested.
 *
 * @param options - Without an instance or a scenario, the test case comes from the theorem's demonstration. If there is none, the
 * problem is random and the parameters are typical. The same scenario and seed give the same problem for every theorem.
 * @throws {@link InstanceError} if the test case does not satisfy the theorem's conditions.
 * @example
 * run('gd/pl-linear', { steps: 5 }).rows.map(({ claims }) => claims[0]?.ratio);
 */
export function run(theorem: TheoremInput, options: RunOptions = {}, control?: Control): RunTable {
  return tableOf(simulate(theorem, options, control));
}

interface RunExports {
  /** Whether to return plot data, and for which claim (default: all that apply to the run). */
  readonly plot?: boolean;
  readonly claimIndex?: number;
  /** Whether to return every iteration of every run. */
  readonly records?: boolean;
}

/**
 * Like {@link run}, but also returns plot data or raw records of the same simulation.
 *
 * @throws {@link InstanceError} if a plot is requested and no claim applies to any iteration.
 */
export function runWithExports(
  theorem: TheoremInput,
  { plot, claimIndex, records, ...options }: RunOptions & RunExports,
  control?: Control,
): { table: RunTable; series?: Series[]; records?: RecordColumn[] } {
  const simulation = simulate(theorem, options, control);
  if (claimIndex !== undefined) claimNumber(simulation.underTest, claimIndex);
  return {
    table: tableOf(simulation),
    series: plot ? plotData(simulation, claimIndex) : undefined,
    records: records ? recordsOf(simulation) : undefined,
  };
}

function simulate(theorem: TheoremInput, options: RunOptions, control?: Control): Simulation {
  const resolved = resolveTheorem(theorem, options, [...SIMULATION_OPTIONS, 'tight', 'data']);
  if (options.data && (options.scenario ?? options.instance) !== undefined)
    throw new InstanceError({
      where: '--data',
      problem: 'this option cannot be combined with --scenario or --instance',
    });
  const { loaded, instance } = options.data
    ? theoremOnData(resolved, options.data, options, control)
    : { loaded: resolved, instance: options.instance };
  reporter(control)('simulating');
  const given = toSimulationOptions({ ...options, instance });
  const { underTest, testCase, runs } = chooseRun(
    theoremUnderTest(loaded.id, loaded.theorem, loaded.library),
    given,
    options,
  );
  return new Simulation(underTest, testCase, { ...given, runs: given.runs ?? runs });
}

function chooseRun(underTest: TheoremUnderTest, given: UserTestCase, { tight, data, seed = 1 }: RunOptions): ChosenRun {
  const hasProblem = given.instance !== undefined || given.scenario !== undefined;
  if (tight && hasProblem)
    throw new InstanceError({ where: 'tight', problem: 'this cannot be combined with an instance or a scenario' });
  if (tight) return tightRun(underTest, given);
  if (data) return typicalRunOn(underTest, given.instance as ComposedInstance, given, seed);
  if (given.instance !== undefined) return { underTest, testCase: completeTestCase(underTest, given, seed) };
  return (hasProblem ? undefined : demoRun(underTest, given)) ?? typicalRun(underTest, given, seed);
}

function plotData(simulation: Simulation, claimIndex: number | undefined): Series[] {
  const indices = claimIndex === undefined ? [...simulation.underTest.theorem.claims.keys()] : [claimIndex];
  const series = indices.map((index) => seriesIn(simulation, index)).filter(({ at }) => at.length > 0);
  if (series.length === 0)
    throw new InstanceError({
      where: '--plot',
      problem: 'the claim applies to no iteration of this run',
      advice: 'Try another instance, or more --steps.',
    });
  return series;
}

function tableOf(simulation: Simulation): RunTable {
  const { underTest, testCase, seed, runs, scenario, outside, constants } = simulation;
  const { id, theorem } = underTest;
  const observed = Array.from({ length: runs }, (_, number) => simulation.observed(number));
  const columns = theorem.claims.map((claim) => columnOf(simulation, claim));
  return {
    schema: 'boundlab/run@2',
    id,
    title: theorem.title,
    scenario,
    instance: testCase.instance,
    params: testCase.parameters,
    outside,
    seed,
    runs,
    constants: statedValues(theorem, constants),
    claims: theorem.claims.map((claim, i) => ({
      text: claimText(claim),
      quantifier: claim.quantifier.kind,
      testMethod: columns[i].testMethod,
    })),
    rows: observed[0].rows.map((measurements, index) => ({
      at: rowIndices(measurements, floatField),
      measured: meansOf(observed.map(({ rows }) => rows[index])),
      claims: columns.map(({ sides }) => sides[index] ?? null),
    })),
  };
}

function meansOf(rows: readonly Measurements[]): Record<string, number> {
  const measured = Object.keys(rowScope({}, rows[0], floatField)).filter(
    (symbol) => !(symbol in rowIndices(rows[0], floatField)),
  );
  const values = (symbol: string): number[] =>
    rows.map((measurements) => floatField.toNumber(rowScope({}, measurements, floatField)[symbol]));
  const mean = (all: readonly number[]): number => all.reduce((sum, value) => sum + value, 0) / all.length;
  return Object.fromEntries(measured.map((symbol) => [symbol, mean(values(symbol))]));
}

interface Column {
  readonly testMethod: string;
  readonly sides: ByRow<RunSides>;
}

/** Summarizes a claim in each row by the worst run, the exact or sampled mean, or the frequency of violations. */
function columnOf(simulation: Simulation, claim: Claim): Column {
  const { runs } = simulation;
  const { kind } = claim.quantifier;
  if (kind === 'with-probability' || kind === 'almost-surely') return frequencies(simulation, claim);
  if (kind === 'in-expectation') {
    const exact = simulation.expectation(claim);
    if (exact)
      return { testMethod: exact.testMethod, sides: exact.records.map((compared) => compared && sidesOf(compared)) };
    const sides = simulation.ranked(claim).map((compared) => compared && sampledMean(claim, compared).sides);
    return { testMethod: `mean of ${runs} runs`, sides };
  }
  const { testMethod, records } = simulation.worst(claim);
  return { testMethod, sides: records.map((compared) => compared && sidesOf(compared)) };
}

/** Compares the frequency of violations in each row with the probability that the claim allows. */
function frequencies(simulation: Simulation, claim: Claim): Column {
  const { runs } = simulation;
  const delta = simulation.failureProbability(claim);
  const sides = simulation.ranked(claim).map((compared, index) => {
    if (!compared) return undefined;
    const fails = compared.filter(({ comparison }) => comparison.outcome === 'violated');
    const left = fails.length / runs;
    const right = delta(index);
    return { left, right, ratio: left / right };
  });
  return { testMethod: `frequency of failures in ${runs} runs, against delta`, sides };
}

function sidesOf({ comparison }: ComparisonRecord): RunSides {
  const { left, right, ratio } = comparison;
  return { left, right, ratio };
}
