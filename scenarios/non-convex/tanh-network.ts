/**
 * A neural network with two trained layers whose constants hold for all weights. The derivation is ours.
 *
 * With m units, the output for an input z with |z| <= 1 is u = c/√m sum_h tanh(v_h) tanh(<w_h, z>). The loss is
 * l(y u) = log(1 + exp(-y u)) for a label y = ±1. Since u is odd in z, a row is the input times its label.
 *
 * One unit is φ(v, s) = a t, where a = tanh(v) and t = tanh(s).
 * - Its gradient ((1 - a²) t, a (1 - t²)) has a squared norm of at most (1 - a²) t² + a² (1 - t²) <= 1.
 * - The first row of its Hessian has the absolute sum (1 - a²)(2 |a t| + 1 - t²) <= (1 - a²)(1 + a²) <= 1, and so has
 *   the second by symmetry. By Gershgorin's theorem, the Hessian has a norm of at most 1.
 *
 * The map (v, w) -> (v, <w, z>) has the norm 1, and the units share no weights. So |∇u| <= c, each entry of ∇u is at
 * most c/√m, and the block diagonal ∇²u has a norm of at most c/√m. With |l'| <= 1 and l'' <= 1/4, the loss of every
 * row has
 *
 *     |∇f_i| <= c,    |∇f_i|_inf <= c/√m,    |∇²f_i| = |l'' ∇u ∇u' + l' ∇²u| <= c²/4 + c/√m.
 *
 * A variance is at most the second moment, so c² bounds the dissimilarity, which is the variance of one sampled row.
 * The loss is positive, and need not have a minimizer.
 */

import { scenario } from 'boundlab/define';
import {
  type Field,
  list,
  logistic,
  type Objective,
  positive,
  real,
  record,
  roundedUp,
  type Scalar,
  table,
} from 'boundlab/functions';
import { countWork, dot } from 'boundlab/internal';

type Rows = readonly (readonly number[])[];

/**
 * A classifier with bounded output weights `tanh(v_h)` and the logistic loss. Each row is scaled to the length 1.
 * @experimental
 */
export const tanhNetwork = scenario({
  title: 'Tanh network with bounded output weights',
  formula:
    'f_i(v, W) = log(1 + exp(-c/sqrt(m)*<tanh(v), tanh(W*rows_i/|rows_i|)>)) with m units, from v = outer, W = inner',
  satisfies: [
    'finite-sum(n)',
    'bounded-below',
    'smooth(L)@each',
    'lipschitz(G)@each',
    'dissimilarity(zeta2)',
    'nonnegative@each',
  ],
  instance: record(
    {
      rows: table('n', 'p', real(-1, 1)),
      c: positive(0.5, 4),
      outer: list('m', real(-2, 2)),
      inner: table('m', 'p', real(-2, 2)),
    },
    { n: [1, 4], p: [1, 2], m: [1, 2] },
  ),

  build({ rows, c, outer, inner }) {
    const width = outer.length;
    const scale = c / Math.sqrt(width);
    const inputs = rows.map(normalize);
    const objective = meanLoss(inputs, width, scale);
    return {
      dim: objective.dim,
      start: [...outer, ...inner.flat()],
      minimum: 0,
      objective,
      components: inputs.map((input) => meanLoss([input], width, scale)),
      extraConstants: { largestPartial: scale },
      constants: { n: rows.length, L: roundedUp((c * c) / 4 + scale), G: roundedUp(c), zeta2: roundedUp(c * c) },
    };
  },
});

/** Scales a row that is not 0 to the length 1, rounded down. The first division avoids underflow. */
function normalize(row: readonly number[]): number[] {
  const largest = row.reduce((most, entry) => Math.max(most, Math.abs(entry)), 0) || 1;
  const scaled = row.map((entry) => entry / largest);
  const length = Math.sqrt(scaled.reduce((total, entry) => total + entry * entry, 0)) || 1;
  return scaled.map((entry) => entry / (length * (1 + (row.length + 4) * Number.EPSILON)));
}

/** The vector holds v, and then the rows of W. */
function meanLoss(rows: Rows, width: number, scale: number): Objective {
  return {
    dim: width * (1 + rows[0].length),
    float64: (kernels) => inFloat64(kernels, rows, width, scale),
    inArithmetic: (A) => inField(A, rows, width, scale),
  };
}

