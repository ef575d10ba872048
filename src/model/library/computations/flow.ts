/** The Dormand-Prince method for ordinary differential equations. */

import { maxOf } from '../../../common/arrays.ts';
import type { RealVector } from '../../../numerics/means.ts';
import { pow } from '../../../numerics/pow.ts';
import { addScaled } from './vectors.ts';

/** The Butcher tableau. `ERROR` is the difference between the weights of order 5 and of order 4. */
const STAGES = [
  [],
  [1 / 5],
  [3 / 40, 9 / 40],
  [44 / 45, -56 / 15, 32 / 9],
  [19372 / 6561, -25360 / 2187, 64448 / 6561, -212 / 729],
  [9017 / 3168, -355 / 33, 46732 / 5247, 49 / 176, -5103 / 18656],
  [35 / 384, 0, 500 / 1113, 125 / 192, -2187 / 6784, 11 / 84],
];
const TIMES = [0, 1 / 5, 3 / 10, 4 / 5, 8 / 9, 1, 1];
const ERROR = [71 / 57600, 0, -71 / 16695, 71 / 1920, -17253 / 339200, 22 / 525, -1 / 40];

function combined(slopes: readonly RealVector[], weights: RealVector): number[] {
  const out: number[] = [];
  for (let i = 0; i < slopes[0].length; i++) {
    let sum = 0;
    for (let s = 0; s < weights.length; s++) sum += weights[s] * slopes[s][i];
    out.push(sum);
  }
  return out;
}

/**
 * Solves `x' = velocity(x, t)` with adaptive step sizes.
 *
 * @experimental
 * @param at - Increasing times. The first is the time of `start`.
 * @param accuracy - The largest local error, relative to 1 + |x|. A check allows a computation an error of 1e-10, so a
 *   tight claim needs the default.
 * @returns The solution at each time. It is NaN after the solution has blown up or left the domain of the velocity.
 * @example
 * flow(([x]) => [-x], [1], [0, 1])[1][0]; // 0.367879
 */
export function flow(
  velocity: (x: RealVector, t: number) => RealVector,
  start: RealVector,
  at: RealVector,
  accuracy = 1e-12,
): number[][] {
  let x = [...start];
  let step = (at[1] - at[0]) / 16;
  const solution = [[...x]];
  let first = velocity(x, at[0]);
  for (let i = 1; i < at.length; i++) {
    let t = at[i - 1];
    while (t < at[i] && t + step > t) {
      const h = Math.min(step, at[i] - t);
      const slopes = [first];
      for (let s = 1; s < STAGES.length; s++)
        slopes.push(velocity(addScaled(x, h, combined(slopes, STAGES[s])), t + TIMES[s] * h));
      const off = maxOf(combined(slopes, ERROR).map((e) => Math.abs(h * e)));
      const allowed = accuracy * (1 + maxOf(x.map(Math.abs)));
      if (off <= allowed) {
        x = addScaled(x, h, combined(slopes.slice(0, -1), STAGES[6]));
        // The last stage is at the end of the step: the next one begins with it.
        first = slopes[6];
        t = h < step ? at[i] : t + h;
      }
      // A NaN may vanish with a shorter step.
      step = h * Math.min(4, Math.max(0.2, 0.9 * pow(allowed / (off + 1e-300), 0.2) || 0));
    }
    if (t < at[i]) x = x.map(() => Number.NaN);
    solution.push([...x]);
  }
  return solution;
}
