/** The input and the result of the SDP solver. */

import { pow } from '../pow.ts';

/**
 * A linear form in the entries of a symmetric matrix G and in free scalars f.
 *
 * constant + sum over gram of value * G_ij + sum over free of value * f_index
 *
 * An off-diagonal entry appears once, with i <= j, and multiplies G_ij itself: <g_i, g_j> has value 1.
 */
export interface LinearForm {
  readonly constant: number;
  readonly gram: readonly (readonly [i: number, j: number, value: number])[];
  readonly free: readonly (readonly [index: number, value: number])[];
}

/**
 * Returns a scale that brings the coefficients of a form near 1. It is a power of two times the largest coefficient of
 * a free scalar, so that those coefficients remain simple fractions. Without free scalars, it is the largest
 * coefficient.
 */
export function unitOf({ constant, gram, free }: LinearForm): number {
  const highest = free.reduce((most, term) => Math.max(most, Math.abs(term[1])), 0);
  const all = gram.reduce((most, entry) => Math.max(most, Math.abs(entry[2])), Math.max(highest, Math.abs(constant)));
  const unit = highest || all;
  return unit > 0 ? unit * pow(2, Math.round(Math.log2(all / unit))) : 1;
}

/**
 * A semidefinite program: maximize the objective over a positive semidefinite G (order x order) and free scalars f,
 * subject to form <= 0 or form = 0.
 */
export interface Sdp {
  readonly order: number;
  readonly free: number;
  readonly objective: LinearForm;
  readonly constraints: readonly Constraint[];
}

export interface Constraint {
  readonly form: LinearForm;
  readonly is: '<=' | '=';
  readonly name?: string;
}

/**
 * The result of the solver. Conclusions must rest on the "bracket" [lower, upper] around the value, and not on the
 * status.
 */
export interface Solution {
  /**
   * `solved` means that the bracket is as narrow as requested. `infeasible` and `unbounded` need a numerical
   * certificate.
   */
  readonly status: 'solved' | 'inconclusive' | 'infeasible' | 'unbounded';
  readonly value: number;
  /** The optimal value lies in [lower, upper]; either may be infinite. */
  readonly lower: number;
  readonly upper: number;
  /** The best G found, row by row, order * order. */
  readonly gram: Float64Array;
  readonly free: Float64Array;
  /** One per constraint, at least 0 for '<='. */
  readonly multipliers: Float64Array;
  /** The relative primal and dual infeasibilities, and (dual objective - primal objective)/|value|. */
  readonly residuals: { readonly primal: number; readonly dual: number; readonly gap: number };
  readonly iterations: number;
  /** True if the value is too small, relative to the data, for float64 to resolve. */
  readonly faint?: boolean;
  /** Why the status is not `solved`. */
  readonly reason?: string;
}
