/**
 * Decides whether an exactly computed probability refutes a claim.
 *
 * A rounding error at the threshold of an event moves the probability by the weight of a whole path, however many digits
 * there are. So a path counts only if it fails in float64, and by the same amount in several precise arithmetics.
 */

import { UnsupportedError } from '../../common/errors.js';
import type { Claim } from '../../model/definitions/claim.js';
import type { Comparison } from '../../model/simulation/compare.js';
import { type FailureEvent, probabilityPaths } from '../../model/simulation/exactProbability.js';
import { buildSetup, type TestCase } from '../../model/simulation/prepareTestCase.js';
import { catchUnsupported, type TestRunner } from '../../model/simulation/testRunner.js';
import { haveSameExcess } from './excess.js';
import { hasExactSolution } from './inexactData.js';

/** Tests whether the paths of a test case can be enumerated, and repeated in high precision. */
export function hasExactProbability(runner: TestRunner, claim: Claim, testCase: TestCase): boolean {
  const { underTest } = runner;
  const { observe, precision, method } = underTest.theorem;
  if ((observe && precision === 'float64') || method?.outside) return false;
  if (catchUnsupported(() => probabilityPaths(runner, claim, testCase)) instanceof UnsupportedError) return false;
  const objective = buildSetup(underTest, testCase.instance).objective?.objective;
  return !objective || (objective.over !== undefined && hasExactSolution(underTest, testCase));
}

/** Tests whether the paths that fail in every arithmetic are more likely than the claim allows. */
export function survivesRounding(float: FailureEvent, precise: readonly FailureEvent[]): boolean {
  if (precise.some(({ pathCount }) => pathCount !== float.pathCount)) return false;
  const paths = [...float.failures.keys()].filter((path) =>
    haveSameExcess(precise.map(({ failures }) => failures.get(path))),
  );
  return haveSameExcess(precise.map((event) => event.compare(paths)));
}

/** The prefix tells a probability from a side of the event, as 'frequency' does for a sampled one. */
export const probabilityText = ({ leftText }: Comparison): string => `probability ${leftText}`;
