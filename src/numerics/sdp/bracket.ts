import { smallestEigenvalue } from './compiled.js';
import { range } from './row.js';
import type { LinearForm, Sdp } from './sdp.js';
import { slackOf } from './slack.js';

/** A pair of primal and dual points as they were found, in the data as they were given. */
interface Pair {
  readonly gram: Float64Array;
  readonly free: Float64Array;
  readonly multipliers: Float64Array;
}

/** Of a term: it is rounded as it is found, in the residuals of a point, and in those of the multipliers. */
const ROUNDING = 2 ** -50;
/**
 * Where no multipliers are optimal, those of the way there grow as the residuals shrink: v + a/y + r y is least at 2 sqrt(a r)
 * above v, twice the estimate r y.
 */
const UNATTAINED = 2;

interface Judgement {
  /** By how much the value may differ from either objective, to first order. */
  readonly doubt: number;
  /** Largest violation of a constraint, and of the dual conditions. */
  readonly primal: number;
  readonly dual: number;
}

/**
 * What the residuals of a pair may hide, estimated: each is worth its size times that of what multiplies it,
 *
 *   value - (dual objective) = sum of y_k (A u - b)_k - <S, G> + sum of r_i f_i,
 *
 * where <S, G> is at least the order times the smallest eigenvalue of D S D, D_i = sqrt(G_ii); an identity where y, G and f
 * are those of the optimum, for which the ones that were found stand in.
 */
export function judge(sdp: Sdp, { gram, free, multipliers }: Pair): Judgement {
  const { order, free: count, objective, constraints } = sdp;
  let doubt = ROUNDING * valueAt(objective, order, gram, free).size;
  let violated = 0;
  const slack = slackOf(sdp, multipliers);
  const left = new Float64Array(count);
  gatherScalars(left, objective, -1);
  for (let k = 0; k < constraints.length; k++) {
    const { form, is } = constraints[k];
    const { value: excess, size } = valueAt(form, order, gram, free);
    const wrong = is === '=' ? Math.abs(excess) : Math.max(0, excess);
    violated = Math.max(violated, wrong);
    doubt += (wrong + ROUNDING * size) * Math.abs(multipliers[k]);
    if (is === '<=' && multipliers[k] < 0) doubt += Math.abs(multipliers[k] * excess);
    gatherScalars(left, form, multipliers[k]);
  }
  // G = D C D with ones on the diagonal of C: scaled so, the estimate does not depend on the lengths of the vectors.
  const length = range(order).map((i) => Math.sqrt(Math.max(0, gram[i * order + i])));
  for (let i = 0; i < order; i++) for (let j = 0; j < order; j++) slack[i * order + j] *= length[i] * length[j];
  const negative = order > 0 ? Math.max(0, -smallestEigenvalue(slack, order)) : 0;
  doubt += negative * order;
  let unbalanced = 0;
  for (let i = 0; i < count; i++) {
    unbalanced = Math.max(unbalanced, Math.abs(left[i]));
    doubt += Math.abs(left[i] * free[i]);
  }
  return { doubt: UNATTAINED * doubt, primal: violated, dual: Math.max(negative, unbalanced) };
}

/** A form at a point, and the sum of the sizes of its terms. */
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
function gatherScalars(sum: Float64Array, { free }: LinearForm, weight: number): void {
  for (let e = 0; e < free.length; e++) sum[free[e][0]] += weight * free[e][1];
}
