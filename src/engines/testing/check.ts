/**
 * Runs all stages of a check on one theorem, and assembles the verdict.
 *
 * The stages are validation, units, random tests, worst case, certificate, proof, adversarial search and mutation
 * tests. The pool is the theorem's list of random test cases. `budget.ts` divides the work among the stages.
 */

import { formatRatio } from '../../common/layout.js';
import { mapWithinBudget } from '../../common/work.js';
import { notationField } from '../../language/print/notation.js';
import { STAGES, type Stage, type Theorem } from '../../model/definitions/theorem.js';
import type { ComparisonRecord } from '../../model/simulation/comparisonRecords.js';
import { claimStatement, quantifiedText } from '../../model/simulation/describe.js';
import { type EffortOptions, effortOf } from '../../model/simulation/effort.js';
import { NoTestCase } from '../../model/simulation/generateTestCase.js';
import { untestedAssumption } from '../../model/simulation/hypotheses.js';
import { untestedRandomness } from '../../model/simulation/missingOracles.js';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import type { Library } from '../../model/simulation/registry.js';
import { drawPool } from '../../model/simulation/testCasePool.js';
import { type Entry, TestRunner } from '../../model/simulation/testRunner.js';
import { auditTestCase } from '../../model/simulation/validateScenario.js';
import { estimatedHypothesis } from '../../model/simulation/writtenHypotheses.js';
import { checkAsymptoticClaims } from './asymptoticClaims.js';
import { Budget } from './budget.js';
import type { ClaimResult, Violation } from './claimResult.js';
import { untestedConstantFunction } from './constantFunction.js';
import { buildCounterexample, counterexampleFields } from './counterexample.js';
import { untestedGenerality } from './coverage.js';
import { type DeterministicEngines, DeterministicStages } from './deterministicStages.js';
import { refutedByClimbing } from './hillClimbing.js';
import { findInsensitiveConstants } from './insensitiveConstants.js';
import { mutationStage, testChanges } from './mutationTesting.js';
import { withProbabilityRestarts } from './probabilityRestarts.js';
import { testUnits } from './rescale.js';
import { type EarlierResults, type SearchStage, searchStage } from './searchStage.js';
import type { SearchHelper } from './searchTasks.js';
import { shrink } from './shrink.js';
import { listSkippedTests } from './skippedTests.js';
import { overall, settingReports, statisticsOf, tightnessOf, tightnessRecord, worstStage } from './summary.js';
import { retryUntilApplicable, testClaim } from './testClaim.js';
import { listTestedRanges } from './testedRanges.js';
import { findZeroTerms, isLeftSideZero, isVacuous } from './vacuity.js';
import { checkWellFormed } from './validation.js';
import { type ClaimVerdict, type StageOutcome, VERDICT_SCHEMA, type Verdict } from './verdict.js';
import { type WorstCaseStage, worstCaseStage } from './worstCaseStage.js';

export interface CheckOptions extends EffortOptions, DeterministicEngines {
  readonly seed?: number;
  /** The name of the theorem in suggested commands, such as the path of its file. Default: its id. */
  readonly displayName?: string;
  /** The verdict for another seed at the same level. The results that do not depend on the seed are reused. */
  readonly before?: Verdict;
  /** Clock in milliseconds; only the reported seconds depend on it. */
  readonly now?: () => number;
  /** Called with the name of each step before it starts, and now and then during a long one. */
  readonly onStage?: (stage: string, fraction?: number) => void;
  /** Called with the result of each stage that applies, when it ends. */
  readonly onStageEnd?: (stage: Stage, outcome: StageOutcome, detail?: string) => void;
  /** Called with the result of each part of a long search. */
  readonly onSearchResult?: (result: string) => void;
  /** The largest constant that an asymptotic claim may hide. */
  readonly maxConstant?: number;
  /** Shares a long search with other threads. The verdict does not depend on it. */
  readonly helper?: SearchHelper;
}

