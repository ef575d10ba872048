/**
 * Decides when a side that is NaN or infinite leaves a claim inconclusive, and when its run is only discarded.
 *
 * A step of Shampoo has a spectral norm of at most eta. On a saddle the gradient G grows, until rounding gives
 * eps*I + G*G' a negative eigenvalue, whose root is NaN. That says nothing against thousands of comparisons that hold.
 * But sqrt(1 - k/100) is NaN in every long run, and a gap that overflows has exceeded any finite bound.
 */

import type { Claim } from '../../../model/definitions/claim.ts';
import type { ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';

/** More runs than this, in the random tests or in the searches, point to a fault of the statement. */
const MAX_DISCARDED_RUNS = 3;
const DECIDED_PER_DISCARDED_RUN = 1000;

/**
 * Tests whether the claim has held after some steps of a run, and then got a side that is not finite and is no excess.
 *
 * @param run - All comparisons of the run, in the order of the iterations.
 */
export function breaksDownLate({ is }: Claim, run: readonly ComparisonRecord[]): boolean {
  const first = run.findIndex(({ comparison }) => comparison.outcome === 'undefined');
  if (first < 0) return false;
  const { left, right } = run[first].comparison;
  // Such a run is not discarded if the claim is about being finite: `gap <= 5` fails when the gap overflows, and a
  // bound that has overflowed needs more digits to be compared.
  const isAboutFiniteness = (left === Infinity && is !== '>=') || Math.abs(right) === Infinity;
  const hasHeld = run.slice(0, first).some(({ comparison, at }) => comparison.outcome === 'holds' && (at.k ?? 0) > 0);
  return hasHeld && !isAboutFiniteness;
}

/** Tests whether so many runs that break down late are rare enough to be discarded. */
export const areOutweighed = (runs: number, decidedComparisons: number): boolean =>
  runs <= MAX_DISCARDED_RUNS && decidedComparisons >= DECIDED_PER_DISCARDED_RUN * runs;
