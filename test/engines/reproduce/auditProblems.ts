/** Validates the constants of the problems of an experiment, which the survey trusts. */
import type { Experiment } from '../../../src/engines/reproduce/experiment/experiment.ts';
import { exactTestCase } from '../../../src/model/simulation/cases/userTestCase.ts';
import type { TestCase } from '../../../src/model/simulation/setup/testCase.ts';

/** Returns one validated test case for each problem. */
export function auditProblems({ underTest, spec, values, casesAt }: Experiment): TestCase[] {
  const testCases = values.flatMap((value) => casesAt(value));
  const byInstance = new Map(testCases.map((testCase) => [JSON.stringify(testCase.instance), testCase]));
  return [...byInstance.values()].map(({ instance, parameters }) =>
    exactTestCase(underTest, {
      instance,
      params: spec.stepsTo ? { ...parameters, T: 1 } : parameters,
      ignoresHypotheses: true,
    }),
  );
}
