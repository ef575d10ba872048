/**
 * Simple families of functions that can make first-order methods slow at every horizon, condition number and size.
 *
 * They serve the tests of O(...) claims, and `experimentOnly` keeps them out of the ordinary random tests. `scaling`
 * says how those tests vary each field: as a named scale, or within [R^a, R^b] for exponents [a, b] and a growing R.
 */

import { scenario } from 'boundlab/define';
import {
  type Constants,
  diagonalQuadratic,
  generatedAs,
  integer,
  piecewiseQuadratic,
  record,
  safelyBelow,
  separable,
} from 'boundlab/functions';
import { WHOLE_SPACE } from 'boundlab/internal';
import { quadratic } from '../strongly-convex/quadratic.ts';
import { factor, fraction, initialPoint, magnitude, spread } from './shared/sizes.ts';

const count = generatedAs(integer(1, 4), integer(1, 100_000));

/**
 * `scale` multiplies the function, and D is the distance from the initial point to the minimizer 0. `startRatio` is the
 * squared length of the first coordinate of the initial point, divided by that of the others.
 */
const COMMON = { scale: factor, D: magnitude, d: count, startRatio: factor };
const COMMON_SCALING = { scale: 'magnitude', D: 'distance', d: 'dimension', startRatio: [-2, 2] } as const;

const curvatureBounds = ({ scale, kappa }: { scale: number; kappa: number }): Constants => ({
  mu: safelyBelow(scale / kappa),
  L: scale,
});

/**
 * Quadratic with two curvatures: `f(x) = scale*(first*x_1^2 + others*sum_{i>1} x_i^2)/2`, each curvature at least
 * 1/kappa. @experimental
 */
export const twoCurvatures = scenario({
  title: 'Quadratic with two curvatures',
  formula: 'f(x) = scale*(first*x_1^2 + others*sum_{i>1} x_i^2)/2, each curvature at least 1/kappa',
  satisfies: quadratic.satisfies,
  experimentOnly: true,
  instance: record({
    ...COMMON,
    d: generatedAs(integer(2, 4), count),
    kappa: spread,
    first: fraction,
    others: fraction,
  }),
  scaling: { ...COMMON_SCALING, kappa: 'condition number', first: [-2, 0], others: [-2, 0] },
  build(instance) {
    const { scale, kappa, first, others } = instance;
    const start = initialPoint(instance);
    const spectrum = start.map((_, i) => scale * Math.max(i === 0 ? first : others, 1 / kappa));
    const problem = quadratic.build({ spectrum, start });
    return { ...problem, constants: { ...problem.constants, ...curvatureBounds(instance) } };
  },
});

/**
 * Piecewise quadratic with four curvatures: `f(x) = scale*sum_i phi(x_i)`, with the curvatures left, near, middle, far
 * and the knots 0, a*D, b*D. The heavy-ball method can cycle on these functions (Lessard, Recht and Packard 2016).
 * @experimental
 */
export const fourCurvatures = scenario({
  title: 'Piecewise quadratic with four curvatures',
  formula: 'f(x) = scale*sum_i phi(x_i), with the curvatures left, near, middle, far and the knots 0, a*D, b*D',
  satisfies: ['convex', 'minimizer', 'coordinates(d)', 'constrained', 'proximable', 'strongly-convex(mu)', 'smooth(L)'],
  experimentOnly: true,
  instance: record({
    ...COMMON,
    kappa: spread,
    left: fraction,
    near: fraction,
    middle: fraction,
    far: fraction,
    a: fraction,
    b: fraction,
  }),
  scaling: {
    ...COMMON_SCALING,
    kappa: 'condition number',
    left: [-1, 0],
    near: [-1, 0],
    middle: [-1, 0],
    far: [-1, 0],
    a: [-1, 0],
    b: [-1, 0],
  },
  build(instance) {
    const { scale, d, D, kappa, a, b } = instance;
    const left = Math.max(instance.left, 1 / kappa);
    const curvatures = [instance.near, instance.middle, instance.far].map((curvature) =>
      Math.max(curvature, 1 / kappa),
    );
    const knots = [Math.min(a, b) * D, Math.max(a, b) * D];
    const link = piecewiseQuadratic({ knots, curvatures }, { knots: [], curvatures: [left] });
    return {
      dim: d,
      start: initialPoint(instance),
      minimizer: new Array<number>(d).fill(0),
      minimum: 0,
      objective: separable(link, new Array<number>(d).fill(scale)),
      proximal: WHOLE_SPACE,
      proximalPoint(A, x, step, out) {
        for (let i = 0; i < d; i++) out[i] = link.prox(A, x[i], A.mul(step, A.of(scale)));
      },
      constants: { ...curvatureBounds(instance), d },
    };
  },
});

/**
 * Sum of two kinds of quadratics with a common minimizer: `f_i(x) = scale*(c_i*x_1^2 + commonCurvature*x_2^2)/2`, with
 * c_i = firstCurvature for the first `firstFraction*n` components, else others.
 * @experimental
 */
export const twoKindsOfComponents = scenario({
  title: 'Sum of two kinds of quadratics with a common minimizer',
  formula:
    'f_i(x) = scale*(c_i*x_1^2 + commonCurvature*x_2^2)/2, with c_i = firstCurvature for the first firstFraction*n components, else others',
  satisfies: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'interpolation', 'minimizer'],
  experimentOnly: true,
  instance: record({
    scale: factor,
    D: magnitude,
    startRatio: factor,
    n: count,
    kappa: spread,
    firstFraction: fraction,
    firstCurvature: fraction,
    others: fraction,
    commonCurvature: fraction,
  }),
  scaling: {
    scale: 'magnitude',
    D: 'distance',
    startRatio: [-1, 1],
    n: 'components',
    kappa: 'condition number',
    firstFraction: [-0.5, 0],
    firstCurvature: [-1, 0],
    others: [-1, 0],
    commonCurvature: [-1, 0],
  },
  build(instance) {
    const { scale, n, kappa } = instance;
    const firstCurvature = scale * Math.max(instance.firstCurvature, 1 / kappa);
    const others = scale * Math.max(instance.others, 1 / kappa);
    const commonCurvature = scale * Math.max(instance.commonCurvature, 1 / kappa);
    const size = Math.ceil(instance.firstFraction * n);
    const first = diagonalQuadratic([firstCurvature, commonCurvature]);
    const second = diagonalQuadratic([others, commonCurvature]);
    return {
      dim: 2,
      start: initialPoint({ ...instance, d: 2 }),
      minimizer: [0, 0],
      minimum: 0,
      // The mean curvature is rounded, so this objective must not be evaluated with more digits.
      objective: {
        dim: 2,
        float64: diagonalQuadratic([(size * firstCurvature + (n - size) * others) / n, commonCurvature]).float64,
      },
      components: Array.from({ length: n }, (_, i) => (i < size ? first : second)),
      constants: { ...curvatureBounds(instance), n },
    };
  },
});
