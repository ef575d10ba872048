/**
 * Non-quadratic functions with known constants along the coordinates, for theorems about coordinate descent. Each is
 * used only for theorems that make one of the assumptions in its field `supplements`.
 */

import { scenario } from 'boundlab/define';
import {
  type Constants,
  type Data,
  filter,
  list,
  type Objective,
  positive,
  real,
  record,
  rotated,
  type ScenarioProblem,
  safelyAbove,
  safelyBelow,
  separable,
} from 'boundlab/functions';
import { curvatures } from '../shared/coordinateCurvatures.ts';
import { HUBER, REFLECTION } from '../shared/formulas.ts';
import { WAVY_GAMMA, WAVY_MU, wavySquare } from '../shared/functions/links.ts';
import { twoCurvatures } from '../shared/twoCurvatures.ts';

const FIELDS = {
  weights: list('d', positive(0.2, 5)),
  normal: list('d', real(-1, 1)),
  start: list('d', real(-10, 10)),
};
const SIZES = { d: [2, 6] } as const;
const NONZERO = ['a normal that is not zero', ({ normal }: Instance) => Math.hypot(...normal) > 1e-3] as const;
type Instance = { readonly [K in keyof typeof FIELDS]: Data<(typeof FIELDS)[K]> };

const SHARED = [
  'smooth(L)',
  'minimizer',
  'coordinates(d)',
  'coordinate-smooth(Lmax, d)',
  'sublevel-radius(R)',
] as const;

/**
 * Composes f(x) = sum_i weights_i*phi(x_i) with the reflection along `normal`, and derives its constants. phi must
 * satisfy low*t^2/2 <= phi(t) <= high*t^2/2 and |phi''| <= high.
 */
function reflected(
  f: Objective,
  { weights, normal, start }: Instance,
  low: number,
  high: number,
  constants: Constants,
): ScenarioProblem {
  const dim = weights.length;
  const L = high * Math.max(...weights);
  const growth = low * Math.min(...weights);
  return {
    dim,
    start,
    minimizer: weights.map(() => 0),
    minimum: 0,
    objective: rotated(f, normal),
    constants: {
      ...constants,
      L: safelyAbove(L),
      d: dim,
      Lmax: safelyAbove(high * Math.max(...curvatures(weights, normal))),
      R: safelyAbove(Math.sqrt(L / growth) * Math.hypot(...start)),
    },
  };
}

/**
 * Rotated sum of Huber functions plus ridge: `f(x) = sum_i weights_i*(mu*y_i^2/2 + huber(y_i, kink))`, y = x reflected
 * along normal.
 * @experimental
 */
export const rotatedHuber = scenario({
  title: 'Rotated sum of Huber functions plus ridge',
  formula: `f(x) = sum_i weights_i*(mu*y_i^2/2 + huber(y_i, kink)), ${REFLECTION}, ${HUBER}`,
  satisfies: [...SHARED, 'strongly-convex(mu)'],
  supplements: 'coordinates sublevel-radius',
  instance: filter(record({ ...FIELDS, mu: positive(0.01, 10), kink: positive(0.01, 10) }, SIZES), ...NONZERO),
  build: ({ mu, kink, ...instance }) =>
    reflected(twoCurvatures(instance.weights, mu, kink), instance, mu, 1 + mu, {
      mu: safelyBelow(mu * Math.min(...instance.weights)),
    }),
});

/**
 * Rotated sum of non-convex PL functions: `f(x) = sum_i weights_i*(y_i^2 + 3*sin(y_i)^2)`, y = x reflected along
 * normal. @experimental
 */
export const rotatedWaves = scenario({
  title: 'Rotated sum of non-convex PL functions',
  formula: `f(x) = sum_i weights_i*(y_i^2 + 3*sin(y_i)^2), ${REFLECTION}`,
  satisfies: [...SHARED, 'pl(mu)', 'quasar-convex(gamma)'],
  supplements: 'coordinates sublevel-radius',
  instance: filter(record(FIELDS, SIZES), ...NONZERO),
  build: (instance) =>
    reflected(separable(wavySquare, instance.weights), instance, 2, 8, {
      mu: safelyBelow(WAVY_MU * Math.min(...instance.weights)),
      gamma: WAVY_GAMMA,
    }),
});
