/** Divides the total work of a check among its parts, and records which of them are cut short. */

import { type Budgeted, withBudget } from '../../common/work.js';
import type { Effort } from '../../model/simulation/effort.js';
import type { BudgetPart } from './verdict.js';

/** The fractions of the total. A part that finishes early passes nothing on, so the parts can run in any order. */
const SHARES: Readonly<Record<BudgetPart, number>> = {
  'random tests': 0.25,
  'search at large sizes': 0.1,
  'adversarial search': 0.2,
  'O(...) claims': 0.2,
  'mutation tests': 0.2,
  shrinking: 0.03,
  warnings: 0.02,
  // Like a confirmation, this comes on top of the total. Without a suspect, only `effort.longRuns` of it is used.
  'long runs': 0.2,
};

export const shareOf = ({ work }: Effort, part: BudgetPart): number => SHARES[part] * work;

/**
 * The fractions of the total that one repetition in high precision may use. They may exceed the share of the part that
 * found the excess, so that a counterexample is not lost because it was found late.
 */
const CONFIRMATION = { clear: 0.2, marginal: 0.02 };

/** @param isClear - Whether the excess is far above the usual rounding errors, and is all the evidence there is. */
export const confirmationLimit = ({ work }: Effort, isClear: boolean): number =>
  CONFIRMATION[isClear ? 'clear' : 'marginal'] * work;

/** The budget of one check. */
export class Budget {
  private readonly cut = new Set<BudgetPart>();

  constructor(private readonly effort: Effort) {}

  /** Runs a part within its share. */
  run<T>(part: BudgetPart, compute: () => T): T {
    return this.record(part, withBudget(shareOf(this.effort, part), compute));
  }

  /** Unwraps a result that was computed within the share of a part, possibly by another thread. */
  record<T>(part: BudgetPart, { value, isCutShort }: Budgeted<T>): T {
    if (isCutShort) this.cut.add(part);
    return value;
  }

  get cutShort(): BudgetPart[] {
    return [...this.cut];
  }
}
