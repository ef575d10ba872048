/**
 * The exact worst case of the last iterate of the (stochastic) subgradient method with any learning rates, over all convex
 * functions with subgradients at most G = 1 and a start at most D = 1 from a minimizer.
 *
 * source   theorem schedule/any-schedule-last-iterate-exact
 */

/** What a schedule comes to, from its last step back to the first. */
export interface Passage {
  /** What the steps can bridge: M' = (m + eta)^2/m with m = max(M, eta), from M = 0. */
  readonly M: number;
  /** M less twice the sum of the steps, without the loss of digits that a difference would bring. */
  readonly Q: number;
  /** Sum of the steps. */
  readonly A: number;
}

/** In time linear in the number of steps; both sums have positive terms only. */
export function passage(steps: number, rateAt: (k: number) => number): Passage {
  let [M, Q, A] = [0, 0, 0];
  for (let k = steps - 1; k >= 0; k--) {
    const rate = rateAt(k);
    if (rate === 0) continue;
    if (M > rate) {
      Q += (rate / M) * rate;
      M = M + 2 * rate + (rate / M) * rate;
    } else {
      M = 4 * rate;
      Q = 2 * (rate - A);
    }
    A += rate;
  }
  return { M, Q, A };
}

/** The largest gap after the first `steps` of these rates: what one can be sure of where a run is stopped there. */
export function worstAfter(rates: ArrayLike<number>, steps: number = rates.length): number {
  const { M, Q, A } = passage(steps, (k) => rates[k]);
  return M > 1 ? (1 / M + Q) / 2 : 1 - A;
}

/** By what the rates must be multiplied for the least worst gap at the end, which is then sqrt(Q/M). */
export function bestScale(rates: ArrayLike<number>): number {
  const { M, Q } = passage(rates.length, (k) => rates[k]);
  return 1 / Math.sqrt(M * Q);
}
