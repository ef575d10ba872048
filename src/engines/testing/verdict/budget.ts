/** Divides the total work of a check among its parts, and records which of them are cut short. */

import { withBudget, withExtraBudget, workDone, workLeft } from '../../../common/work.ts';
import type { Effort } from '../../../model/simulation/effort.ts';
import { LEVELS } from '../../../model/simulation/effort.ts';
import type { BudgetPart } from './verdict.ts';

/** The fractions of the total. */
const SHARES: Readonly<Record<BudgetPart, number>> = {
  'random tests': 0.25,
  'O(...) claims': 0.2,
  'mutation tests': 0.2,
  shrinking: 0.03,
  warnings: 0.02,
};

/**
 * The fractions of the total that one repetition in high precision may use. They may exceed the share of the part that
 * found the excess, so that a counterexample is not lost because it was found late.
 */
const CONFIRMATION = { clear: 0.2, marginal: 0.02 };

/** @param isClear - Whether the excess is far above the usual rounding errors, and is all the evidence there is. */
export const confirmationBudget = ({ work }: Effort, isClear: boolean): number =>
  CONFIRMATION[isClear ? 'clear' : 'marginal'] * work;

/** The work for following up a ratio that grows, or a test that is vacuous. It comes on top of the shares. */
export const followUpBudget = ({ work }: Effort): number => 0.1 * work;

/** The fractions of the total for one random test case. They are the same in a quick check. */
const ONE_TEST_CASE = { 'smallest sample': 0.001, enumeration: 0.005 };

export const budgetOfTestCase = ({ level }: Effort, use: keyof typeof ONE_TEST_CASE): number =>
  ONE_TEST_CASE[use] * LEVELS[level].work;

/** Tests a suspect. That work comes on top of the share of the search that found it. */
export const confirming = <T>(effort: Effort, test: () => T): T =>
  withExtraBudget(confirmationBudget(effort, true), test);

/** The budget of one check. */
export class Budget {
  private readonly work = new Map<BudgetPart, number>();
  private readonly cut = new Set<BudgetPart>();
  private readonly effort: Effort;

  constructor(effort: Effort) {
    this.effort = effort;
  }

  /** The work of the parts so far. */
  get spent(): number {
    return this.work.values().reduce((sum, work) => sum + work, 0);
  }

  /**
   * Runs a part within its share. If the caller limits the whole check, half of the rest is kept for later parts.
   *
   * @param finished - Parts that will not run again. What they have left of their shares is added.
   */
  run<T>(part: BudgetPart, compute: () => T, finished: readonly BudgetPart[] = []): T {
    const shareOf = (name: BudgetPart): number => SHARES[name] * this.effort.work;
    const left = finished.reduce((sum, other) => sum + Math.max(0, shareOf(other) - (this.work.get(other) ?? 0)), 0);
    const start = workDone();
    const { value, isCutShort } = withBudget(Math.min(shareOf(part) + left, workLeft() / 2), compute);
    if (isCutShort) this.cut.add(part);
    this.work.set(part, (this.work.get(part) ?? 0) + workDone() - start);
    return value;
  }

  get cutShort(): BudgetPart[] {
    return [...this.cut];
  }
}
