/**
 * The trusted core of certificates: verifies an upper bound on a semidefinite program by weak duality, in exact
 * arithmetic.
 *
 * The variables are a positive semidefinite Gram matrix G and free scalars f. A form is an affine function of them, and
 * each constraint says that a form is 0 or at most 0. In the Lagrangian, S is the matrix of G (the slack matrix) and r
 * the vector of f, both with a minus sign. c_0 and b_k are the constants of the objective and of constraint k.
 * A program has the `order` of G and the number of `free` scalars. A form lists its coefficients in `gram` and `free`.
 */

import { indefiniteRow } from '../../../numerics/exact/ldl.ts';
import {
  absolute,
  commonDenominator,
  compared,
  isZero,
  minus,
  plus,
  type Rational,
  times,
  wholeTimes,
  ZERO,
} from '../../../numerics/exact/rational.ts';
import type { ExactForm, ExactProgram } from '../../../numerics/sdp/exact/exactProgram.ts';

/** Multipliers that prove an upper bound on the value of a program. */
export interface DualProof {
  /** One for each constraint. That of an inequality is nonnegative. */
  readonly multipliers: readonly Rational[];
  readonly upper: Rational;
  /**
   * The allowed perturbation of the coefficients. Each matrix entry of a form may change by this fraction of the form's
   * largest entry, within the rows and columns that the form uses. Each constant may change by this fraction of itself.
   * The coefficients of the free scalars are exact.
   */
  readonly tolerance: Rational;
}

export type DualVerification = { readonly verified: true } | { readonly verified: false; readonly why: string };

/**
 * Verifies in exact arithmetic that the value of a program is at most `upper`, by weak duality: where all multipliers
 * of inequalities are at least 0,
 *
 *   objective(G, f) <= objective(G, f) - sum lambda_k form_k(G, f) = c_0 - sum lambda_k b_k - <S, G> - r . f
 *
 * for all feasible G, f, and the right side is at most c_0 - sum lambda_k b_k when r = 0 and S >= 0. Coefficients that
 * are off within the tolerance move S by a symmetric matrix whose rows have sums of at most rho_i, so S - diag(rho) >=
 * 0 serves them all.
 */
export function verify(program: ExactProgram, { multipliers, upper, tolerance }: DualProof): DualVerification {
  const { objective, constraints, order, free } = program;
  const reject = (why: string): DualVerification => ({ verified: false, why });
  if (multipliers.length !== constraints.length)
    return reject(`there are ${multipliers.length} multipliers for ${constraints.length} constraints`);
  if (compared(tolerance, ZERO) < 0) return reject('the tolerance is negative');
  const negative = constraints.findIndex(({ is }, k) => is === '<=' && compared(multipliers[k], ZERO) < 0);
  if (negative >= 0) return reject(`the multiplier of "${constraints[negative].name}" is negative`);

  const weighted: Weighted[] = [
    { form: objective, weight: { numerator: -1n, denominator: 1n } },
    ...constraints.flatMap(({ form }, k) => (isZero(multipliers[k]) ? [] : [{ form, weight: multipliers[k] }])),
  ];
  const residual = new Array<Rational>(free).fill(ZERO);
  for (const { form, weight } of weighted)
    for (const [index, value] of form.free) residual[index] = plus(residual[index], times(weight, value));
  const unbalanced = residual.findIndex((entry) => !isZero(entry));
  if (unbalanced >= 0) return reject(`the multipliers do not cancel the function value ${unbalanced}`);

  const proved = boundOf(weighted, tolerance);
  if (compared(proved, upper) > 0) return reject('the multipliers prove a larger upper bound than the one stated');

  const row = indefiniteRow(slackMatrix(weighted, order, tolerance));
  return row === undefined ? { verified: true } : reject(`the slack matrix is not positive semidefinite (row ${row})`);
}

interface Weighted {
  readonly form: ExactForm;
  readonly weight: Rational;
}

/** Returns the upper bound that some multipliers prove for all coefficients within the tolerance. */
export function upperOf(
  { objective, constraints }: ExactProgram,
  multipliers: readonly Rational[],
  tolerance: Rational,
): Rational {
  return boundOf(
    [
      { form: objective, weight: { numerator: -1n, denominator: 1n } },
      ...constraints.map(({ form }, k) => ({ form, weight: multipliers[k] })),
    ],
    tolerance,
  );
}

/** Returns c_0 - sum lambda_k b_k, plus the most that a perturbation of the constants can add. */
function boundOf(weighted: readonly Weighted[], tolerance: Rational): Rational {
  let total = ZERO;
  let magnitude = ZERO;
  for (const { form, weight } of weighted) {
    if (isZero(form.constant)) continue;
    const term = times(weight, form.constant);
    total = minus(total, term);
    magnitude = plus(magnitude, absolute(term));
  }
  return plus(total, times(tolerance, magnitude));
}

/** Returns the lower triangle of 2*(S - diag(rho)), multiplied by a common denominator. */
function slackMatrix(weighted: readonly Weighted[], order: number, tolerance: Rational): bigint[][] {
  const weightDenominator = commonDenominator(weighted.map(({ weight }) => weight));
  const entryDenominator = commonDenominator(weighted.flatMap(({ form }) => form.gram.map(([, , value]) => value)));
  const rows = Array.from({ length: order }, (_, i) => new Array<bigint>(i + 1).fill(0n));
  for (const { form, weight } of weighted) {
    // Multiplying by a common denominator (`wholeTimes`) turns each rational number into an integer.
    const lambda = wholeTimes(weight, weightDenominator);
    const usedRows = new Set<number>();
    let largest = 0n;
    for (const [i, j, value] of form.gram) {
      const entry = wholeTimes(value, entryDenominator);
      const factor = i === j ? 2n : 1n;
      rows[Math.max(i, j)][Math.min(i, j)] += factor * tolerance.denominator * lambda * entry;
      usedRows.add(i).add(j);
      const size = abs(entry);
      if (size > largest) largest = size;
    }
    // An off-diagonal coefficient is split between two entries, so this bounds each row sum of the perturbation.
    const rowSumBound = 2n * tolerance.numerator * abs(lambda) * largest * BigInt(usedRows.size);
    for (const i of usedRows) rows[i][i] -= rowSumBound;
  }
  return rows;
}

const abs = (value: bigint): bigint => (value < 0n ? -value : value);
