/** Validates the constants of the problems of an experiment, which the survey trusts. */
import type { Demo } from '../../src/reproduce/definition.js';
import { exactTestCase } from '../../src/simulation/userTestCase.js';

export function auditProblems({ underTest, values, casesAt }: Demo): void {
  const testCases = values.flatMap((value) => casesAt(value));
  const byInstance = new Map(testCases.map((testCase) => [JSON.stringify(testCase.instance), testCase]));
  for (const { instance, parameters } of byInstance.values())
    exactTestCase(underTest, { instance, params: parameters, outside: true });
}
