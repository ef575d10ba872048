/**
 * Tests whether a convergence bound is informative: on the test cases that a theorem lists, it should exclude a method
 * that does not move, and one that steps in the opposite direction. These two are the automatic mutants.
 */
import { comparedRows } from '../simulation/comparisonRecords.js';
import { effortOf } from '../simulation/effort.js';
import type { Subject } from '../simulation/experiment.js';
import { caseEntries, drawPool } from '../simulation/testCasePool.js';
import type { Entry } from '../simulation/testRunner.js';
import type { Claim, TestCase } from '../simulation/theorem.js';
import { boundOf, decreasesWithSteps } from './rates.js';
import { fails, mutantRunners } from './vacuity.js';

const EFFORT = effortOf({});
const SEED = 1;

/** Returns the first true claim about a method whose upper bound decreases with the number of iterations. */
export function convergenceClaim(subject: Subject): Claim | undefined {
  const { method, claims } = subject.theorem;
  if (!method || method.outside) return undefined;
  const named = caseEntries(subject.library, subject.theorem.tight);
  let generated: Entry[] | undefined;
  return claims.find((claim) => {
    if (claim.is !== '<=' || claim.expected !== 'holds') return false;
    const decreases = ({ trial }: Entry): boolean => decreasesWithSteps(subject, claim, trial);
    if (named.some(decreases)) return true;
    // Named test cases often lie at the edge of the hypotheses, where the bound is constant.
    generated ??= drawPool(subject, SEED, { ...EFFORT, settings: 2, trials: 4, trialsEach: 2 });
    return generated.some(decreases);
  });
}

/** Returns whether the theorem's named test cases kill both the method that does not move and the reversed method. */
export function killsAutomaticMutants(subject: Subject, claim: Claim): boolean {
  const named = caseEntries(subject.library, subject.theorem.tight);
  return mutantRunners(subject, SEED, EFFORT).every((runner) => named.some((entry) => fails(runner, claim, entry)));
}

/**
 * Returns the smallest horizon at which the bound is below the trivial one, which is the left side of the claim for
 * a method that does not move. It evaluates the bound's formula, and so needs no long run.
 *
 * @returns undefined if there is no such horizon up to 2^50, or if the bound depends on the run.
 */
export function firstInformativeHorizon(subject: Subject, claim: Claim, testCase: TestCase): number | undefined {
  const [entry] = caseEntries(subject.library, testCase);
  const bound = boundOf(subject, claim, entry.trial);
  const short = { ...entry, trial: { ...entry.trial, parameters: { ...entry.trial.parameters, T: 8 } } };
  const [still] = mutantRunners(subject, SEED, EFFORT);
  const row = comparedRows(still, claim, short, { run: 0, as: 'every-run', outside: true }).at(-1);
  if (!bound || !row) return undefined;
  const isInformative = (T: number): boolean => bound(T) < row.comparison.left;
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
