/**
 * Mutation tests and ablations, which show that the tests of a theorem are able to fail.
 *
 * Mutants and ablations are both called changes. The pool is the list of the theorem's test cases, and the tight ones
 * are those that the theorem lists as attaining its bound.
 */

import { FormulaError, UnsupportedError } from '../../../common/errors.ts';
import type { Ablation, Change, Mutant } from '../../../model/definitions/theorem.ts';
import { changeTheorem, perClaimChanges } from '../../../model/simulation/cases/applyMutant.ts';
import { caseEntries, drawPool } from '../../../model/simulation/cases/testCasePool.ts';
import { catchUnsupported, type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { mutantText } from '../../../model/simulation/text/describe.ts';
import { refutedByClimbing } from '../search/hillClimbing.ts';
import { retryUntilApplicable } from '../testClaim.ts';
import { type ClaimResult, verdictOf } from '../verdict/claimResult.ts';
import { finite } from '../verdict/summary.ts';
import type { AblationResult, MutantResult, Outcome } from '../verdict/verdict.ts';
import { testFalseClaim } from './expectedFailure.ts';
import { validateAblation } from './validateAblation.ts';

/** A mutant measures the tests and not the theorem. With a fixed seed, no true theorem fails because of its seed. */
const MUTATION_SEED = 1;

/** Returns a runner for the mutation tests, which shares neither its seed nor its cached runs with the given runner. */
export const mutationRunner = ({ underTest, effort }: TestRunner): TestRunner =>
  new TestRunner(underTest, MUTATION_SEED, effort);

/** Tests a mutant on its own test cases, or else on the pool, starting with the tight test cases. */
export function testMutant(runner: TestRunner, mutant: Mutant, pool: readonly LabeledTestCase[]): MutantResult {
  const { verdict, ...result } = testAffectedClaims(runner.underTest, mutant, (change) => {
    if (change.on !== undefined) return testMutatedClaim(runner, change, pool);
    const tightCases = needsNewRuns(change) ? [] : pool.filter(({ origin }) => origin === 'tight');
    const onTightCases = tightCases.length > 0 ? testMutatedClaim(runner, change, tightCases) : undefined;
    if (onTightCases?.verdict === 'violated') return onTightCases;
    return testMutatedClaim(runner, change, pool, { withSearch: true });
  });
  return { ...result, status: mutantStatus(verdict) };
}

export const mutantStatus = (verdict: Outcome): MutantResult['status'] =>
  verdict === 'violated' ? 'killed' : 'survived';

/** The result for a mutant, with the verdict on its claim in place of its status. */
type MutantTest = Omit<MutantResult, 'status'> & { readonly verdict: Outcome };

/**
 * Tests a mutant or an ablation. If it suffices that any one claim fails, returns the first violation, or else the last
 * result. Claims that use a constant which the test case lacks are skipped.
 */
function testAffectedClaims<C extends Change, V extends { verdict: string }>(
  { theorem }: TheoremUnderTest,
  change: C,
  test: (change: C) => V,
): V {
  if (!change.anyClaim) return test(change);
  let verdict: V | undefined;
  for (const changeOfClaim of perClaimChanges(theorem, change)) {
    verdict = unlessFormulaError(() => test(changeOfClaim)) ?? verdict;
    if (verdict?.verdict === 'violated') break;
  }
  return verdict ?? test({ ...change, anyClaim: false });
}

function unlessFormulaError<V>(attempt: () => V): V | undefined {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

/** Tests whether a change needs new runs, because it alters more than the claim. */
export const needsNewRuns = ({ method, with: formulas, parameters, observe }: Change): boolean =>
  Boolean(method || formulas || parameters || observe);

/** Returns the mutant's own test cases, a new pool if the old runs do not apply to it, or else the given pool. */
function testCasesFor(
  runner: TestRunner,
  mutant: Mutant,
  mutated: TheoremUnderTest,
  pool: readonly LabeledTestCase[],
): readonly LabeledTestCase[] {
  if (mutant.on !== undefined) return caseEntries(runner.underTest, mutant.on);
  return needsNewRuns(mutant) ? drawPool(mutated, runner.seed, runner.effort) : pool;
}

/** Tests a mutant of one claim. With `withSearch`, a local search follows if no test case refutes it. */
function testMutatedClaim(
  runner: TestRunner,
  mutant: Mutant,
  pool: readonly LabeledTestCase[],
  { withSearch = false } = {},
): MutantTest {
  const { underTest, seed, effort } = runner;
  const mutated = changeTheorem(underTest, mutant);
  const [claim] = mutated.theorem.claims;
  const hasNewSymbols = [...mutated.mentioned].some((symbol) => !underTest.mentioned.has(symbol));
  const mutantRunner = needsNewRuns(mutant) || hasNewSymbols ? new TestRunner(mutated, seed, effort) : runner;
  const entries = testCasesFor(runner, mutant, mutated, pool);
  const description = { claim: mutantText(mutant, claim), reason: mutant.why };
  const firstResult = catchUnsupported(() => testFalseClaim(mutantRunner, claim, entries));
  if (firstResult instanceof UnsupportedError) return { ...description, ...unsupportedResult(firstResult) };
  let result = firstResult;
  if (withSearch) {
    result = retryUntilApplicable(mutantRunner, claim, result);
    result = refutedByClimbing(mutantRunner, claim, result);
  }
  return {
    ...description,
    verdict: verdictOf(result),
    ratio: violationRatio(result),
    scenario: result.violation?.record.entry.scenario,
    detail: result.outcome === 'violated' ? undefined : (result.reason ?? 'no counterexample found'),
  };
}

/** The result if the method cannot run on the test case. */
const unsupportedResult = ({ message }: UnsupportedError) =>
  ({ verdict: 'inconclusive', ratio: null, detail: message }) as const;

function violationRatio({ violation, best }: ClaimResult): number | null {
  return finite(violation?.record.comparison.ratio ?? best?.comparison.ratio);
}

/** Tests an ablation: the claim must fail on its test cases, and these must violate only the named hypotheses. */
export function testAblation(runner: TestRunner, ablation: Ablation): AblationResult {
  const { underTest } = runner;
  const result = testAffectedClaims(underTest, ablation, (change) => testAblatedClaim(runner, change));
  const whyInvalid = result.verdict === 'violated' ? validateAblation(underTest, ablation) : undefined;
  return whyInvalid ? { ...result, verdict: 'inconclusive', detail: whyInvalid } : result;
}

function testAblatedClaim(runner: TestRunner, ablation: Ablation): AblationResult {
  const { underTest } = runner;
  const ablated = changeTheorem(underTest, ablation);
  const description = { removedAssumption: ablation.drops, reason: ablation.why };
  const result = catchUnsupported(() =>
    testFalseClaim(
      new TestRunner(ablated, runner.seed, runner.effort),
      ablated.theorem.claims[0],
      caseEntries(underTest, ablation.on),
    ),
  );
  if (result instanceof UnsupportedError) return { ...description, ...unsupportedResult(result) };
  return {
    ...description,
    verdict: verdictOf(result),
    ratio: violationRatio(result),
    detail: result.outcome === 'violated' ? undefined : (result.reason ?? 'the claim holds on the given test case'),
  };
}
