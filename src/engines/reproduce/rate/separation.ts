/**
 * Decides whether a bound separates a method from its ablation: on one problem, the method satisfies the bound at every
 * point, and the ablation ends clearly above it.
 */

import type { Experiment } from '../experiment/experiment.ts';
import { inconclusive, type Judgment, threeDigits } from '../experiment/judgment.ts';
import type { Point } from '../experiment/statistics.ts';
import { type BoundComparison, CLEAR_FACTOR } from './excess.ts';

/**
 * Compares the ablation with the bound of the method's run, because the ablation may satisfy a bound of its own.
 *
 * @param ablation - Its points end where it diverges or misses the target. Without it, only the bound is tested.
 */
export function testSeparation(
  { claim }: Pick<Experiment, 'claim'>,
  { points, resolution, failure }: BoundComparison,
  ablation?: { readonly points: readonly Point[] },
): Judgment {
  if (failure) return failure;
  if (!ablation) return { status: 'measured' };
  const last = ablation.points.length - 1;
  if (last < 0) return inconclusive('the ablation has no finite value of the left side');
  const { measured } = ablation.points[last];
  const reason = `the ablation ends at ${threeDigits(measured)}, and the bound at ${threeDigits(points[last].bound)}`;
  if (isSeparated(claim, measured, points[last], resolution)) return { status: 'separated', reason };
  return inconclusive(`${reason}; a separation needs ${CLEAR_FACTOR} times the bound`);
}

/** Tests whether a value of an ablation is clearly beyond both the method and its bound. */
export function isSeparated(
  claim: Experiment['claim'],
  value: number,
  method: Omit<Point, 'x'>,
  resolution = 0,
): boolean {
  const { bound, measured } = method;
  const margin = Math.max(resolution, (CLEAR_FACTOR - 1) * Math.abs(bound));
  const isAbove = value > Math.max(bound, measured) + margin;
  const isBelow = value < Math.min(bound, measured) - margin;
  return isAbove || (claim.is === '=' && isBelow);
}
