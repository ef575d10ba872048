/**
 * Tests a theorem on one test case at a time, as a fast-check property does, with the rule of `check` for undecided
 * results.
 */

import { mapWithinBudget, WORK_PER_SECOND, withBudget } from '../../common/work.js';
import { effortOf } from '../../model/simulation/effort.js';
import type { TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { drawPool } from '../../model/simulation/testCasePool.js';
import { type LabeledTestCase, TestRunner } from '../../model/simulation/testRunner.js';
import { type ClaimOutcome, type ClaimResult, lacksRuns, lacksTestCase } from '../testing/claimResult.js';
import { MIN_RESOLVED_FRACTION } from '../testing/sampled.js';
import { testClaim, testExactMeans } from '../testing/testClaim.js';
import { hasContradiction, isProved, type ProofStage, proofStage } from './proofStage.js';

/** The budget of one draw. It equals that of all random tests of a quick check. */
export const DRAW_WORK = 5 * WORK_PER_SECOND;
/**
 * The largest sample unless it speaks against the claim. A tight bound on the square of a normal variable needs this
 * many runs.
 */
const RUNS = 16384;
/**
 * No claim is given up before this many undecided draws. If half of the draws decide, chance causes this about once in
 * 1,000 tests.
 */
const MIN_UNDECIDED_DRAWS = 30;

type DrawResult = ClaimResult & { readonly claim: number };

/** The outcome with which a claim fails a property, and the index of the claim. */
export type FailedClaim = ClaimOutcome & { readonly claim: number };

/** The tests of the claims that should hold, with the counts of their decided and undecided draws. */
export class DrawTests {
  private readonly counts = new Map<number, { decided: number; undecided: number; inapplicable: number }>();
  /** The claims that pass by their proofs, since too few draws decide them. */
  private readonly settled = new Set<number>();
  private readonly exactMeans = new Map<number, ReturnType<typeof testExactMeans>>();
  private proofs?: ProofStage;

  constructor(
    private readonly underTest: TheoremUnderTest,
    private readonly seed: number,
    private readonly warn: (message: string) => void,
  ) {}

  /** Tests each claim on one test case, within the budget of a draw. */
  test(entry: LabeledTestCase): DrawResult[] {
    const { underTest, seed } = this;
    const effort = effortOf({});
    const shortRunner = new TestRunner(underTest, seed, { ...effort, reserve: RUNS, utmost: RUNS });
    // With the same seed, the longer sample continues the same sequential test.
    const longRunner = new TestRunner(underTest, seed, effort);
    const claims = [...underTest.theorem.claims.entries()].filter(([, { expected }]) => expected === 'holds');
    const testAll = () =>
      mapWithinBudget(claims, ([index, claim]) => {
        const first = testClaim(shortRunner, claim, [entry]);
        const runs = first.sampled?.runs ?? 0;
        const needsMoreRuns =
          runs >= RUNS && !first.violation && (first.outcome === 'excess' || first.sampled?.isSuspect);
        const second = needsMoreRuns ? testClaim(longRunner, claim, [entry]) : first;
        // The budget may end the second sample early, which must not hide an excess.
        const result = (second.sampled?.runs ?? 0) > runs ? second : first;
        return { claim: index, ...result };
      });
    return withBudget(DRAW_WORK, testAll).value;
  }

  /**
   * Counts the results of a draw. Returns an unproved claim of which too few draws were decided, or whose heavy tail
   * exact expectations do not excuse, if there is one.
   */
  count(results: readonly DrawResult[]): FailedClaim | undefined {
    for (const result of results.filter(({ claim }) => !this.settled.has(claim))) {
      const { claim, outcome } = result;
      if (outcome === 'heavy tail' && !this.hasProof(claim)) {
        const { direct, isSupported } = this.exactMeansOf(claim);
        if (!isSupported) return direct?.outcome === 'violated' ? { ...direct, claim } : result;
      }
      const reason = this.whyGivenUp(result);
      if (reason === undefined) continue;
      if (this.hasProof(claim)) {
        this.settled.add(claim);
        this.warn(`only the proof supports claim ${claim}; ${reason}`);
      }
      // A false condition costs no sample, so fast-check's own limit on discarded draws suffices for it.
      else if (lacksRuns(result)) return { claim, outcome: 'imprecise', reason };
    }
    return undefined;
  }

  /** Tests whether a draw counts as a run. Otherwise it is discarded. */
  isDecided(results: readonly DrawResult[]): boolean {
    const open = results.filter(({ claim }) => !this.settled.has(claim));
    return open.length === 0 || open.some(({ outcome }) => outcome === 'holds');
  }

  reset(): void {
    this.counts.clear();
    this.settled.clear();
  }

  private whyGivenUp(result: DrawResult): string | undefined {
    const { claim, outcome, reason } = result;
    const counts = this.counts.get(claim) ?? { decided: 0, undecided: 0, inapplicable: 0 };
    this.counts.set(claim, counts);
    if (outcome === 'holds') {
      counts.decided++;
      return undefined;
    }
    counts[lacksRuns(result) && !lacksTestCase(result) ? 'undecided' : 'inapplicable']++;
    // As in `check`, one decided draw excuses all those with a false condition or a negligible measure.
    const undecided = counts.undecided + (counts.decided === 0 ? counts.inapplicable : 0);
    const total = counts.decided + undecided;
    if (undecided < MIN_UNDECIDED_DRAWS || counts.decided >= MIN_RESOLVED_FRACTION * total) return undefined;
    return `${undecided} of ${total} draws were undecided; in the last, ${reason}`;
  }

  /** Compares a claim with the exact expectations that a quick check computes. */
  private exactMeansOf(index: number): ReturnType<typeof testExactMeans> {
    if (!this.exactMeans.has(index)) {
      const { underTest, seed } = this;
      const runner = new TestRunner(underTest, seed, effortOf({ quick: true }));
      const test = () =>
        testExactMeans(runner, underTest.theorem.claims[index], drawPool(underTest, seed, runner.effort));
      this.exactMeans.set(index, withBudget(DRAW_WORK, test).value);
    }
    return this.exactMeans.get(index)!;
  }

  private hasProof(index: number): boolean {
    this.proofs ??= proofStage(this.underTest.theorem, []);
    return isProved(this.proofs, index) && !hasContradiction(this.underTest, index);
  }
}
