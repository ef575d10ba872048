/** Two convex losses of one variable, whose curvature can be put between two runs on neighboring training sets. */

import { scenario } from 'boundlab/define';
import {
  generic,
  linear,
  list,
  meanObjective,
  type Objective,
  real,
  record,
  type Scalar,
  safelyAbove,
} from 'boundlab/functions';

type Ramp = readonly [from: number, to: number];

/** The function whose slope starts at -1, and rises with the curvature 1 on each ramp. */
function rampedLoss(ramps: readonly Ramp[]): Objective {
  return generic(1, (A) => {
    const zero = A.of(0);
    const parts = ramps.map(([from, to]) => ({ from: A.of(from), width: A.sub(A.of(to), A.of(from)) }));
    const clamp = (t: Scalar, width: Scalar): Scalar => {
      if (A.compare(t, zero) < 0) return zero;
      return A.compare(t, width) > 0 ? width : t;
    };
    return {
      value([x]) {
        let sum = A.neg(x);
        for (const { from, width } of parts) {
          const t = A.sub(x, from);
          const rise = clamp(t, width);
          sum = A.add(sum, A.mul(rise, A.sub(t, A.div(rise, A.of(2)))));
        }
        return sum;
      },
      gradient([x], out) {
        let slope = A.of(-1);
        for (const { from, width } of parts) slope = A.add(slope, clamp(A.sub(x, from), width));
        out[0] = slope;
      },
    };
  });
}

/**
 * A loss whose slope starts at -1, and the loss x. The first has the curvature 1 between the first two of the sorted
 * `knots`, between the next two, and so on, and is linear elsewhere. A check of stability chooses the knots for the
 * method.
 * @experimental
 */
export const rampedLosses = scenario({
  title: 'A loss with ramps of curvature, and a linear loss',
  formula: 'f_1(x) = -x + sum_j (max(x - from_j, 0)^2 - max(x - to_j, 0)^2)/2; f_2(x) = x',
  formulaData({ knots }) {
    const ramps = rampsOf(knots);
    return { from: ramps.map(([from]) => from), to: ramps.map(([, to]) => to) };
  },
  satisfies: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  experimentOnly: true,
  instance: record({ knots: list('m', real(0, 1000)) }, { m: [2, 24] }),

  build({ knots }) {
    const ramps = rampsOf(knots);
    const components = [rampedLoss(ramps), linear([1])];
    const lastSlope = ramps.reduce((slope, [from, to]) => slope + (to - from), -1);
    return {
      dim: 1,
      start: [0],
      objective: meanObjective(components),
      components,
      constants: { n: 2, L: 1, G: lastSlope < 0.99 ? 1 : safelyAbove(Math.max(1, lastSlope)) },
    };
  },
});

function rampsOf(knots: readonly number[]): Ramp[] {
  const sorted = knots.toSorted((a, b) => a - b);
  return Array.from({ length: sorted.length >> 1 }, (_, j) => [sorted[2 * j], sorted[2 * j + 1]]);
}
