/**
 * Mutation tests and ablations, which show that the tests of a theorem are able to fail.
 *
 * Mutants and ablations are both called changes. The pool is the list of the theorem's test cases, and the tight ones
 * are those that the theorem lists as attaining its bound.
 */

import { FormulaError, UnsupportedError } from '../../common/errors.js';
import { mapWithinBudget, withoutCounting } from '../../common/work.js';
import type { Ablation, Change, Mutant, Stage } from '../../model/definitions/theorem.js';
import { changeTheorem, perClaimChanges } from '../../model/simulation/applyMutant.js';
import { mutantText } from '../../model/simulation/describe.js';
import type { TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { caseEntries, drawPool } from '../../model/simulation/testCasePool.js';
import { catchUnsupported, type Entry, TestRunner } from '../../model/simulation/testRunner.js';
import { Budget } from './budget.js';
import type { ClaimResult } from './claimResult.js';
import { refutedByClimbing } from './hillClimbing.js';
import { testFalseClaim } from './reject.js';
import { finite } from './summary.js';
import { retryUntilApplicable } from './testClaim.js';
import { validateAblation } from './validateAblation.js';
import type { AblationResult, MutantResult, Outcome, StageOutcome, Verdict } from './verdict.js';
import type { WorstCaseStage } from './worstCaseStage.js';

/** A mutant measures the tests and not the theorem. With a fixed seed, no true theorem fails because of its seed. */
const MUTATION_SEED = 1;

/** Returns a runner for the mutation tests, which shares neither its seed nor its cached runs with the given runner. */
export const mutationRunner = ({ underTest, effort }: TestRunner): TestRunner =>
  new TestRunner(underTest, MUTATION_SEED, effort);

/** The other stages of a check, as the mutation tests use them. */
interface OtherStages {
  readonly budget: Budget;
  worstCase(runner: TestRunner): WorstCaseStage;
  /** Returns the random test cases for a seed. */
  poolAt(seed: number): readonly Entry[];
  /** Returns the test cases on which the search with this runner's seed comes closest to the theorem's bounds. */
  closestCases(runner: TestRunner, pool: readonly Entry[]): readonly Entry[];
}

/** Tests the mutants and the ablations of a theorem's ordinary claims. The results do not depend on the seed of the check. */
export function testChanges(
  checkRunner: TestRunner,
  { budget, worstCase, poolAt, closestCases }: OtherStages,
): { mutants: MutantResult[]; ablations: AblationResult[] } {
  const runner = mutationRunner(checkRunner);
  const { underTest } = runner;
  const { mutants, ablations } = underTest.theorem;
  const pool = mutants.some(({ on }) => on === undefined) ? poolAt(runner.seed) : [];
  const results = budget.run('mutation tests', () => ({
    mutants: mapWithinBudget(mutants, (mutant) => testMutant(underTest, mutant, pool, runner, worstCase)),
    ablations: mapWithinBudget(ablations, (ablation) => testAblation(underTest, ablation, runner)),
  }));

  // A survivor most likely fails where the search comes closest to the bound, which may take a second search.
  const survivors = [...mutants.entries()].filter(
    ([index, mutant]) => results.mutants[index].status === 'survived' && mutant.on === undefined && !reruns(mutant),
  );
  const closest = survivors.length > 0 ? closestCases(mutationRunner(runner), pool) : [];
  if (closest.length === 0) return results;
  budget.run('mutation tests', () =>
    mapWithinBudget(survivors, ([index, mutant]) => {
      const retried = testMutant(underTest, mutant, closest, runner);
      if (retried.status === 'killed') results.mutants[index] = retried;
    }),
  );
  return results;
}

/**
 * Tests a mutant on its own test cases, or else on the runs of the theorem, starting with the tight ones. A mutant that
 * survives is then tested on its worst-case function.
 *
 * @param exact - Computes exact worst cases, if a solver is available.
 */
function testMutant(
  underTest: TheoremUnderTest,
  mutant: Mutant,
  pool: readonly Entry[],
  runner: TestRunner,
  exact?: (runner: TestRunner) => WorstCaseStage,
): MutantResult {
  const { verdict, ...result } = ofAnyClaim(underTest, mutant, (change) => {
    if (change.on !== undefined) return testOn(underTest, change, pool, runner);
    const tight = reruns(change) ? [] : pool.filter(({ origin }) => origin === 'tight');
    const first = tight.length > 0 ? testOn(underTest, change, tight, runner) : undefined;
    const tested = first?.verdict === 'violated' ? first : testOn(underTest, change, pool, runner, withSearch);
    return tested.verdict === 'violated' || !exact
      ? tested
      : { ...tested, ...onWorstCaseFunction(underTest, change, runner, exact) };
  });
  return { ...result, status: mutantStatus(verdict) };
}

export const mutantStatus = (verdict: Outcome): MutantResult['status'] =>
  verdict === 'violated' ? 'killed' : 'survived';

/** The result for a mutant, with the verdict on its claim in place of its status. */
type MutantTest = Omit<MutantResult, 'status'> & { readonly verdict: Outcome };

const withSearch: typeof refutedByClimbing = (runner, claim, result) =>
  refutedByClimbing(runner, claim, retryUntilApplicable(runner, claim, result));

/** Kills a mutant with its worst-case function, if a run on that function exceeds its bound. */
function onWorstCaseFunction(
  underTest: TheoremUnderTest,
  mutant: Mutant,
  { seed, effort }: TestRunner,
  exact: (runner: TestRunner) => WorstCaseStage,
): Partial<MutantTest> {
  // As in the stage of worst cases, the solver is limited by the size of its programs and not by the budget.
  const { refuted: byWorstCase } = withoutCounting(() =>
    exact(new TestRunner(changeTheorem(underTest, mutant), seed, effort)),
  );
  const violation = byWorstCase.get(0)?.violation;
  if (!violation) return {};
  const { comparison, entry } = violation.record;
  return { verdict: 'violated', ratio: finite(comparison.ratio), scenario: entry.scenario, detail: undefined };
}

/**
 * Tests a mutant or an ablation. If it suffices that any one claim fails, returns the first violation, or else the last
 * result. Claims that use a constant which the test case lacks are skipped.
 */
function ofAnyClaim<C extends Change, V extends { verdict: string }>(
  { theorem }: TheoremUnderTest,
  change: C,
  test: (change: C) => V,
): V {
  if (!change.anyClaim) return test(change);
  let verdict: V | undefined;
  for (const ofClaim of perClaimChanges(theorem, change)) {
    verdict = unlessUndefined(() => test(ofClaim)) ?? verdict;
    if (verdict?.verdict === 'violated') break;
  }
  return verdict ?? test({ ...change, anyClaim: false });
}

function unlessUndefined<V>(attempt: () => V): V | undefined {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

/** Tests whether a change needs new runs, because it alters more than the claim. */
const reruns = ({ method, with: formulas, parameters, observe }: Change): boolean =>
  Boolean(method || formulas || parameters || observe);

/** Tests a mutant on its own test cases, or on the pool. `further` is another attempt to kill it. */
function testOn(
  underTest: TheoremUnderTest,
  mutant: Mutant,
  pool: readonly Entry[],
  runner: TestRunner,
  further: typeof refutedByClimbing = (_runner, _claim, result) => result,
): MutantTest {
  const other = changeTheorem(underTest, mutant);
  const [claim] = other.theorem.claims;
  const sameSymbols = [...other.mentioned].every((symbol) => underTest.mentioned.has(symbol));
  const mutantRunner = reruns(mutant) || !sameSymbols ? new TestRunner(other, runner.seed, runner.effort) : runner;
  const entries =
    mutant.on === undefined
      ? reruns(mutant)
        ? drawPool(other, runner.seed, runner.effort)
        : pool
      : caseEntries(underTest, mutant.on);
  const description = { claim: mutantText(mutant, claim), reason: mutant.why };
  const firstResult = catchUnsupported(() => testFalseClaim(mutantRunner, claim, entries));
  if (firstResult instanceof UnsupportedError) return { ...description, ...unsupportedResult(firstResult) };
  const result = further(mutantRunner, claim, firstResult);
  return {
    ...description,
    verdict: result.verdict,
    ratio: violationRatio(result),
    scenario: result.violation?.record.entry.scenario,
    detail: result.verdict === 'violated' ? undefined : (result.reason ?? 'no counterexample found'),
  };
}

/** The result if the method cannot run on the test case. */
const unsupportedResult = ({ message }: UnsupportedError) =>
  ({ verdict: 'inconclusive', ratio: null, detail: message }) as const;

function violationRatio({ violation, best }: ClaimResult): number | null {
  return finite(violation?.record.comparison.ratio ?? best?.comparison.ratio);
}

/** Tests an ablation: the claim must fail on its test cases, and these must violate only the named hypotheses. */
function testAblation(underTest: TheoremUnderTest, ablation: Ablation, runner: TestRunner): AblationResult {
  const verdict = ofAnyClaim(underTest, ablation, (change) => testOneAblation(underTest, change, runner));
  const reason = verdict.verdict === 'violated' ? validateAblation(underTest, ablation) : undefined;
  return reason ? { ...verdict, verdict: 'inconclusive', detail: reason } : verdict;
}

function testOneAblation(underTest: TheoremUnderTest, ablation: Ablation, runner: TestRunner): AblationResult {
  const other = changeTheorem(underTest, ablation);
  const description = { removedAssumption: ablation.drops, reason: ablation.why };
  const result = catchUnsupported(() =>
    testFalseClaim(
      new TestRunner(other, runner.seed, runner.effort),
      other.theorem.claims[0],
      caseEntries(underTest, ablation.on),
    ),
  );
  if (result instanceof UnsupportedError) return { ...description, ...unsupportedResult(result) };
  return {
    ...description,
    verdict: result.verdict,
    ratio: violationRatio(result),
    detail: result.verdict === 'violated' ? undefined : (result.reason ?? 'the claim holds on the given test case'),
  };
}

export function mutationStage(
  mutants: readonly MutantResult[],
  ablations: readonly AblationResult[],
  why: Partial<Record<Stage, string>>,
): StageOutcome {
  if (mutants.length === 0 && ablations.length === 0) {
    why.mutation ??= 'the theorem declares no mutant';
    return 'not-applicable';
  }
  const survivors = [
    ...mutants.filter(({ status }) => status === 'survived'),
    ...ablations.filter(({ verdict }) => verdict !== 'violated'),
  ];
  if (survivors.length === 0) return 'holds';
  why.mutation = survivors
    .map(
      (s) =>
        `${'claim' in s ? `mutant "${s.claim}"` : `counterexample to "${s.removedAssumption}"`} survives: ${s.detail}`,
    )
    .join('; ');
  return 'violated';
}

/** Tests the ablations, and the mutants that may concern any claim. All of them have their own test cases. */
export function testSharedChanges(checkRunner: TestRunner): Pick<Verdict, 'mutants' | 'ablations' | 'cutShort'> {
  const runner = mutationRunner(checkRunner);
  const { underTest } = runner;
  const budget = new Budget(checkRunner.effort);
  const shared = underTest.theorem.mutants.filter(({ anyClaim }) => anyClaim);
  const results = budget.run('mutation tests', () => ({
    mutants: mapWithinBudget(shared, (mutant) => testMutant(underTest, mutant, [], runner)),
    ablations: mapWithinBudget(underTest.theorem.ablations, (ablation) => testAblation(underTest, ablation, runner)),
  }));
  return { ...results, cutShort: budget.cutShort };
}
