/**
 * Decides whether an exactly computed probability refutes a claim.
 *
 * If a run makes only a few discrete random choices, all their outcomes can be listed. Each is a sample path. Take
 * three steps of +0.1 or -0.1 from x_0 = 0, and the true claim P[x_3 <= 0.3] >= 0.9. There are 8 paths of probability
 * 1/8, and the highest ends exactly at 0.3. In float64 it ends at 0.30000000000000004. If that counted as a failure,
 * the probability would be 7/8, and the claim would be refuted.
 *
 * So a rounding error, however small, moves the probability by the weight of a whole path, and more digits alone do not
 * help. But a rounding error changes with the precision, and a true excess over the threshold does not. A path
 * therefore counts only if it fails in float64, and by the same amount in several precise arithmetics.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import type { Comparison } from '../../../model/simulation/compare/compare.ts';
import { type FailureEvent, probabilityPaths } from '../../../model/simulation/compare/exactProbability.ts';
import { catchUnsupported, type TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { haveSameExcess } from './excess.ts';
import { hasExactSolution } from './inexactData.ts';

/** Tests whether the paths of a test case can be enumerated, and repeated in high precision. */
export function hasExactProbability(runner: TestRunner, claim: Claim, testCase: TestCase): boolean {
  const { underTest } = runner;
  if (!runsInAnyArithmetic(underTest.theorem)) return false;

  const paths = catchUnsupported(() => probabilityPaths(runner, claim, testCase));
  if (paths instanceof UnsupportedError) return false;

  const problem = buildSetup(underTest, testCase.instance).problem;
  if (!problem?.objective) return true;
  // More digits are of no use if f, x* or f* is known only to float64 accuracy.
  const hasPreciseObjective = problem.objective.inArithmetic !== undefined;
  return hasPreciseObjective && hasExactSolution(underTest, testCase);
}

/** An optimizer in another process has its own number format, and a computation may be written for float64 only. */
function runsInAnyArithmetic({ computation, precision, method }: Theorem): boolean {
  if (method?.external) return false;
  return !computation || precision === 'any';
}

/**
 * Tests whether the paths that fail in every arithmetic are more likely than the claim allows.
 *
 * @param float - The paths that fail in float64, by their index, each with its excess over the threshold.
 * @param precise - The same for each precise arithmetic.
 */
export function survivesRounding(float: FailureEvent, precise: readonly FailureEvent[]): boolean {
  // If rounding changes the number of paths, an index does not denote the same path in all arithmetics.
  if (precise.some(({ pathCount }) => pathCount !== float.pathCount)) return false;

  const failsEverywhere = (path: number): boolean => haveSameExcess(precise.map(({ failures }) => failures.get(path)));
  const failingPaths = [...float.failures.keys()].filter(failsEverywhere);

  // Their total probability is rounded too, so its excess over the allowed probability must pass the same test.
  return haveSameExcess(precise.map((event) => event.compare(failingPaths)));
}

/** Labels a computed probability for a report, as in 'probability 0.125'. */
export const probabilityText = ({ leftText }: Comparison): string => `probability ${leftText}`;
