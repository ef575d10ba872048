/** Losses of a linear unit that is followed by a normalization layer. */

import { scenario } from 'boundlab/define';
import { filter, type InstanceGenerator, list, meanObjective, positive, real, record, table } from 'boundlab/functions';
import { normalizedLinear } from '../shared/functions/normalizedLinear.ts';

interface Data {
  readonly slopes: number[][];
  readonly variances: number[];
  readonly start: number[];
}

const data: InstanceGenerator<Data> = filter(
  record(
    {
      slopes: table('n', 'd', real(-2, 2)),
      variances: list('d', positive(0.1, 10)),
      start: list('d', real(-2, 2)),
    },
    { n: [1, 4], d: [2, 5] },
  ),
  'a start away from 0, and some slope',
  ({ slopes, start }) => Math.hypot(...start) > 0.1 && Math.hypot(...slopes.flat()) > 0.1,
);

/**
 * Builds the components f_i(w) = -<b_i, w> / sqrt(w' S w + epsilon), for the `slopes` b_i and S = diag(variances).
 * Theorems can use the constants `spread`, which bounds every |f_i|, and `size`, the norm of the initial point.
 */
function units({ slopes, variances, start }: Data, epsilon: number) {
  const components = slopes.map((b) => normalizedLinear(b, variances, epsilon));
  return {
    dim: start.length,
    start,
    objective: meanObjective(components),
    components,
    extraConstants: {
      spread: Math.max(...slopes.map((b) => Math.hypot(...b.map((bi, i) => bi / Math.sqrt(variances[i]))))),
      size: Math.hypot(...start),
    },
  };
}

/** The losses of a linear unit with a normalized output. Each is scale invariant. @experimental */
export const normalizedLinearUnits = scenario({
  title: 'Normalized linear units',
  formula: 'f_i(x) = -<slopes_i, x>/sqrt(sum_j variances_j*x_j^2)',
  satisfies: ['finite-sum(n)', 'scale-invariant@each', 'sphere-smooth(L)'],
  instance: data,
  build(instance) {
    const { slopes, variances } = instance;
    const problem = units(instance, 0);
    // The cosine of the angle to a vector curves by at most 2/sqrt(3) < 1.16 on the unit sphere.
    const L = (1.16 * problem.extraConstants.spread * Math.max(...variances)) / Math.min(...variances);
    return { ...problem, constants: { n: slopes.length, L } };
  },
});

/**
 * {@link normalizedLinearUnits} with 0.1 added to the variance, as implementations add a constant. It is not scale
 * invariant. @experimental
 */
export const guardedLinearUnits = scenario({
  title: 'Normalized linear units, with 0.1 added to the variance',
  formula: 'f_i(x) = -<slopes_i, x>/sqrt(0.1 + sum_j variances_j*x_j^2)',
  satisfies: ['finite-sum(n)'],
  instance: data,
  build: (instance) => ({ ...units(instance, 0.1), constants: { n: instance.slopes.length } }),
});
