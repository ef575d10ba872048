/** Decides how close a bound is to being attained, by one rule for the report of `check` and the matchers. */

import { maxOf } from '../common/arrays.ts';
import type { Verdict } from '../engines/testing/verdict/verdict.ts';

/** Returns whether a ratio measured/bound equals 1 up to a relative error of 1e-6. */
export const isAttained = (ratio: number): boolean => Math.abs(ratio - 1) <= 1e-6;

/** Inverts bound/worst, which is not a finite number if the worst case is 0. */
export const worstOverBound = (boundOverWorst: number): number =>
  Number.isFinite(boundOverWorst) ? 1 / boundOverWorst : 0;

/**
 * Returns the largest measured/bound that a run or an exact worst case attains. Relaxations do not count, because no
 * function may attain them. Neither does the worst difference of the two sides, which is 0 for a run at rest.
 */
export function largestRatio({ claims, tightness, worstCases }: Verdict): number {
  const exact = worstCases
    .filter(({ relaxationReason, isDifference }) => relaxationReason === undefined && !isDifference)
    .map(({ boundOverWorst }) => worstOverBound(boundOverWorst));
  return Math.max(tightness?.ratio ?? 0, maxOf(claims.map((claim) => claim.tightness ?? 0)), maxOf(exact));
}

export const allClaimsHold = ({ claims }: Verdict): boolean => claims.every(({ verdict }) => verdict === 'holds');

/**
 * Returns whether every claim holds and the largest measured/bound is at least `ratio`.
 *
 * @param ratio - Default: 1, up to the error that {@link isAttained} allows.
 */
export function isTight(verdict: Verdict, ratio?: number): boolean {
  if (!allClaimsHold(verdict)) return false;
  const largest = largestRatio(verdict);
  return ratio === undefined ? isAttained(Math.min(largest, 1)) : largest >= ratio;
}
