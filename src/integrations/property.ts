/** Theorems as fast-check properties. The types of the package's root must not need this file. */

import * as fc from 'fast-check';
import { check } from '../api/check.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from '../api/handbook.ts';
import { narrowTests } from '../api/narrowTests.ts';
import { withReachableRanges } from '../api/reachableRanges.ts';
import { originalOf } from '../api/theoremAt.ts';
import type { CheckResult } from '../api/verdictStatus.ts';
import { InstanceError } from '../common/errors.ts';
import { joinSections } from '../common/layout.ts';
import { type DrawResult, drawnEntry, testDraw } from '../engines/check/testDraw.ts';
import { findDeparture } from '../engines/iterates/departure.ts';
import { buildCounterexample } from '../engines/testing/confirm/counterexample.ts';
import type { Counterexample } from '../engines/testing/verdict/verdict.ts';
import type { Claim } from '../model/definitions/claim.ts';
import { ClaimTestCases, firstDraw } from '../model/simulation/cases/claimTestCases.ts';
import { extremalPopulations } from '../model/simulation/cases/extremalPopulations.ts';
import { NoTestCase } from '../model/simulation/cases/generateTestCase.ts';
import { caseEntries } from '../model/simulation/cases/testCasePool.ts';
import { takeUncompared } from '../model/simulation/compare/uncompared.ts';
import type { LoadedTheorem } from '../model/simulation/setup/registry.ts';
import type { TestCase } from '../model/simulation/setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement } from '../model/simulation/text/describe.ts';
import { counterexampleLines } from '../output/format/counterexample.ts';
import { caveats } from '../output/format/evidence.ts';
import { departureSections, explainSolver } from '../output/format/iterate.ts';

/** The options of {@link property}. */
export interface PropertyOptions extends UserDefinitions {
  /** The seed of `check`, and of the runs of a random method. fast-check's own seed chooses the draws. Default 1. */
  readonly seed?: number;
}

/** The draw that reports a failure of `check`, counted from 0. Others come first, since fast-check shrinks those. */
const SEARCH_DRAW = 9;

/** Undecided draws are discarded up to this number, plus three for each decided one. Then `check` alone decides. */
const DISCARDED_DRAWS = 30;

/** A value of a property. With `searchSeed`, its own test case is followed by `check` with that seed. */
type Draw = TestCase & { readonly searchSeed?: number };

/** What fast-check is doing with a property. A failure that is not due to the draw's own test case is `final`. */
type Phase = 'drawing' | 'shrinking' | 'shrinking a violation' | 'final';

type Property = ReturnType<typeof fc.property<[TestCase]>>;

/**
 * Returns a theorem as a fast-check property: its claims hold on every test case that satisfies its hypotheses.
 *
 * The first draws are the theorem's own examples. Each other draw is a random problem with the assumptions of one
 * claim. The property also runs `check`, with its worst cases and searches, and fails whenever that does. A
 * violation is confirmed in high precision or by a statistical test. A NaN, or an excess that cannot be confirmed,
 * fails as "inconclusive".
 *
 * A draw has a budget of about five seconds of work, apart from the confirmation of an excess. If it decides nothing,
 * it is discarded as by `fc.pre`.
 *
 * @throws {@link InstanceError} if the theorem has only known false claims.
 * @example
 * await fc.assert(property('gd/pl-linear'), { numRuns: 500 });
 */
export function property<Id extends string>(
  theorem: TheoremInput<Id>,
  options: PropertyOptions = {},
): ReturnType<typeof fc.property<[TestCase]>> {
  const loaded = withReachableRanges(resolveTheorem(theorem, options, ['seed']));
  const { id, library } = loaded;
  const underTest = theoremUnderTest(id, narrowTests(loaded), library);
  const { claims, asymptoticClaims, worstCaseClaims } = underTest.theorem;
  const asserted = claims.filter(({ expected }) => expected === 'holds');
  if (asserted.length + asymptoticClaims.length + worstCaseClaims.length === 0)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: 'the theorem has only claims that are known to be false',
      advice: 'Use `check`, or the matcher toBeViolated.',
    });
  const subject = new Subject(loaded, underTest, options.seed ?? 1);
  const arbitrary = asserted.length > 0 ? drawsOf(underTest, asserted) : undefined;
  // An O(...) claim or a claim without a test case leaves nothing to draw.
  const empty = fc.constant({ instance: {}, parameters: {} });
  if (!arbitrary) return fc.property<[TestCase]>(empty, (draw) => printingFailure(draw, () => subject.search()));
  return new TheoremProperty(subject, arbitrary);
}

