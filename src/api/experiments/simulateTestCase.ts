/** The command `run`: one simulation of a theorem on one of its test cases, as a table of both sides of each claim. */

import { type Control, reporter } from '../../common/control.ts';
import { InstanceError } from '../../common/errors.ts';
import { formatValues } from '../../common/layout.ts';
import { joinNotes } from '../../engines/reproduce/experiment/judgment.ts';
import { allConstants } from '../../engines/reproduce/plan/bestParameters.ts';
import { leftSideTitle } from '../../engines/reproduce/plan/sharedMeasure.ts';
import { type ResultTable, tabulate } from '../../engines/reproduce/result/resultTable.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { isMeasured } from '../../model/definitions/measure.ts';
import type { Measurements } from '../../model/definitions/subject.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { definedParameters, determinedParameters } from '../../model/simulation/cases/bindParameters.ts';
import {
  evaluateGiven,
  type GivenValues,
  solveDefinitions,
  withoutFormulas,
} from '../../model/simulation/cases/givenValues.ts';
import {
  claimNumber,
  completeTestCase,
  exactTestCase,
  type UserTestCase,
} from '../../model/simulation/cases/userTestCase.ts';
import { rowIndices } from '../../model/simulation/compare/comparisonRecords.ts';
import { rowScope } from '../../model/simulation/run/rowScope.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement, claimText, inEngineSymbols, statedValues } from '../../model/simulation/text/describe.ts';
import { mean } from '../../numerics/means.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from '../handbook.ts';
import { apartFromSet } from '../optionFields.ts';
import {
  type SamplingOptions,
  SIMULATION_OPTIONS,
  type TestCaseOptions,
  toSimulationOptions,
} from '../testCaseOptions.ts';
import { type RecordColumn, recordsOf } from './records.ts';
import { byPosition, type Recording, recordTestCase } from './recordTestCase.ts';
import { type ChosenRun, experimentRun, tightRun, typicalRun } from './runDefaults.ts';
import { judgeExcess, seriesIn } from './seriesData.ts';
import { type ByRow, type RunSides, summarizeRows } from './summarizeRows.ts';

/** The options of {@link run}. */
export interface SimulationOptions extends Omit<TestCaseOptions, 'set'>, SamplingOptions, UserDefinitions {
  /** Values of parameters, such as `{ h: 0.5 }` or `{ eta: '1/L' }`. */
  readonly set?: GivenValues;
  /** Uses the longest test case that the theorem lists as tight or as an example. Default false. */
  readonly tight?: boolean;
}

export interface SimulationRow {
  readonly at: Readonly<Record<string, number>>;
  /** The values of the measures, averaged over the runs. */
  readonly measured: Readonly<Record<string, number>>;
  /** For each claim its sides, or null where the claim does not apply. */
  readonly claims: readonly (RunSides | null)[];
}

/** The result of {@link run}: the test case, and both sides of each claim at each iteration. */
export interface SimulationTable {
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
  readonly rows: readonly SimulationRow[];
}

/**
 * Runs the method on one test case and returns both sides of each claim at each iteration. Nothing is tested.
 *
 * @param options - Without an instance or a scenario, the test case comes from the theorem's experiment. If there is
 *   none, the problem is random and the parameters are typical. The same scenario and seed give the same problem for
 *   every theorem.
 * @throws {@link InstanceError} if the test case does not satisfy the theorem's conditions.
 * @example
 * simulateTestCase('gd/pl-linear', { steps: 5 }).rows.map(({ claims }) => claims[0]?.ratio);
 */
export function simulateTestCase(
  theorem: TheoremInput,
  options: SimulationOptions = {},
  control?: Control,
  { plot, claimIndex, records }: RunExports = {},
): SimulationTable & { readonly plots?: ResultTable[]; readonly records?: RecordColumn[] } {
  const recording = simulate(theorem, options, control);
  if (claimIndex !== undefined) claimNumber(recording.underTest, claimIndex);
  return {
    ...tableOf(recording),
    ...(plot && { plots: plotData(recording, claimIndex) }),
    ...(records && { records: recordsOf(recording) }),
  };
}

