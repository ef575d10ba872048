/**
 * Tests whether a convergence bound is informative: on the test cases that a theorem lists, it should exclude a method
 * that does not move, and one that steps in the opposite direction. These two are the automatic mutants.
 */

import type { Claim, DeclaredCase } from '../../src/definitions/theorem.js';
import { comparisonRecords } from '../../src/simulation/comparisonRecords.js';
import { effortOf } from '../../src/simulation/effort.js';
import type { TheoremUnderTest } from '../../src/simulation/experiment.js';
import { caseEntries, drawPool } from '../../src/simulation/testCasePool.js';
import type { Entry } from '../../src/simulation/testRunner.js';
import { boundOf, decreasesWithSteps } from '../../src/testing/rates.js';
import { fails, mutantRunners } from '../../src/testing/vacuity.js';

const EFFORT = effortOf({});
const SEED = 1;

/** Returns the first true claim about a method whose upper bound decreases with the number of iterations. */
export function convergenceClaim(underTest: TheoremUnderTest): Claim | undefined {
  const { method, claims } = underTest.theorem;
  if (!method || method.outside) return undefined;
  const named = caseEntries(underTest, underTest.theorem.tight);
  let generated: Entry[] | undefined;
  return claims.find((claim) => {
    if (claim.is !== '<=' || claim.expected !== 'holds') return false;
    const decreases = ({ testCase }: Entry): boolean => decreasesWithSteps(underTest, claim, testCase);
    if (named.some(decreases)) return true;
    // Named test cases often lie at the edge of the hypotheses, where the bound is constant.
    generated ??= drawPool(underTest, SEED, { ...EFFORT, settings: 2, testCases: 4, testCasesEach: 2 });
    return generated.some(decreases);
  });
}

/** Returns whether the theorem's named test cases kill both the method that does not move and the reversed method. */
export function killsAutomaticMutants(underTest: TheoremUnderTest, claim: Claim): boolean {
  const named = caseEntries(underTest, underTest.theorem.tight);
  return mutantRunners(underTest, SEED, EFFORT).every((runner) => named.some((entry) => fails(runner, claim, entry)));
}

/**
 * Returns the smallest horizon at which the bound is below the trivial one, which is the left side of the claim for
 * a method that does not move. It evaluates the bound's formula, and so needs no long run.
 *
 * @returns undefined if there is no such horizon up to 2^50, or if the bound depends on the run.
 */
export function firstInformativeHorizon(
  underTest: TheoremUnderTest,
  claim: Claim,
  declaredCase: DeclaredCase,
): number | undefined {
  const [entry] = caseEntries(underTest, declaredCase);
  const bound = boundOf(underTest, claim, entry.testCase);
  const short = { ...entry, testCase: { ...entry.testCase, parameters: { ...entry.testCase.parameters, T: 8 } } };
  const [still] = mutantRunners(underTest, SEED, EFFORT);
  const record = comparisonRecords(still, claim, short, { run: 0, mode: 'every-run', outside: true }).at(-1);
  if (!bound || !record) return undefined;
  const isInformative = (T: number): boolean => bound(T) < record.comparison.left;
  let high = 1;
  while (!isInformative(high)) {
    high *= 2;
    if (high > 2 ** 50) return undefined;
  }
  let low = Math.floor(high / 2);
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (isInformative(middle)) high = middle;
    else low = middle;
  }
  return high;
}
