/** Definitions that longRuns.slow.ts and longRuns.release.ts share. */
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { runRaces } from '../../../support/races.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { DEVELOPMENT_SET } from '../power/development.ts';
import { buildFalseTheorem } from '../power/falseTheorem.ts';

export function longRunsOf(text: TestText, seed = 1, effort = effortOf({})) {
  const underTest = stated(text);
  const pool = drawPool(underTest, seed, { ...effort, settings: 4, testCases: 4 });
  const { claims, sizes } = runRaces(new TestRunner(underTest, seed, effort), pool);
  return { refuted: claims.flatMap(({ violation }) => violation ?? []), sizes };
}

export const broken = (id: string) => buildFalseTheorem(DEVELOPMENT_SET.find((entry) => entry.id === id)!);

export function refutingParameters(text: TestText) {
  return longRunsOf(text, 1, effortOf({ isNew: true })).refuted.at(0)?.record.entry.testCase.parameters;
}
