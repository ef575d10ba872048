/** Each slope lies this much below the one before it, so that the method meets them in turn in any arithmetic. */
const LIFT = 1e-9;

interface Slopes {
  readonly slopes: readonly (readonly number[])[];
  readonly offsets: readonly number[];
  readonly start: readonly number[];
}

/**
 * Unit vectors g_0, ..., g_n, small offsets and a start at distance 1 from 0, such that a method that starts there and moves by
 * eta_k against the slope of max_i <g_i, x> - b_i is given g_0, g_1, ... in turn, and ends as high as it can.
 *
 * With S_n = 0, s_k = max(S_{k+1}, sqrt(eta_k)), d_k = eta_k/s_k and S_k = s_k + d_k, <g_j, g_i> = 1 - e_j for all i > j, where
 * e_0 = (S_0 - 1/S_0^3)/s_0 and e_{k+1} s_{k+1} = e_k (s_k - d_k). The start is a sum of the g_k with weights S_0 d_k.
 */
export function resistingSlopes(steps: readonly number[]): Slopes {
  const n = steps.length;
  const s: number[] = new Array(n);
  const d: number[] = new Array(n);
  let S = 0;
  for (let k = n - 1; k >= 0; k--) {
    s[k] = Math.max(S, Math.sqrt(steps[k]));
    d[k] = steps[k] / s[k];
    S = s[k] + d[k];
  }
  // Together too short to reach the minimizer: one slope is as hard as many.
  if (S <= 1) return { slopes: [[1]], offsets: [0], start: [1] };

  // g_i = (a_0, ..., a_{i-1}, b_i, 0, ..., 0)
  const slopes: number[][] = [];
  const a: number[] = [];
  const weights: number[] = [];
  let shared = 0;
  let e = (S - 1 / S ** 3) / s[0];
  for (let k = 0; k <= n; k++) {
    const b = Math.sqrt(Math.max(0, 1 - shared));
    slopes.push([...a, b, ...new Array<number>(n - k).fill(0)]);
    weights.push(k < n && e > 0 ? S * d[k] : 0);
    a.push(b > 0 ? (1 - e - shared) / b : 0);
    shared += a[k] ** 2;
    if (k < n - 1) e = (e * (s[k] - d[k])) / s[k + 1];
  }
  // The last slope has the rest of the weight S_0^2.
  weights[n] = weights.reduce((rest, weight) => rest - weight, S ** 2);
  return {
    slopes,
    offsets: slopes.map((_, i) => LIFT * i),
    start: slopes[0].map((_, j) => slopes.reduce((sum, g, i) => sum + weights[i] * g[j], 0)),
  };
}