/**
 * Makes a draw that fails print as its report. fast-check puts the draw into its message, and the error only into the
 * `cause`, which a notebook does not show.
 */
function printingFailure(draw: Draw, test: () => void): void {
  try {
    test();
  } catch (error) {
    if (error instanceof Error && !fc.PreconditionFailure.isFailure(error))
      Object.defineProperty(draw, fc.toStringMethod, { value: () => `\n${error.message}\n`, configurable: true });
    throw error;
  }
}

function drawsOf(underTest: TheoremUnderTest, claims: readonly Claim[]): ClaimTestCases | undefined {
  try {
    const arbitrary = new ClaimTestCases(underTest, claims, true);
    return firstDraw(arbitrary) && arbitrary;
  } catch (error) {
    if (error instanceof NoTestCase) return undefined;
    throw error;
  }
}

/** The theorem of a property, with its one `check` and the messages of its failures. */
class Subject {
  private result?: CheckResult;
  private readonly warned = new Set<string>();
  private readonly loaded: LoadedTheorem;
  readonly underTest: TheoremUnderTest;
  readonly seed: number;

  constructor(loaded: LoadedTheorem, underTest: TheoremUnderTest, seed: number) {
    this.loaded = loaded;
    this.underTest = underTest;
    this.seed = seed;
  }

  /** The result of `check`. The mutants and ablations of the handbook say nothing about the user's work. */
  get verdict(): CheckResult {
    if (this.result) return this.result;
    const { loaded, seed } = this;
    const tested = loaded.isUserTheorem
      ? loaded
      : { ...loaded, theorem: { ...loaded.theorem, mutants: [], ablations: [] } };
    this.result = check(tested, { seed });
    if (this.result.passed) for (const caveat of caveats(this.result)) this.warn(caveat);
    return this.result;
  }

  /** @throws unless the theorem passes `check`. */
  search(): void {
    const { verdict, seed } = this;
    if (verdict.passed) return;
    const isViolated = verdict.claims.some(({ verdict, expected }) => verdict === 'violated' && expected === 'holds');
    const departure = verdict.counterexample && this.departureOn(verdict.counterexample);
    const origin =
      `${isViolated ? 'violated' : 'inconclusive'}: found by the searches of check, and not on a draw of fast-check.\n` +
      `To repeat it, call check(theorem, { seed: ${seed} }).`;
    throw new Error(`${origin}\n\n${explainSolver({ name: verdict.title, verdict, departure })}`);
  }

  /** Writes the message of a failed draw. fast-check adds its seed and path. */
  describe({ claim, violation, reason }: DrawResult): string {
    const { underTest, seed, loaded } = this;
    const statement = claimStatement(underTest.theorem.claims[claim]);
    const origin = "Found by fast-check's draws. To repeat it, pass the seed and the path that it prints to fc.assert.";
    if (!violation) return [`inconclusive: ${statement}`, reason, origin].join('\n');
    const settings = { seed, displayName: loaded.displayName ?? loaded.id, level: 'default' };
    const found = buildCounterexample(underTest, { ...violation, claim }, settings);
    const departure = this.departureOn(found);
    const lines = counterexampleLines('Counterexample', departure?.counterexample ?? found);
    return joinSections([
      [`violated: ${statement}`, ...lines],
      ...(departure ? departureSections(departure) : []),
      [origin],
    ]);
  }

  warn(message: string): void {
    if (!this.warned.has(message)) console.warn(`${this.underTest.theorem.title}: ${message}`);
    this.warned.add(message);
  }

  private departureOn(counterexample: Counterexample): ReturnType<typeof findDeparture> {
    return findDeparture(this.loaded, counterexample, originalOf(this.loaded.theorem)?.theorem);
  }
}

