/** Decides whether a verdict passes or fails a build. */

import type { Verdict } from '../engines/testing/verdict/verdict.ts';

/** What a verdict means for a build: only 'as expected' passes. The other two differ in their exit status. */
export type Standing = 'as expected' | 'wrong' | 'inconclusive';

/** The result of `check`. */
export interface CheckResult extends Verdict {
  /**
   * Whether the command would exit with 0 for this result: every claim holds, every known false claim and every mutant
   * is refuted, and every given proof checks.
   */
  readonly passed: boolean;
}

/**
 * Compares a verdict with the expected one. The status is 'wrong' if a claim has the opposite verdict or a stage fails,
 * and 'inconclusive' if a claim or a stage is undecided. A known false claim is expected to be violated.
 */
export function verdictStatus({ claims, stages }: Verdict): Standing {
  const unexpected = claims.filter(({ verdict, expected }) => verdict !== expected);
  const outcomes = Object.values(stages);
  if (unexpected.some(({ verdict }) => verdict !== 'inconclusive') || outcomes.includes('violated')) return 'wrong';
  return unexpected.length > 0 || outcomes.includes('inconclusive') ? 'inconclusive' : 'as expected';
}

export const hasPassed = (verdict: Verdict): boolean => verdictStatus(verdict) === 'as expected';

/** Adds the field `passed` to a finished verdict. */
export const withPassed = (verdict: Verdict): CheckResult => ({ ...verdict, passed: hasPassed(verdict) });

/**
 * Whether a test that expects the theorem to hold passes: every claim holds, every mutant is killed, and every proof
 * checks.
 */
export const holds = (verdict: Verdict): boolean => verdict.verdict === 'holds' && hasPassed(verdict);
