/** The dual slack matrix of an SDP. */

import type { LinearForm, Sdp } from './sdp.ts';

/** Returns sum_k y_k A_k - C, row by row. It is positive semidefinite if y is dual feasible. */
export function slackOf({ order, objective, constraints }: Sdp, y: ArrayLike<number>): Float64Array {
  const slack = new Float64Array(order * order);
  const gather = ({ gram }: LinearForm, weight: number): void => {
    if (weight === 0) return;
    for (let e = 0; e < gram.length; e++) {
      const { 0: i, 1: j, 2: value } = gram[e];
      slack[i * order + j] += (weight * value) / 2;
      slack[j * order + i] += (weight * value) / 2;
    }
  };
  gather(objective, -1);
  constraints.forEach(({ form }, k) => gather(form, y[k]));
  return slack;
}