const WORK_OF_TANH = 10;

/** Away from 0, the exponential loses no accuracy and is faster. */
const fastTanh = (s: number): number => (Math.abs(s) < 0.25 ? Math.tanh(s) : 1 - 2 / (Math.exp(2 * s) + 1));

function inFloat64(kernels: Parameters<Objective['float64']>[0], rows: Rows, width: number, scale: number) {
  const n = rows.length;
  const p = rows[0].length;
  const matrix = kernels.floats(n * p);
  for (let i = 0; i < n; i++) matrix.set(rows[i], i * p);
  const outer = kernels.floats(width);
  const units = kernels.floats(width * n);
  const outputs = kernels.floats(n);
  const byRow = kernels.floats(n);
  const byColumn = kernels.floats(p);
  function forward(x: Float64Array): void {
    countWork((n + 1) * width * WORK_OF_TANH);
    for (let i = 0; i < n; i++) outputs[i] = 0;
    for (let h = 0; h < width; h++) {
      outer[h] = fastTanh(x[h]);
      for (let j = 0; j < p; j++) byColumn[j] = x[width + h * p + j];
      kernels.products(matrix, byColumn, byRow);
      for (let i = 0; i < n; i++) units[h * n + i] = fastTanh(byRow[i]);
      kernels.addScaled(outputs, scale * outer[h], units, h * n);
    }
  }
  return {
    value(x: Float64Array): number {
      forward(x);
      let total = 0;
      for (let i = 0; i < n; i++) total += logistic.value(outputs[i]);
      return total / n;
    },
    gradient(x: Float64Array, out: Float64Array): void {
      forward(x);
      const slopes = outputs;
      for (let i = 0; i < n; i++) slopes[i] = (scale / n) * logistic.slope(outputs[i]);
      for (let h = 0; h < width; h++) {
        const a = outer[h];
        out[h] = (1 - a * a) * kernels.dot(slopes, units, h * n);
        for (let i = 0, at = h * n; i < n; i++, at++) byRow[i] = slopes[i] * (1 - units[at] * units[at]);
        for (let j = 0; j < p; j++) byColumn[j] = 0;
        kernels.addCombination(byColumn, matrix, byRow);
        for (let j = 0; j < p; j++) out[width + h * p + j] = a * byColumn[j];
      }
    },
  };
}

function inField(A: Field, rows: Rows, width: number, scale: number) {
  const p = rows[0].length;
  const inputs = rows.map((row) => row.map(A.of));
  const link = logistic.inArithmetic(A);
  const zero = A.of(0);
  const one = A.of(1);
  const n = A.of(rows.length);
  const derivative = (t: Scalar): Scalar => A.sub(one, A.mul(t, t));
  function tanh(s: Scalar): Scalar {
    const isNegative = A.compare(s, zero) < 0;
    const decay = A.exp(A.mul(A.of(isNegative ? 2 : -2), s));
    return A.div(isNegative ? A.sub(decay, one) : A.sub(one, decay), A.add(one, decay));
  }
  function forward(x: readonly Scalar[]) {
    const outer = Array.from({ length: width }, (_, h) => tanh(x[h]));
    return inputs.map((input) => {
      const units = outer.map((_, h) => tanh(dot(A, input, x.slice(width + h * p, width + (h + 1) * p))));
      return { input, outer, units, output: A.mul(A.of(scale), dot(A, outer, units)) };
    });
  }
  return {
    value: (x: readonly Scalar[]): Scalar =>
      forward(x).reduce((total, { output }) => A.add(total, A.div(link.value(output), n)), zero),
    gradient(x: readonly Scalar[], out: Scalar[]): void {
      for (let j = 0; j < width * (1 + p); j++) out[j] = zero;
      for (const { input, outer, units, output } of forward(x)) {
        const slope = A.div(A.mul(A.of(scale), link.slope(output)), n);
        for (let h = 0, at = width; h < width; h++) {
          out[h] = A.add(out[h], A.mul(slope, A.mul(units[h], derivative(outer[h]))));
          const factor = A.mul(slope, A.mul(outer[h], derivative(units[h])));
          for (let j = 0; j < p; j++, at++) out[at] = A.add(out[at], A.mul(factor, input[j]));
        }
      }
    },
  };
}