/** Checks one theorem with all stages that apply at the level. */
export function check(id: string, theorem: Theorem, library: Library, options: CheckOptions = {}): Verdict {
  const underTest = theoremUnderTest(id, theorem, library);
  const started = options.now?.() ?? 0;
  options.onStage?.('validation');
  const pool = validatedPool(underTest, options);
  return pool instanceof NoTestCase
    ? untested(underTest, pool, options)
    : checkStages(underTest, pool, started, options);
}

function validatedPool(underTest: TheoremUnderTest, options: CheckOptions): Entry[] | NoTestCase {
  try {
    const pool = drawPool(underTest, options.seed ?? 1, effortOf(options));
    checkWellFormed(underTest, pool);
    return pool;
  } catch (error) {
    if (error instanceof NoTestCase) return error;
    throw error;
  }
}

/** The verdict if no test case satisfies the assumptions: a check that can't fail shows nothing. */
function untested({ id, theorem }: TheoremUnderTest, error: NoTestCase, options: CheckOptions): Verdict {
  const reason = `nothing was tested: ${error.problem}. ${error.advice}`;
  const outcomes: Partial<Record<Stage, StageOutcome>> = {
    validation: 'holds',
    units: 'holds',
    randomTests: 'inconclusive',
  };
  const skipped = STAGES.filter((stage) => !outcomes[stage]);
  const claims = [
    ...theorem.claims.map((claim) => ({
      text: quantifiedText(claim),
      statement: claimStatement(claim),
      relation: claim.is,
      expected: claim.expected,
    })),
    ...theorem.worstCaseClaims.map(({ text, is }) => ({
      text,
      statement: text,
      relation: is,
      expected: 'holds' as const,
    })),
    ...theorem.asymptoticClaims.map(({ text }) => ({
      text,
      statement: text,
      relation: '<=' as const,
      expected: 'holds' as const,
    })),
  ];
  return {
    schema: VERDICT_SCHEMA,
    id,
    ...(options.displayName === id ? {} : { argument: options.displayName }),
    title: theorem.title,
    reading: theorem.reading(),
    ...notationField(theorem.notation),
    verdict: 'inconclusive',
    expected: claims.some(({ expected }) => expected === 'violated') ? 'violated' : 'holds',
    seed: options.seed ?? 1,
    level: options.level ?? 'default',
    seconds: 0,
    stages: Object.fromEntries(
      STAGES.map((stage) => [stage, outcomes[stage] ?? 'not-applicable']),
    ) as Verdict['stages'],
    stageReasons: {
      randomTests: reason,
      ...Object.fromEntries(skipped.map((stage) => [stage, 'there is no test case'])),
    },
    claims: claims.map((claim, index) => ({
      ...claim,
      index,
      verdict: 'inconclusive',
      tightness: null,
      testMethod: '',
      reason,
      flags: [],
    })),
    tightness: null,
    scenarios: [],
    mutants: [],
    ablations: [],
    statistics: { logEValue: null, level: null, runs: 0 },
    worstCases: [],
    certificates: [],
    proofs: [],
  };
}

/** The results of the stages that test the ordinary claims. */
interface Evidence {
  readonly runner: TestRunner;
  readonly pool: readonly Entry[];
  /** The result of the random tests for each claim. */
  readonly results: readonly ClaimResult[];
  readonly exact: WorstCaseStage;
  readonly searched: SearchStage;
}

const quickField = ({ quick }: CheckOptions): Pick<Verdict, 'quick'> => (quick ? { quick } : {});

