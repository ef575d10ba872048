/**
 * Estimates the error in the value of an SDP from the residuals of a primal-dual pair.
 *
 * As in sdp.ts, the unknowns u are a positive semidefinite matrix G (`gram`) and free scalars f. The constraints A u <=
 * b have the multipliers y. S is the dual slack matrix, and r is the dual residual for the free scalars.
 */

import { smallestEigenvalue } from './compiled.ts';
import { range } from './row.ts';
import type { LinearForm, Sdp } from './sdp.ts';
import { slackOf } from './slack.ts';

/** A primal and a dual point of the original program. */
interface Pair {
  readonly gram: Float64Array;
  readonly free: Float64Array;
  readonly multipliers: Float64Array;
}

/** The relative error of a term, which is rounded in the solution and in both residuals. */
const ROUNDING = 2 ** -50;
/**
 * A safety factor for the case that the dual optimum v is not attained. The multipliers y then grow as the residual r
 * shrinks, and the dual objective behaves like v + a/y + r y for some a. Its minimum v + 2 sqrt(a r) is off by twice
 * the estimate r y.
 */
const UNATTAINED = 2;

interface ErrorEstimate {
  /** By how much the value may differ from either objective, to first order. */
  readonly uncertainty: number;
  /** Largest violation of a constraint, and of the dual conditions. */
  readonly primal: number;
  readonly dual: number;
}

/**
 * Weights each residual by the variable that multiplies it in the identity
 *
 *   value - (dual objective) = sum of y_k (A u - b)_k - <S, G> + sum of r_i f_i.
 *
 * Here <S, G> is at least the order times the smallest eigenvalue of D S D, with D_i = sqrt(G_ii). The identity needs
 * the optimal y, G and f. The computed ones replace them, so the result is an estimate and not a bound.
 */
export function estimateError(sdp: Sdp, { gram, free, multipliers }: Pair): ErrorEstimate {
  const { order, free: count, objective, constraints } = sdp;
  let uncertainty = ROUNDING * valueAt(objective, order, gram, free).size;
  let maxViolation = 0;
  const slack = slackOf(sdp, multipliers);
  const dualResidual = new Float64Array(count);
  addScalars(dualResidual, objective, -1);
  for (let k = 0; k < constraints.length; k++) {
    const { form, is } = constraints[k];
    const { value: excess, size } = valueAt(form, order, gram, free);
    const violation = is === '=' ? Math.abs(excess) : Math.max(0, excess);
    maxViolation = Math.max(maxViolation, violation);
    uncertainty += (violation + ROUNDING * size) * Math.abs(multipliers[k]);
    if (is === '<=' && multipliers[k] < 0) uncertainty += Math.abs(multipliers[k] * excess);
    addScalars(dualResidual, form, multipliers[k]);
  }
  // Write G = D C D, where C has ones on its diagonal. Using D S D makes the estimate independent of the scale of each
  // row of G.
  const length = range(order).map((i) => Math.sqrt(Math.max(0, gram[i * order + i])));
  for (let i = 0; i < order; i++) for (let j = 0; j < order; j++) slack[i * order + j] *= length[i] * length[j];
  const negative = order > 0 ? Math.max(0, -smallestEigenvalue(slack, order)) : 0;
  uncertainty += negative * order;
  let unbalanced = 0;
  for (let i = 0; i < count; i++) {
    unbalanced = Math.max(unbalanced, Math.abs(dualResidual[i]));
    uncertainty += Math.abs(dualResidual[i] * free[i]);
  }
  return { uncertainty: UNATTAINED * uncertainty, primal: maxViolation, dual: Math.max(negative, unbalanced) };
}

/** Returns the value of a form, and the sum of its absolute terms. */
function valueAt(
  form: LinearForm,
  order: number,
  gram: Float64Array,
  free: Float64Array,
): { value: number; size: number } {
  let value = form.constant;
  let size = Math.abs(value);
  for (let e = 0; e < form.gram.length; e++) {
    const { 0: i, 1: j, 2: coefficient } = form.gram[e];
    const term = coefficient * gram[i * order + j];
    value += term;
    size += Math.abs(term);
  }
  for (let e = 0; e < form.free.length; e++) {
    const term = form.free[e][1] * free[form.free[e][0]];
    value += term;
    size += Math.abs(term);
  }
  return { value, size };
}

/** sum += weight times the coefficients of a form's free scalars */
function addScalars(sum: Float64Array, { free }: LinearForm, weight: number): void {
  for (let e = 0; e < free.length; e++) sum[free[e][0]] += weight * free[e][1];
}
