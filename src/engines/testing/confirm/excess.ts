/** Compares the amounts by which a claim fails in different arithmetics. */

import { preciseField } from '../../../model/simulation/arithmetics.ts';
import type { Comparison } from '../../../model/simulation/compare/compare.ts';
import { AGREEMENT_TOLERANCE } from '../../../model/simulation/tolerances.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';

const excessOf = ({ excess }: Comparison): Scalar => preciseField.literal(String(excess));

/** Whether the excess of `a` is at least this fraction of the excess of `b`. */
export const isAtLeast = (fraction: number, a: Comparison, b: Comparison): boolean =>
  preciseField.compare(excessOf(a), preciseField.mul(preciseField.of(fraction), excessOf(b))) >= 0;

/** Tests whether all comparisons are violations by the same amount. */
export function haveSameExcess(comparisons: readonly (Comparison | undefined)[]): boolean {
  if (!comparisons.every((comparison): comparison is Comparison => comparison?.outcome === 'violated')) return false;
  const [first] = comparisons;
  const fraction = 1 - AGREEMENT_TOLERANCE;
  return comparisons.every((other) => isAtLeast(fraction, other, first) && isAtLeast(fraction, first, other));
}