function checkStages(
  underTest: TheoremUnderTest,
  pool: readonly Entry[],
  started: number,
  options: CheckOptions,
): Verdict {
  const { id, theorem } = underTest;
  const { seed = 1, level = 'default', runs, displayName = id, now = () => 0, onStage, maxConstant } = options;
  const effort = effortOf(options);
  const budget = new Budget(effort);
  const stages: Partial<Record<Stage, StageOutcome>> = { validation: 'holds' };
  const why: Partial<Record<Stage, string>> = {};
  const finish = (
    stage: Stage,
    result: { readonly outcome: StageOutcome; readonly why?: string },
    detail?: string,
  ): void => {
    stages[stage] = result.outcome;
    if (result.why) why[stage] ??= result.why;
    if (result.outcome !== 'not-applicable') options.onStageEnd?.(stage, result.outcome, detail);
  };
  const firstCases = pool.slice(0, 3).map(({ testCase }) => testCase);
  const units = testUnits(underTest, firstCases);
  finish('units', units);

  onStage?.('random tests');
  const runner = new TestRunner(underTest, seed, effort);
  const results = budget.run('random tests', () =>
    mapWithinBudget(theorem.claims, (claim) => {
      const result = retryUntilApplicable(runner, claim, testClaim(runner, claim, pool));
      return claim.expected === 'violated'
        ? refutedByClimbing(runner, claim, result)
        : withProbabilityRestarts(runner, claim, result);
    }),
  );
  const outcomes = results.map(({ verdict }, i) => (verdict === theorem.claims[i].expected ? 'holds' : verdict));
  const coverageWarning =
    untestedAssumption(theorem) ??
    untestedGenerality(underTest) ??
    untestedConstantFunction(underTest) ??
    untestedRandomness(underTest, pool);
  if (coverageWarning)
    finish('randomTests', { outcome: worstStage([...outcomes, 'inconclusive']), why: coverageWarning });
  else if (results.length > 0 || theorem.worstCaseClaims.length > 0)
    finish('randomTests', { outcome: worstStage(outcomes) }, largestRatioText(theorem, results));
  else finish('randomTests', { outcome: 'not-applicable', why: 'the theorem has only asymptotic claims' });

  onStage?.('worst case (PEP)');
  const deterministic = new DeterministicStages(runner, level, options, options.before);
  const exact = deterministic.worstCases();
  const extreme = deterministic.worstCaseClaims();
  finish('worstCase', exact);
  finish('certificate', exact.certified);

  onStage?.('proofs');
  const isRefuted = (index: number): boolean => results[index].verdict === 'violated' || exact.refuted.has(index);
  const proved = deterministic.proofs((index) => !isRefuted(index) && !exact.open.has(index));
  finish('proof', proved);

  onStage?.('adversarial search');
  const earlier: EarlierResults = {
    isRefuted,
    isProved: (index) => proved.records.some(({ claim, region }) => claim === index && region !== undefined),
    hasWorstCase: exact.outcome !== 'not-applicable',
    suspicions: exact.suspicions,
  };
  const searched = searchStage(runner, pool, earlier, {
    budget,
    helper: options.helper,
    onProgress: onStage,
    onResult: options.onSearchResult,
  });
  const circumstances = { seed, level, runs, displayName };
  const asymptotic = budget.run('O(...) claims', () =>
    checkAsymptoticClaims(runner, circumstances, { maxConstant, onProgress: onStage }),
  );
  const searchOutcomes = [searched.outcome, ...asymptotic.claims.map(({ verdict }) => verdict)].filter(
    (outcome) => outcome !== 'not-applicable',
  );
  const isSearchSkipped = searched.outcome === 'not-applicable';
  finish(
    'search',
    searchOutcomes.length === 0
      ? searched
      : { outcome: worstStage(searchOutcomes), why: isSearchSkipped ? undefined : searched.why },
  );

  onStage?.('mutation tests');
  const { mutants: explicitMutants, ablations } = testChanges(runner, {
    budget,
    worstCase: (other) => worstCaseStage(other, level, options.exact),
    poolAt(otherSeed) {
      const otherPool = otherSeed === seed ? pool : validatedPool(underTest, { ...options, seed: otherSeed });
      return otherPool instanceof NoTestCase ? pool : otherPool;
    },
    closestCases(other, otherPool) {
      const { highest } = other.seed === seed ? searched : searchStage(other, otherPool, earlier, { budget });
      return [...highest.values()].map(({ entry }) => entry);
    },
  });
  const mutants = [...explicitMutants, ...extreme.mutants, ...asymptotic.mutants];
  finish('mutation', { outcome: mutationStage(mutants, ablations, why) });

  const evidence = { runner, pool, results, exact, searched };
  const ordinary = budget.run('warnings', () =>
    mapWithinBudget(theorem.claims, (_, index) => claimVerdict(evidence, index)),
  );
  const claims = [...ordinary, ...extreme.claims, ...asymptotic.claims];
  const refutations = ordinary.map((_, index) => refutationOf(evidence, index));
  const violations = budget.run('shrinking', () => violationsToReport(runner, refutations, options.isNew));
  const unexpected = violations.filter(({ claim }) => ordinary[claim].expected === 'holds');
  for (const { record } of unexpected) auditTestCase(underTest, record.entry.testCase);
  const found = violations.map((violation) => buildCounterexample(underTest, violation, circumstances));
  const estimated = estimatedHypothesis(theorem);
  const testedRanges = listTestedRanges(theorem, searched);
  const skippedTests = listSkippedTests(theorem);
  const drawnSymbols = theorem.proposals.families.map(({ name }) => name);
  return {
    schema: VERDICT_SCHEMA,
    id,
    title: theorem.title,
    ...(displayName === id ? {} : { argument: displayName }),
    reading: theorem.reading(),
    ...notationField(theorem.notation),
    verdict: overall(claims, Object.values(stages)),
    expected: theorem.claims.some((claim) => claim.expected === 'violated') ? 'violated' : 'holds',
    seed,
    level,
    ...quickField(options),
    seconds: (now() - started) / 1000,
    stages: Object.fromEntries(STAGES.map((stage) => [stage, stages[stage]!])) as Record<Stage, StageOutcome>,
    stageReasons: why,
    ...(skippedTests.length > 0 && { skippedTests }),
    ...(estimated && { estimatedHypothesis: estimated }),
    ...(budget.cutShort.length > 0 && { cutShort: budget.cutShort }),
    ...(units.warning && { unitWarning: units.warning }),
    claims,
    ...(claims.some(({ vacuous }) => vacuous) && { vacuous: true }),
    ...(asymptotic.order && { order: asymptotic.order }),
    tightness: tightnessRecord(
      theorem,
      results,
      ordinary.map((_, index) => highestComparison(evidence, index)),
    ),
    scenarios: settingReports(results),
    ...(searched.record ? { search: searched.record } : {}),
    ...(testedRanges.length > 0 && { testedRanges }),
    mutants,
    ablations,
    statistics: statisticsOf(results, effort),
    worstCases: exact.worst,
    ...(drawnSymbols.length > 0 && { auxiliaryParameters: drawnSymbols }),
    certificates: exact.certified.records,
    proofs: proved.records,
    ...counterexampleFields(unexpected.length === 0 && asymptotic.counterexample ? [asymptotic.counterexample] : found),
  };
}