interface RunExports {
  /** Whether to return plot data, and for which claim (default: all that apply to the run). */
  readonly plot?: boolean;
  readonly claimIndex?: number;
  /** Whether to return every iteration of every run. */
  readonly records?: boolean;
}

function simulate(theorem: TheoremInput, options: SimulationOptions, control?: Control): Recording {
  const loaded = resolveTheorem(theorem, apartFromSet(options), [...SIMULATION_OPTIONS, 'tight']);
  reporter(control)('simulating');
  const { set = {} } = options;
  const early = independentOfProblem(loaded.theorem, set);
  const given = toSimulationOptions({ ...options, set: early });
  const chosen = chooseRun(theoremUnderTest(loaded.id, loaded.theorem, loaded.library), given, options);
  const isComplete = Object.keys(set).every((name) => name in early);
  const testCase = isComplete ? chosen.testCase : withGivenValues(chosen, set, given.ignoresHypotheses);
  return recordTestCase(chosen.underTest, testCase, { ...given, runs: given.runs ?? chosen.runs });
}

/** Leaves out the values that need the problem first: formulas, and definitions that must be solved numerically. */
function independentOfProblem({ parameters }: Theorem, set: GivenValues): TestCase['parameters'] {
  const numbers = withoutFormulas(set);
  const defined = definedParameters(parameters, numbers);
  if (defined.length === determinedParameters(parameters, numbers).length) return numbers;
  return Object.fromEntries(Object.entries(numbers).filter(([name]) => !defined.includes(name)));
}

function withGivenValues({ underTest, testCase }: ChosenRun, set: GivenValues, outside?: boolean): TestCase {
  const { theorem } = underTest;
  const { instance, parameters } = testCase;
  const constants = allConstants(underTest, instance, parameters.T);
  const values = evaluateGiven(theorem, inEngineSymbols(theorem, set), () => constants);
  // The swept variable of an experiment has already selected the instance.
  const remaining = Object.entries(values).filter(
    ([name]) => name in theorem.parameters || typeof set[name] === 'string',
  );
  const solved = solveDefinitions(theorem.parameters, Object.fromEntries(remaining), constants);
  return exactTestCase(underTest, { instance, params: { ...parameters, ...solved }, ignoresHypotheses: outside });
}

function chooseRun(
  underTest: TheoremUnderTest,
  given: UserTestCase,
  { tight, seed = 1 }: SimulationOptions,
): ChosenRun {
  const hasProblem = given.instance !== undefined || given.scenario !== undefined;
  if (tight && hasProblem)
    throw new InstanceError({ where: 'tight', problem: 'this cannot be combined with an instance or a scenario' });
  if (tight) return tightRun(underTest, given);
  if (given.instance !== undefined) return { underTest, testCase: completeTestCase(underTest, given, seed) };
  return (hasProblem ? undefined : experimentRun(underTest, given)) ?? typicalRun(underTest, given, seed);
}

function plotData(recording: Recording, claimIndex: number | undefined): ResultTable[] {
  const { underTest } = recording;
  const claims = claimIndex === undefined ? underTest.theorem.claims : [claimNumber(underTest, claimIndex)];
  const tables = claims.map((claim) => plotTable(recording, claim)).filter(({ rows }) => rows.length > 0);
  if (tables.length > 0) return tables;
  throw new InstanceError({
    where: '--plot',
    problem: 'the claim applies to no iteration of this run',
    advice: 'Try another instance, or more --steps.',
  });
}

