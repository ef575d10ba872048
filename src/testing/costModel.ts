/**
 * Estimates the cost of runs. Budgets are counted in these units and not in seconds, so that verdicts do not depend on
 * the machine.
 */

import { buildSetup, type TestCase, type TheoremUnderTest } from '../simulation/experiment.js';
import type { Theorem } from '../simulation/theorem.js';

/** The product of iterations and coordinates that costs as much as preparing a test case. */
const OPERATIONS_PER_SETUP = 4000;
/** The overhead of each further run of a test case. */
const COST_PER_RUN = 0.005;
/** The overhead of one iteration of an external optimizer. Batched runs pay it once. */
const COST_PER_EXTERNAL_STEP = 0.5;

/** Returns the cost of one run, in units of the cost of preparing it. */
export function runCost(underTest: TheoremUnderTest, testCase: TestCase): number {
  return (
    iterationCost(underTest, testCase) +
    (underTest.theorem.method?.outside ? COST_PER_EXTERNAL_STEP * (testCase.parameters.T ?? 1) : 0)
  );
}

function iterationCost(underTest: TheoremUnderTest, { instance, parameters }: TestCase): number {
  const { objective: problem, network } = buildSetup(underTest, instance);
  const size = (problem?.dim ?? 10) * (problem?.components?.length ?? 1);
  const factor = underTest.theorem.system
    ? systemFactor(underTest.theorem, parameters, problem?.dim) * (network?.nodes ?? 1)
    : 1;
  return ((parameters.T ?? 1) * (10 + size) * factor) / OPERATIONS_PER_SETUP;
}

/** Indexed equations are evaluated node by node, and each integer parameter may be the length of a loop. */
function systemFactor({ system, parameters: rules }: Theorem, values: TestCase['parameters'], dim = 1): number {
  const counts = Object.entries(rules).flatMap(([name, rule]) =>
    rule.kind === 'range' && rule.isInteger ? values[name] : [],
  );
  return system!.size * (system!.hasHessians ? dim * dim : 1) * Math.max(1, ...counts);
}

/** Returns the cost of many random runs of one test case. */
export function samplingCost(underTest: TheoremUnderTest, testCase: TestCase, runs: number): number {
  return runs * (COST_PER_RUN + iterationCost(underTest, testCase));
}