/**
 * The property of a theorem. `fc.property` alone cannot express it, because the kind of a draw depends on its number,
 * which an arbitrary is not told.
 */
class TheoremProperty implements Property {
  private readonly plain: ReturnType<typeof fc.property<[Draw]>>;
  private readonly examples: readonly TestCase[];
  private counts = { decided: 0, discarded: 0 };
  private phase: Phase = 'drawing';
  private hasWarned = false;
  private readonly subject: Subject;

  constructor(subject: Subject, arbitrary: ClaimTestCases) {
    this.subject = subject;
    const { underTest, seed } = subject;
    const examples = [...caseEntries(underTest, underTest.theorem.tight), ...extremalPopulations(underTest, seed)];
    this.examples = examples.map(({ testCase }) => testCase);
    this.plain = fc.property(arbitrary, (draw: Draw) => printingFailure(draw, () => this.test(draw)));
  }

  generate(random: fc.Random, runId?: number): fc.Value<[Draw]> {
    this.phase = 'drawing';
    if (runId === 0) this.counts = { decided: 0, discarded: 0 };
    const [testCase] = this.plain.generate(random, runId).value;
    return new fc.Value([this.drawAt(runId, testCase)], undefined);
  }

  shrink({ value: [draw] }: fc.Value<[Draw]>): ReturnType<fc.Arbitrary<[Draw]>['shrink']> {
    if (this.phase === 'final' || this.examples.includes(draw)) return [].values();
    if (this.phase === 'drawing') this.phase = 'shrinking';
    return this.plain.shrink(new fc.Value([testCaseOf(draw)], undefined));
  }

  run(...args: Parameters<Property['run']>): ReturnType<Property['run']> {
    return this.plain.run(...args);
  }

  /** Chooses between an example, the search, and the random test case itself. */
  private drawAt(index: number | undefined, testCase: TestCase): Draw {
    // With `unbiased`, fast-check does not number its draws. The first of them runs the search.
    if (index === undefined || index === SEARCH_DRAW) return { ...testCase, searchSeed: this.subject.seed };
    return index < Math.min(this.examples.length, SEARCH_DRAW) ? this.examples[index] : testCase;
  }

  /** The predicate: it throws if a claim fails, and discards a draw that decides nothing. */
  private test(draw: Draw): void {
    const { subject, counts } = this;
    const results = testDraw(subject.underTest, subject.seed, drawnEntry(testCaseOf(draw)));
    this.warnOfUncomparedIterations();
    const violated = results.find(({ outcome }) => outcome === 'violated');
    if (violated) this.fail(violated, 'shrinking a violation');
    const excess = results.find(({ outcome }) => outcome === 'excess');
    // A counterexample from the search says more than an inconclusive draw.
    const isInDoubt = this.phase === 'drawing' && excess !== undefined;
    if (isInDoubt ? subject.verdict.verdict === 'violated' : draw.searchSeed !== undefined) this.search();
    // Shrinking must not replace a counterexample with a test case that is only inconclusive.
    if (excess && this.phase !== 'shrinking a violation') this.fail(excess, 'shrinking');
    if (this.phase !== 'drawing') return;
    // If `check` fails, no draw counts as a run. So the draw that reports it is reached with any `numRuns`.
    fc.pre(subject.verdict.passed);
    if (results.some(({ outcome }) => outcome === 'holds')) counts.decided++;
    else fc.pre(counts.discarded++ >= DISCARDED_DRAWS + 3 * counts.decided);
  }

  private search(): void {
    if (!this.subject.verdict.passed) this.phase = 'final';
    this.subject.search();
  }

  private fail(failure: DrawResult, nextPhase: Phase): never {
    this.phase = nextPhase;
    throw new Error(this.subject.describe(failure));
  }

  private warnOfUncomparedIterations(): void {
    const lines = takeUncompared(this.subject.underTest.theorem);
    if (!this.hasWarned) for (const line of lines) this.subject.warn(line);
    this.hasWarned ||= lines.length > 0;
  }
}

const testCaseOf = ({ searchSeed: _, ...testCase }: Draw): TestCase => testCase;
