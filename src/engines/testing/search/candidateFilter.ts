/**
 * Tests the best test cases that the adversarial search finds for a claim about an expectation or a probability.
 *
 * The search estimates the ratio mean/bound from a few runs, so its best test cases may only be lucky. They are kept
 * here as candidates, estimated again, and finally tested on independent runs. Budgets are in typical test
 * cases (`WORK_PER_TEST_CASE`).
 */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { withBudget, workLeft } from '../../../common/work.ts';
import { averagedIn, type Claim } from '../../../model/definitions/claim.ts';
import { describeFailedAudit } from '../../../model/simulation/cases/validateScenario.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { MAX_TESTS } from '../../../model/simulation/samplingSchedule.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import { hash } from '../../../numerics/random.ts';
import { attempt } from '../proposals/attempt.ts';
import { estimateRatios, testBySampling } from '../sampling/sampled.ts';
import { confirming } from '../verdict/budget.ts';
import type { ClaimResult, Violation } from '../verdict/claimResult.ts';

/** The number of runs in the first estimate of a sampled test case. */
export const PILOT_SAMPLE = 32;
/** The rounds of successive halving: how many candidates are estimated again, and on how many new runs at most. */
const ROUNDS = [
  { survivors: 8, maxRuns: 256 },
  { survivors: 3, maxRuns: 2048 },
] as const;
/** A candidate is tested if mean/bound minus one standard error exceeds this. */
const MIN_RATIO = 0.9;
/** The work of one test. For a candidate above its bound, it comes on top of that of the search. */
const TEST_WORK = 1000;
const MIN_RUNS = 2048;

/** A test case and its estimated ratio. `late` says whether that ratio is from the later iterations of the run. */
interface Candidate {
  readonly testCase: TestCase;
  readonly late: boolean;
  readonly ratio: number;
  /** The counted work of one run. */
  readonly workPerRun: number;
}

/**
 * The best candidates for one sampled claim. Their estimates are biased by the selection, so they are estimated again,
 * and the winners are tested on runs that the search has not seen. The test is therefore valid however long the search
 * was.
 *
 * Many bounds are attained after one iteration. Late candidates are stored separately, or those early ones would
 * displace them.
 */
export class CandidateFilter {
  private readonly candidates = { early: new Map<string, Candidate>(), late: new Map<string, Candidate>() };
  private tests = 0;
  private readonly runner: TestRunner;
  private readonly target: { readonly index: number; readonly claim: Claim };
  /** The iteration from which a comparison counts as late. */
  private readonly middle: number;

  constructor(runner: TestRunner, target: { readonly index: number; readonly claim: Claim }, middle: number) {
    this.runner = runner;
    this.target = target;
    this.middle = middle;
  }

  keep(candidate: Candidate): void {
    const candidates = candidate.late ? this.candidates.late : this.candidates.early;
    candidates.set(JSON.stringify(candidate.testCase), candidate);
    if (candidates.size <= ROUNDS[0].survivors) return;
    const [lowest] = [...candidates].reduce((a, b) => (b[1].ratio < a[1].ratio ? b : a));
    candidates.delete(lowest);
  }

  /** Tests the best candidates since the last call. The new estimates take about `work`. */
  testCandidates(work: number): { readonly violation?: Violation; readonly open?: string } {
    const finalists = [this.candidates.early, this.candidates.late].flatMap((candidates) => {
      let remaining = [...candidates.values()];
      candidates.clear();
      for (const { survivors, maxRuns } of ROUNDS) {
        const each = work / 2 / ROUNDS.length / survivors;
        remaining = highest(remaining)
          .slice(0, survivors)
          .map((candidate) => {
            const runs = Math.min(maxRuns, Math.floor(each / candidate.workPerRun));
            return runs > PILOT_SAMPLE ? { ...candidate, ratio: this.reestimate(candidate, runs) } : candidate;
          });
      }
      return highest(remaining).slice(0, 1);
    });
    let open: string | undefined;
    for (const candidate of highest(finalists)) {
      if (this.tests >= MAX_TESTS.adversarialSearch / 2 || !(candidate.ratio > MIN_RATIO)) break;
      const test = () => attempt(() => this.test(candidate));
      const found = candidate.ratio > 1 ? confirming(this.runner.effort, test) : withBudget(workLeft() / 2, test).value;
      if (found?.outcome !== 'violated' && found?.outcome !== 'excess') continue;
      const failedAudit = describeFailedAudit(this.runner.underTest, candidate.testCase);
      if (found.violation && !failedAudit) return { violation: found.violation };
      open ??= failedAudit ?? found.reason;
    }
    return { open };
  }

  private reestimate({ testCase, late }: Candidate, runs: number): number {
    const { underTest, seed, effort } = this.runner;
    const { claim } = this.target;
    const independent = new TestRunner(underTest, hash(seed, 'sieve', runs), effort);
    const estimates = attempt(() => estimateRatios(independent, claim, entryOf(testCase), runs)) ?? [];
    return Math.max(
      -1,
      maxOf(estimates.flatMap(({ ratio, at }) => ((at.k ?? 0) > this.middle === late ? [ratio] : []))),
    );
  }

  private test({ testCase, workPerRun }: Candidate): ClaimResult | undefined {
    const { underTest, seed, effort } = this.runner;
    const { index, claim } = this.target;
    // An exact expectation needs no statistical test.
    if (
      claim.quantifier.kind === 'in-expectation' &&
      !(this.runner.exact(testCase, averagedIn(claim)) instanceof UnsupportedError)
    )
      return undefined;
    const affordable = Math.round(TEST_WORK / workPerRun);
    const runs = Math.max(MIN_RUNS, Math.min(effort.reserve, affordable));
    const independent = new TestRunner(underTest, hash(seed, 'sifted', index, this.tests++), {
      ...effort,
      cap: runs,
      reserve: runs,
      utmost: runs,
    });
    return testBySampling(independent, claim, [entryOf(testCase)], 1, 'suspect');
  }
}

function highest(all: readonly Candidate[]): Candidate[] {
  return all.toSorted((a, b) => b.ratio - a.ratio);
}

function entryOf(testCase: TestCase): LabeledTestCase {
  return { testCase, scenario: scenarioLabel(testCase.instance), origin: 'drawn' };
}
