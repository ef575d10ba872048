/** The options of a check, and the state that its stages share. */

import { STAGES, type Stage } from '../../model/definitions/theorem.ts';
import { type EffortOptions, effortOf } from '../../model/simulation/effort.ts';
import { TestRunner } from '../../model/simulation/run/testRunner.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import type { SearchHelper } from '../testing/stages/searchTasks.ts';
import { Budget } from '../testing/verdict/budget.ts';
import type { StageOutcome } from '../testing/verdict/verdict.ts';
import { type DeterministicOptions, DeterministicStages } from './deterministicStages.ts';

export interface CheckOptions extends EffortOptions, DeterministicOptions {
  readonly seed?: number;
  /** The name of the theorem in suggested commands, such as the path of its file. Default: its id. */
  readonly displayName?: string;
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

/** What the stages of one check share: the test runner, the budget, and the outcomes so far. */
export class CheckContext {
  readonly runner: TestRunner;
  readonly budget: Budget;
  readonly deterministic: DeterministicStages;
  /** What the command that replays a counterexample must repeat. */
  readonly circumstances;
  readonly outcomes = Object.fromEntries(STAGES.map((stage) => [stage, 'not-applicable'])) as Record<
    Stage,
    StageOutcome
  >;
  readonly reasons: Partial<Record<Stage, string>> = {};
  private readonly startTime: number;
  readonly underTest: TheoremUnderTest;
  readonly options: CheckOptions;

  constructor(underTest: TheoremUnderTest, options: CheckOptions) {
    this.underTest = underTest;
    this.options = options;
    const { seed = 1, level = 'default', runs, displayName = underTest.id } = options;
    const effort = effortOf(options);
    this.startTime = options.now?.() ?? 0;
    this.circumstances = { seed, level, runs, displayName };
    this.runner = new TestRunner(underTest, seed, effort);
    this.budget = new Budget(effort);
    this.deterministic = new DeterministicStages(this.runner, level, options);
  }

  /** Reports that a step starts. */
  announce(step: string): void {
    this.options.onStage?.(step);
  }

  /** Records the outcome of a stage, and reports it if the stage applies. */
  finish(stage: Stage, { outcome, why }: { outcome: StageOutcome; why?: string }, detail?: string): void {
    this.outcomes[stage] = outcome;
    if (why) this.reasons[stage] = why;
    if (outcome !== 'not-applicable') this.options.onStageEnd?.(stage, outcome, detail);
  }

  elapsedSeconds(): number {
    const time = this.options.now?.() ?? 0;
    return (time - this.startTime) / 1000;
  }
}
