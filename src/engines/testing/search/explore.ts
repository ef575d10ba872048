/** Runs the adversarial search by itself, in independent rounds, for `check --budget`. */

import { InstanceError } from '../../../common/errors.ts';
import { leadOf } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { caseEntries } from '../../../model/simulation/cases/testCasePool.ts';
import { auditTestCase } from '../../../model/simulation/cases/validateScenario.ts';
import type { ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import { type EffortOptions, effortOf } from '../../../model/simulation/effort.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { Library } from '../../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement } from '../../../model/simulation/text/describe.ts';
import { buildCounterexample } from '../confirm/counterexample.ts';
import { shrink } from '../shrinking/shrink.ts';
import { Budget } from '../verdict/budget.ts';
import { describeCase } from '../verdict/describeTestCase.ts';
import type { CaseDescription, Counterexample, Outcome, TightnessRecord } from '../verdict/verdict.ts';
import { search, targets, whyNoSearch } from './search.ts';

export interface ExploreOptions extends Pick<EffortOptions, 'level'> {
  readonly seed?: number;
  /** Rounds start from different test cases, and are independent of each other. */
  readonly round?: number;
  /** The number of evaluations in this round. */
  readonly evaluations?: number;
  readonly displayName?: string;
}

/** The largest measured/bound that one round of the adversarial search found. */
export interface Exploration {
  readonly schema: 'boundlab/search@1';
  readonly id: string;
  readonly round: number;
  readonly evaluations: number;
  /**
   * `violated` needs confirmation in high precision, or a float64 excess far above rounding. An unconfirmed excess is
   * `inconclusive`.
   */
  readonly verdict: Outcome;
  readonly reason?: string;
  readonly best: TightnessRecord | null;
  /** The claim of `best`, in its author's notation. */
  readonly statement?: string;
  /** The test case of `best`. */
  readonly description?: CaseDescription;
  readonly counterexample?: Counterexample;
}

/**
 * Runs one round of the adversarial search for the largest measured/bound.
 *
 * @throws InstanceError if no claim of the theorem has such a ratio.
 */
export function explore(id: string, theorem: Theorem, library: Library, options: ExploreOptions = {}): Exploration {
  const { seed = 1, level = 'default', round = 0, evaluations = 500, displayName = id } = options;
  const underTest = theoremUnderTest(id, theorem, library);
  const runner = new TestRunner(underTest, seed, effortOf({ level }));
  const goals = targets(theorem.claims);
  if (goals.length === 0)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `the adversarial search does not apply: ${whyNoSearch(theorem)}`,
      advice: 'Run `boundlab check` without --budget.',
    });
  const examples = round === 0 ? caseEntries(underTest, theorem.tight) : [];
  const { highest, refuted, open } = search(runner, goals, { work: evaluations, seen: examples, round });
  const header = { schema: 'boundlab/search@1' as const, id, round, evaluations };
  const described = (best: TightnessRecord | null): Pick<Exploration, 'best' | 'statement' | 'description'> =>
    best
      ? {
          best,
          statement: claimStatement(theorem.claims[best.claim]),
          description: {
            ...describeCase(underTest, { instance: best.instance, parameters: best.params } as TestCase),
            ...leadOf(theorem.claims[best.claim]),
          },
        }
      : { best };
  for (const { index, claim } of goals) {
    const violation = refuted.get(index);
    if (!violation) continue;
    const small = new Budget(runner.effort).run('shrinking', () =>
      shrink(runner, claim, violation, runner.effort.shrink),
    );
    auditTestCase(underTest, small.record.entry.testCase);
    const counterexample = buildCounterexample(underTest, { ...small, claim: index }, { seed, level, displayName });
    return { ...header, verdict: 'violated', ...described(recordOf(index, small.record)), counterexample };
  }
  const found = [...highest].map(([index, record]) => recordOf(index, record));
  const best = found.reduce<TightnessRecord | null>((a, b) => (a && a.ratio >= b.ratio ? a : b), null);
  const [reason] = open.values();
  return reason === undefined
    ? { ...header, verdict: 'holds', ...described(best) }
    : { ...header, verdict: 'inconclusive', reason, ...described(best) };
}

function recordOf(claim: number, { comparison, entry, at }: ComparisonRecord): TightnessRecord {
  const { instance, parameters: params } = entry.testCase;
  return { ratio: comparison.ratio, claim, scenario: entry.scenario, instance, params, at };
}
