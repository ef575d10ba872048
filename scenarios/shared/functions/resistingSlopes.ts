/**
 * Builds the worst-case function of the subgradient method with given step sizes: the convex Lipschitz function with
 * the largest gap at the last iterate.
 */

import type { Objective } from '../../../src/model/problems/problem.ts';
import { pow } from '../../../src/numerics/pow.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Each affine piece lies this much below the one before it, so that the method meets them in turn in any arithmetic.
 */
const LIFT = 1e-9;

/** The slopes g_i = (a_0, ..., a_{i-1}, b_i, 0, ..., 0). */
interface Staircase {
  readonly a: readonly number[];
  readonly b: readonly number[];
}

/**
 * Returns f(x) = max(0, max_i <g_i, x> - LIFT*i) with unit vectors g_0, ..., g_n, and a start at distance 1 from 0.
 * A method that moves from there by eta_k against the subgradient gets g_0, g_1, ... in turn, and ends as high as it
 * can. A value or a subgradient costs O(n) operations.
 *
 * With S_n = 0, s_k = max(S_{k+1}, sqrt(eta_k)), d_k = eta_k/s_k and S_k = s_k + d_k, <g_j, g_i> = 1 - e_j for all i >
 * j, where e_0 = (S_0 - 1/S_0^3)/s_0 and e_{k+1} s_{k+1} = e_k (s_k - d_k). The start is a sum of the g_k with weights
 * S_0 d_k.
 */
export function resistingSlopes(steps: readonly number[]): {
  readonly objective: Objective;
  readonly staircase: Staircase;
  readonly start: readonly number[];
  /** The largest computed norm of a slope. */
  readonly lipschitz: number;
} {
  const n = steps.length;
  const s: number[] = new Array(n);
  const d: number[] = new Array(n);
  let S = 0;
  for (let k = n - 1; k >= 0; k--) {
    s[k] = Math.max(S, Math.sqrt(steps[k]));
    d[k] = steps[k] / s[k];
    S = s[k] + d[k];
  }
  // If the steps are too short to reach the minimizer, the function max(0, x) of one variable is already a worst case.
  if (S <= 1) {
    const staircase = { a: [0], b: [1] };
    return { objective: maxOfStaircase(staircase), staircase, start: [1], lipschitz: 1 };
  }

  const a: number[] = [];
  const b: number[] = [];
  const weights: number[] = [];
  let shared = 0;
  let largest = 0;
  let e = (S - 1 / pow(S, 3)) / s[0];
  for (let k = 0; k <= n; k++) {
    b.push(Math.sqrt(Math.max(0, 1 - shared)));
    largest = Math.max(largest, shared + b[k] ** 2);
    weights.push(k < n && e > 0 ? S * d[k] : 0);
    a.push(b[k] > 0 ? (1 - e - shared) / b[k] : 0);
    shared += a[k] ** 2;
    if (k < n - 1) e = (e * (s[k] - d[k])) / s[k + 1];
  }
  // The last slope has the rest of the weight S_0^2.
  weights[n] = weights.reduce((rest, weight) => rest - weight, S ** 2);
  const start = new Array<number>(n + 1);
  for (let j = n, later = 0; j >= 0; later += weights[j--]) start[j] = weights[j] * b[j] + a[j] * later;
  const staircase = { a, b };
  return {
    objective: maxOfStaircase(staircase),
    staircase,
    start,
    lipschitz: Math.sqrt(largest) * (1 + n * Number.EPSILON),
  };
}

/**
 * Builds the maximum of the affine pieces and 0. At a tie, the subgradient is that of the lowest index, and 0 comes
 * last.
 */
function maxOfStaircase({ a, b }: Staircase): Objective {
  const dim = b.length;
  return {
    dim,
    float64() {
      const shared = Float64Array.from(a);
      const own = Float64Array.from(b);
      let active = 0;
      const value = (x: Float64Array): number => {
        let largest = Number.NEGATIVE_INFINITY;
        for (let i = 0, prefix = 0; i < dim; prefix += shared[i] * x[i++]) {
          const piece = prefix + own[i] * x[i] - LIFT * i;
          if (piece > largest) [largest, active] = [piece, i];
        }
        if (largest < 0) active = -1;
        return Math.max(0, largest);
      };
      return {
        value,
        gradient(x, out) {
          value(x);
          out.fill(0);
          if (active < 0) return;
          out.set(shared.subarray(0, active));
          out[active] = own[active];
        },
      };
    },
    inArithmetic(A) {
      const shared = a.map(A.of);
      const own = b.map(A.of);
      return {
        value: (x) => activePiece(A, shared, own, x).value,
        gradient(x, out) {
          const { index } = activePiece(A, shared, own, x);
          for (let i = 0; i < dim; i++) out[i] = i < index ? shared[i] : i === index ? own[i] : A.of(0);
        },
      };
    },
  };
}

function activePiece(A: Field, shared: readonly Scalar[], own: readonly Scalar[], x: readonly Scalar[]) {
  let best = { index: 0, value: A.mul(own[0], x[0]) };
  let prefix = A.of(0);
  for (let index = 1; index < own.length; index++) {
    prefix = A.add(prefix, A.mul(shared[index - 1], x[index - 1]));
    const value = A.sub(A.add(prefix, A.mul(own[index], x[index])), A.of(LIFT * index));
    if (A.compare(value, best.value) > 0) best = { index, value };
  }
  return A.compare(best.value, A.of(0)) < 0 ? { index: -1, value: A.of(0) } : best;
}