/** Says how close the random tests came to the inequalities that they did not refute. */
function largestRatioText({ claims }: Theorem, results: readonly ClaimResult[]): string | undefined {
  const ratios = claims.flatMap((claim, i) =>
    results[i].verdict === 'holds' && claim.is !== '=' ? (tightnessOf(claim, results[i], undefined) ?? []) : [],
  );
  return ratios.length > 0 ? `largest measured/bound ${formatRatio(Math.max(...ratios))}` : undefined;
}

function refutationOf({ results, searched, exact }: Evidence, index: number): Violation | undefined {
  const found = results[index].violation ?? searched.refuted.get(index);
  const worst = exact.refuted.get(index)?.violation;
  return found && worst ? clearerCounterexample(found, worst) : (found ?? worst);
}

/** Returns the counterexample to a claim that should hold, or else the comparison with the largest ratio in the search. */
function highestComparison(evidence: Evidence, index: number): ComparisonRecord | undefined {
  const { expected } = evidence.runner.underTest.theorem.claims[index];
  const counterexample = expected === 'holds' ? refutationOf(evidence, index) : undefined;
  return counterexample?.record ?? evidence.searched.highest.get(index);
}

function claimVerdict(evidence: Evidence, index: number): ClaimVerdict {
  const { runner, pool, results, exact, searched } = evidence;
  const claim = runner.underTest.theorem.claims[index];
  const result = results[index];
  const byWorstCase = exact.refuted.get(index)?.reason;
  const isViolated = searched.refuted.has(index) || byWorstCase !== undefined;
  const whyUndecided =
    result.verdict === 'holds' && !isViolated ? (searched.open.get(index) ?? exact.open.get(index)) : undefined;
  const verdict = isViolated ? 'violated' : whyUndecided === undefined ? result.verdict : 'inconclusive';
  const holds = verdict === 'holds' && claim.expected === 'holds';
  const best = searched.highest.get(index) ?? result.best;
  const closest = [...(best ? [best.entry] : []), ...pool.filter(({ origin }) => origin === 'tight')];
  const evidenceOfClaim = {
    entries: [...new Set([...closest, ...pool])],
    worst: exact.worst.filter((record) => record.claim === index),
  };
  const insensitiveConstants = holds ? findInsensitiveConstants(runner, claim, evidenceOfClaim) : [];
  const zeroTerms = holds && runner.effort.isOfUser ? findZeroTerms(runner, claim, evidenceOfClaim.entries) : [];
  return {
    index,
    text: quantifiedText(claim),
    statement: claimStatement(claim),
    relation: claim.is,
    ...(claim.assumes.length > 0 ? { assumes: claim.assumes } : {}),
    verdict,
    expected: claim.expected,
    tightness: tightnessOf(claim, result, highestComparison(evidence, index), searched.farRatios?.get(index)),
    testMethod: result.testMethods.join(', '),
    reason: result.reason ?? byWorstCase ?? whyUndecided,
    flags: result.flags,
    ...(holds && isVacuous(runner, claim, evidenceOfClaim.entries) && { vacuous: true }),
    ...(holds && isLeftSideZero(runner, claim, best, pool) && { leftSideIsZero: true }),
    ...(zeroTerms.length > 0 && { zeroTerms }),
    ...(insensitiveConstants.length > 0 && { insensitiveConstants }),
  };
}

