/**
 * Projects the float64 multipliers of a semidefinite program onto its dual equalities, before they are rounded to
 * rational numbers for a certificate.
 */

import { Matrix } from 'ml-matrix';
import { hypotOf, maxOf } from '../../../common/arrays.ts';
import { toNumber } from '../../../numerics/exact/rational.ts';
import { leastNorm } from '../../../numerics/leastNorm.ts';
import type { Equation } from '../../../numerics/sdp/exact/facialReduction.ts';

/** The rounds of iterative refinement. */
const ROUNDS = 3;

/**
 * Returns multipliers that satisfy the equations up to rounding, with the smallest changes relative to the weights. The
 * remaining residual is so small that removing it exactly does not flip the sign of a small multiplier.
 */
export function refineMultipliers(
  multipliers: Float64Array,
  equations: readonly Equation[],
  weight: (value: number, k: number) => number,
): Float64Array {
  if (equations.length === 0) return multipliers;
  const left = new Matrix(equations.length, multipliers.length);
  const right = equations.map(({ coefficients, right }, row) => {
    const size = maxOf([...coefficients.values(), right].map((value) => Math.abs(toNumber(value))));
    for (const [k, value] of coefficients) left.set(row, k, toNumber(value) / size);
    return toNumber(right) / size;
  });
  let values = Array.from(multipliers);
  for (let round = 0; round < ROUNDS; round++) {
    const weights = values.map(weight);
    const weighted = left.clone().mulRowVector(weights);
    // Each row is normalized, so that equations among small multipliers count as much as the others.
    const sizes = right.map((_, row) => hypotOf(weighted.getRow(row)) || 1);
    weighted.divColumnVector(sizes);
    const off = right.map(
      (bound, row) => (bound - left.getRow(row).reduce((sum, v, k) => sum + v * values[k], 0)) / sizes[row],
    );
    const by = leastNorm(weighted, off);
    values = values.map((value, k) => value + weights[k] * by[k]);
  }
  return Float64Array.from(values);
}
