/** Evaluates both sides of a theorem's claims on fixed test cases, for the recording. */

import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { library } from '../../../src/api/handbook.ts';
import { drawPool } from '../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { toJson } from './store.ts';

/** The recording stores its test cases, so that it still applies after a change to the generators. */
interface RecordedInput {
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
}

/** Both sides of one claim in a few rows of a run. */
interface ClaimValues {
  readonly rows: readonly number[];
  readonly left: readonly number[];
  readonly right: readonly number[];
}

export interface RecordedCase extends RecordedInput {
  readonly claims: readonly ClaimValues[];
}

const CASES_PER_THEOREM = 3;

/** Runs of a random method on each test case. A few are enough, because the seed is fixed. */
const RUNS = 3;

/** The number of generated test cases from which those of the recording are chosen. */
const CANDIDATES = 24;

/** Test cases with more characters of JSON are chosen last, to keep the recording small. */
const LARGE_CASE = 1200;

/** Evaluates a theorem on its recorded test cases, or on newly chosen ones if it has none. */
export function recordValues(id: string, recorded: readonly RecordedInput[] | undefined): RecordedCase[] {
  return recorded ? recorded.map((testCase) => evaluate(id, testCase)) : chooseCases(id);
}

function evaluate(id: string, { instance, params }: RecordedInput): RecordedCase {
  // The test cases that a theorem names itself may lie outside the ranges that tests draw from.
  const table = simulateTestCase(id, { instance, set: params, runs: RUNS, seed: 1, ignoreAssumptions: true });
  const claims = table.claims.map((_, claim): ClaimValues => {
    const applicable = table.rows.flatMap(({ claims }, row) => (claims[claim] ? [row] : []));
    const { length } = applicable;
    // Errors in indices show in the first rows, and errors in the dynamics grow toward the last.
    const rows = applicable.filter((_, i) => i < 3 || i === Math.floor(length / 2) || i === length - 1);
    const sides = rows.map((row) => table.rows[row].claims[claim]!);
    return { rows, left: sides.map(({ left }) => left), right: sides.map(({ right }) => right) };
  });
  return toJson({ instance, params, claims });
}

/** Picks test cases one at a time, preferring those that cover a claim or a scenario that is not covered yet. */
function chooseCases(id: string): RecordedCase[] {
  const pool = drawPool(theoremUnderTest(id, library.theorems[id], library), 1, effortOf({}));
  const stride = Math.ceil(pool.length / CANDIDATES);
  const candidates = pool
    .filter(({ origin }, i) => origin === 'tight' || i % stride === 0)
    .map(({ testCase, scenario: place }) => ({
      scenario: place,
      values: evaluate(id, toJson({ instance: testCase.instance, params: testCase.parameters })),
    }));
  const chosen: typeof candidates = [];
  const score = ({ scenario, values }: (typeof candidates)[number]): number => {
    const isCovered = (claim: number): boolean => chosen.some((other) => richness(other.values.claims[claim]) > 0);
    const claimScores = values.claims.map((claim, i) => richness(claim) * (isCovered(i) ? 1 : 10));
    const isNewScenario = chosen.every((other) => other.scenario !== scenario);
    const isSmall = JSON.stringify(values.instance).length <= LARGE_CASE;
    return claimScores.reduce((sum, score) => sum + score, 0) * (isNewScenario ? 2 : 1) * (isSmall ? 4 : 1);
  };
  while (chosen.length < CASES_PER_THEOREM && candidates.length > 0) {
    const scores = candidates.map(score);
    chosen.push(...candidates.splice(scores.indexOf(Math.max(...scores)), 1));
  }
  return chosen.map(({ values }) => values);
}

/** Counts the distinct values of a claim other than 0 and 1, which many misreadings would leave unchanged. */
function richness({ left, right }: ClaimValues): number {
  const informative = [...left, ...right].filter((value) => Number.isFinite(value) && value !== 0 && value !== 1);
  return new Set(informative).size + Math.sign(left.length);
}