function plotTable(recording: Recording, claim: Claim): ResultTable {
  const { underTest, testCase, runs, scenario, seed } = recording;
  const series = seriesIn(recording, claim);
  const { index, at, bound, measured, violated, params, outside } = series;
  const { title } = underTest.theorem;
  const text = claimStatement(claim);
  const measure = leftSideTitle(underTest.theorem, claim);
  const failure = at[violated.indexOf(true)];
  const isUnconfirmed = judgeExcess(series, { underTest, claim, testCase }, seed)?.status === 'inconclusive';
  const failureNote =
    failure !== undefined &&
    (isUnconfirmed
      ? `these runs are beyond the bound at ${index} = ${failure}, but no counterexample was confirmed`
      : `the claim fails at ${index} = ${failure}`);
  const curve = {
    name: `measured: ${measured.estimator}`,
    theorem: underTest.id,
    claim: text,
    problem: scenario,
    runs,
    noise: testCase.instance.noise?.scenario ?? 'none',
    note: joinNotes(failureNote, outside && `the hypotheses do not hold: ${outside}`),
    points: at.map((x, i) => ({
      x,
      value: measured.values[i],
      low: measured.lower?.[i],
      high: measured.upper?.[i],
      bound: bound[i],
    })),
  };
  const setting = [`Claim: ${text}`, `Problem: ${scenario}; ${formatValues(params)}`];
  return tabulate({ title, xLabel: index, yLabel: measure, setting, variable: index, measure, seed, curves: [curve] });
}

function tableOf(recording: Recording): SimulationTable {
  const { underTest, testCase, seed, runs, scenario, brokenHypothesis, runner } = recording;
  const { id, theorem } = underTest;
  // Keys such as "@quadratic" are internal.
  const named = Object.entries(runner.scope(testCase)).filter(([symbol]) => !symbol.startsWith('@'));
  const constants = Object.fromEntries(named.map(([symbol, value]) => [symbol, floatField.toNumber(value)]));
  const columns = theorem.claims.map((claim) => columnOf(recording, claim));
  return {
    schema: 'boundlab/run@2',
    id,
    title: theorem.title,
    scenario,
    instance: testCase.instance,
    params: testCase.parameters,
    outside: brokenHypothesis,
    seed,
    runs,
    constants: withoutQuantities(statedValues(theorem, constants)),
    claims: theorem.claims.map((claim, i) => ({
      text: claimText(claim),
      quantifier: claim.quantifier.kind,
      testMethod: columns[i].testMethod,
    })),
    rows: byPosition(recording, theorem.claims[0]).map((ofRuns, index) => ({
      at: rowIndices(ofRuns[0].measurements, floatField),
      measured: meansOf(
        ofRuns.map(({ measurements }) => measurements),
        (symbol) => isMeasured(theorem, symbol, index, testCase.parameters.T),
      ),
      claims: columns.map(({ sides }) => sides[index] ?? null),
    })),
  };
}

/** Leaves out the parts of claims that have no name. */
const withoutQuantities = (values: Readonly<Record<string, number>>): Record<string, number> =>
  Object.fromEntries(Object.entries(values).filter(([symbol]) => !symbol.startsWith('#')));

function meansOf(rows: readonly Measurements[], hasValue: (symbol: string) => boolean): Record<string, number> {
  const indices = rowIndices(rows[0], floatField);
  const scopes = rows.map((measurements) => rowScope({}, measurements, floatField));
  const measured = Object.keys(scopes[0]).filter((symbol) => !(symbol in indices) && hasValue(symbol));
  const values = (symbol: string): number[] => scopes.map((scope) => floatField.toNumber(scope[symbol]));
  return Object.fromEntries(measured.map((symbol) => [symbol, mean(values(symbol))]));
}

/** For a claim with a probability, the table compares the frequency of violations with that probability. */
function columnOf(recording: Recording, claim: Claim): { testMethod: string; sides: ByRow<RunSides> } {
  const { statistic, estimator, rows } = summarizeRows(recording, claim);
  const sides = rows.map((row) => row && (row.failures ?? { left: row.left, right: row.right, ratio: row.ratio }));
  const ofFrequency = `frequency of failures in ${recording.runs} runs, against delta`;
  return { testMethod: statistic === 'quantile' ? ofFrequency : estimator, sides };
}