/** Prefers the worst-case function if it violates the claim much earlier, or as early and by much more. */
function clearerCounterexample(met: Violation, worst: Violation): Violation {
  const [steps, fewer] = [met, worst].map(({ record }) => record.at.k ?? 1);
  const [excess, clearer] = [met, worst].map(({ record }) => record.comparison.ratio - 1);
  return fewer < steps / 2 || (fewer <= steps && clearer > 5 * excess) ? worst : met;
}

/**
 * Selects the counterexamples to report, and shrinks them. A violation of a claim that should hold is preferred.
 *
 * @param isForEach - Whether each such claim gets one, and not only the first.
 */
function violationsToReport(
  runner: TestRunner,
  refutations: readonly (Violation | undefined)[],
  isForEach = false,
): (Violation & { claim: number })[] {
  const { claims } = runner.underTest.theorem;
  const all = refutations.flatMap((violation, claim) => (violation ? [{ ...violation, claim }] : []));
  const unexpected = all.filter(({ claim }) => claims[claim].expected === 'holds');
  const selected = isForEach && unexpected.length > 0 ? unexpected : [...unexpected, ...all].slice(0, 1);
  return mapWithinBudget(selected, (violation) => {
    const { record, mode, claim } = violation;
    // Shrinking an example of the theorem or a worst-case function would hide by how much the bound fails.
    if (['tight', 'worst'].includes(record.entry.origin)) return violation;
    // Shrinking by sampling is slow, and a known false claim is refuted in every run of the handbook.
    if (mode === 'sampled' && claims[claim].expected === 'violated') return violation;
    return { ...shrink(runner, claims[claim], violation, runner.effort.shrink), claim };
  });
}
