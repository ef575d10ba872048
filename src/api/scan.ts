/** The use case `scan`: the largest measured/bound over a grid of two symbols. */

import { InstanceError } from '../common/errors.js';
import { type Check, checkDefinition, number, text } from '../common/validateFields.js';
import { claimText } from '../simulation/describe.js';
import { type TestCase, type TheoremUnderTest, theoremUnderTest } from '../simulation/experiment.js';
import { Simulation, type SimulationOptions } from '../simulation/simulation.js';
import { claimNumber, completeTestCase } from '../simulation/userTestCase.js';
import { type Control, reporter } from './control.js';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import { validateOptions } from './optionFields.js';
import {
  type SamplingOptions,
  SIMULATION_OPTIONS,
  type TestCaseOptions,
  toSimulationOptions,
} from './testCaseOptions.js';

/** A range of values of one symbol. */
export interface ScanAxis {
  readonly symbol: string;
  readonly from: number;
  readonly to: number;
  readonly points: number;
  /** Default 'linear'. */
  readonly scale?: 'linear' | 'log';
}

/** The options of {@link scan}. */
export interface ScanOptions extends TestCaseOptions, SamplingOptions, UserDefinitions {
  readonly x: ScanAxis;
  readonly y: ScanAxis;
  /** The index of the claim. Default 0. */
  readonly claimIndex?: number;
  /**
   * Returns the test cases for one grid point, of which the worst counts. By default the two symbols are parameters,
   * which are set on the given instance or on a tight example.
   */
  readonly at?: (values: Readonly<Record<string, number>>) => TestCaseOptions | readonly TestCaseOptions[];
}

/** The largest measured/bound over a grid of two symbols, inside and outside the region of the theorem. */
export interface Scan {
  readonly schema: 'boundlab/scan@1';
  readonly id: string;
  readonly title: string;
  readonly claim: number;
  readonly text: string;
  readonly x: ScanLine;
  readonly y: ScanLine;
  /** ratio[j][i] at x.values[i] and y.values[j]; Infinity where a run overflows, NaN where the claim never applies. */
  readonly ratio: readonly (readonly number[])[];
  /** Whether the point satisfies the theorem's conditions. */
  readonly inside: readonly (readonly boolean[])[];
}

export interface ScanLine {
  readonly symbol: string;
  readonly scale: 'linear' | 'log';
  readonly values: readonly number[];
}

/**
 * Simulates a theorem at each point of a grid, including points that do not meet its conditions.
 *
 * @returns The largest measured/bound for k >= 1 at each point.
 * @throws {@link InstanceError} if an axis has an empty range, or fewer than 2 or more than 1000 points.
 * @example
 * scan('gd/convex-last-iterate-exact', {
 *   x: { symbol: 'h', from: 0.1, to: 2, points: 20 },
 *   y: { symbol: 'T', from: 1, to: 10, points: 10 },
 * });
 */
export function scan(input: TheoremInput, options: ScanOptions, control?: Control): Scan {
  const { id, theorem, library } = resolveTheorem(input, options, [
    ...SIMULATION_OPTIONS,
    'x',
    'y',
    'claimIndex',
    'at',
  ]);
  const underTest = theoremUnderTest(id, theorem, library);
  const { x, y, claimIndex: number = 0, seed = 1 } = options;
  const claim = claimNumber(underTest, number);
  const report = reporter(control);
  const [xs, ys] = [lineOf(x), lineOf(y)];
  const points = ys.values.map((second) =>
    xs.values.map((first) => {
      report(`simulating at ${x.symbol} = ${first}, ${y.symbol} = ${second}`);
      const values = { [x.symbol]: first, [y.symbol]: second };
      const testCases = options.at ? [options.at(values)].flat() : [withParameters(options, values)];
      const casesAtPoint = testCases.map((testCase) => {
        validateOptions(testCase, SIMULATION_OPTIONS);
        return completeTestCase(underTest, { ...toSimulationOptions(testCase), outside: true }, seed);
      });
      return worstOf(underTest, casesAtPoint, number, options);
    }),
  );
  return {
    schema: 'boundlab/scan@1',
    id,
    title: theorem.title,
    claim: number,
    text: claimText(claim),
    x: xs,
    y: ys,
    ratio: points.map((row) => row.map(({ ratio }) => ratio)),
    inside: points.map((row) => row.map(({ inside }) => inside)),
  };
}

function withParameters(
  { instance, scenario, set, steps }: TestCaseOptions,
  values: Record<string, number>,
): TestCaseOptions {
  return { instance, scenario, set: { ...set, ...values }, steps };
}

function worstOf(
  underTest: TheoremUnderTest,
  testCases: readonly TestCase[],
  number: number,
  options: SimulationOptions,
): { ratio: number; inside: boolean } {
  let ratio = Number.NaN;
  let inside = true;
  for (const testCase of testCases) {
    const simulation = new Simulation(underTest, testCase, options);
    inside &&= simulation.outside === undefined;
    for (const record of simulation.worst(underTest.theorem.claims[number]).records)
      if (record && record.at.k !== 0 && !(record.comparison.ratio <= ratio)) ratio = record.comparison.ratio;
  }
  return { ratio, inside };
}

/** The limit for one axis. A larger grid would take hours. */
const MAX_POINTS = 1000;

const AXIS_FIELDS: Readonly<Record<keyof ScanAxis, Check>> = {
  symbol: text,
  from: number,
  to: number,
  points: number,
  scale: (value) => (value === 'linear' || value === 'log' ? undefined : "'linear' or 'log'"),
};

function lineOf(axis: ScanAxis): ScanLine {
  checkDefinition(axis, AXIS_FIELDS, ['symbol', 'from', 'to', 'points'], 'axis of a scan');
  const { symbol, from, to, points, scale = 'linear' } = axis;
  const reject = (problem: string): never => {
    throw new InstanceError({ where: `scan, ${symbol}`, problem });
  };
  if (!Number.isInteger(points) || points < 2 || points > MAX_POINTS)
    reject(`the number of points must be an integer from 2 to ${MAX_POINTS}, not ${points}`);
  if (!(from < to)) reject(`the range from ${from} to ${to} is empty`);
  if (scale === 'log' && !(from > 0)) reject(`a log scale requires positive values, but the range starts at ${from}`);
  const values = Array.from({ length: points }, (_, i) => {
    const fraction = i / (points - 1);
    return scale === 'log' ? from * (to / from) ** fraction : from + (to - from) * fraction;
  });
  return { symbol, scale, values };
}
