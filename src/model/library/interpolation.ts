/**
 * Tables of what a proof may use about the assumptions: inequalities that follow from several of them together, and
 * implications between them.
 *
 * The defining inequality of an assumption (its field `holds`, in src/model/library/assumptions) is not repeated here.
 * Performance estimation, the proof checker, the proof search and the export to Lean all read these tables.
 *
 * In every inequality, x is the point at which the gradient is taken, and t is a number.
 */

import { type Requirement, requirement } from '../problems/assumption.ts';

export interface DerivedCondition {
  /** The name in a proof. Of several conditions with one name, the first whose assumptions hold is meant. */
  readonly name: string;
  /** The assumptions. They are about the same function: f, each component of f, or a further function. */
  readonly needs: readonly Requirement[];
  readonly holds: string;
  /** Whether it is known only for points of the feasible set. */
  readonly isOnSet?: boolean;
  readonly source: string;
}

const THG = 'Taylor, Hendrickx and Glineur (2017), Theorem 4';

/** The interpolation condition of functions whose curvature lies between `mu` and L. */
const between = (mu: string): string =>
  `f(y) >= f(x) + <∇f(x), y - x> + ${mu}/2*|y - x|^2 + |∇f(y) - ∇f(x) - ${mu}*(y - x)|^2/(2*(L - ${mu}))`;

export const DERIVED_CONDITIONS: readonly DerivedCondition[] = [
  { name: 'interpolation', needs: ['smooth(L)', 'strongly-convex(mu)'], holds: between('mu'), source: THG },
  { name: 'interpolation', needs: ['smooth(L)', 'convex'], holds: between('0'), source: THG },
  {
    name: 'interpolation',
    needs: ['smooth(L)', 'weakly-convex(rho)'],
    holds: between('(-rho)'),
    source: `${THG}, for f + rho/2 |x|^2`,
  },
  { name: 'interpolation', needs: ['smooth(L)'], holds: between('(-L)'), source: `${THG}, for f + L/2 |x|^2` },
  { name: 'convex-interpolation', needs: ['smooth(L)', 'convex'], holds: between('0'), source: THG },
  {
    name: 'range-interpolation',
    needs: ['smooth(L)', 'pl(mu)', 'quadratic', 'minimizer', 'nearest-minimizer'],
    holds: between('mu'),
    isOnSet: true,
    source: `${THG}: on x* plus the range of its Hessian, such a quadratic is mu-strongly convex`,
  },
  {
    name: 'descent',
    needs: ['smooth(L)'],
    holds: 'f(y) <= f(x) + <∇f(x), y - x> + L/2*|y - x|^2',
    source: 'the descent lemma',
  },
  // With e = ∇f(x) - ∇f(y), cocoercivity gives |x - y - t*e|^2 <= |x - y|^2 - t*(2/L - t)*|e|^2.
  {
    name: 'nonexpansive-step',
    needs: ['smooth(L)', 'convex'],
    holds: '|x - y - t*(∇f(x) - ∇f(y))| <= |x - y| when t <= 2/L',
    source: 'cocoercivity of the gradient; Hardt, Recht and Singer (2016)',
  },
  {
    name: 'gradient-bound',
    needs: ['smooth(L)', 'bounded-below'],
    holds: '|∇f(x)|^2/(2*L) <= f(x) - f*',
    source: 'the descent lemma for a step of size 1/L',
  },
  {
    name: 'sublevel-descent',
    needs: ['sublevel-smooth(L)'],
    holds: 'f(x - t*∇f(x)) <= f(x) - t*(1 - L*t/2)*|∇f(x)|^2 when f(x) <= f(x0) and 0 <= t and t <= 2/L',
    source: 'the descent lemma: f is at most f(x) along this step, so the step stays in the sublevel set',
  },
  {
    name: 'sublevel-gradient-bound',
    needs: ['sublevel-smooth(L)', 'bounded-below'],
    holds: '|∇f(x)|^2/(2*L) <= f(x) - f* when f(x) <= f(x0)',
    source: 'the same, for a step of size 1/L',
  },
  {
    name: 'coordinate-descent',
    needs: ['coordinate-smooth(L, n)'],
    holds: 'f(x - t*∇_i f(x)) <= f(x) - t*(1 - L*t/2)*|∇_i f(x)|^2',
    source: 'the descent lemma along the coordinate that the iteration draws',
  },
  {
    name: 'growth',
    needs: ['convex', 'quadratic-growth(mu)', 'minimizer'],
    holds: 'mu/2*(f(x) - f*) <= |∇f(x)|^2 when f(x) <= f(x0)',
    source: 'convexity gives f(x) - f* <= |∇f(x)| dist(x, X*), and quadratic growth bounds the distance',
  },
  {
    name: 'optimality',
    needs: ['composite'],
    holds: 'f* <= f(x) + h(x)',
    source: 'the definition of x*',
  },
  {
    name: 'diameter',
    needs: ['bounded-set(diam)'],
    holds: '|x - y|^2 <= diam^2',
    isOnSet: true,
    source: 'the definition',
  },
  {
    name: 'radius',
    needs: ['feasible-radius(R)'],
    holds: '|x - x*|^2 <= R^2',
    isOnSet: true,
    source: 'the definition',
  },
  {
    name: 'convex-losses',
    needs: ['online-losses'],
    holds: 'l(y) >= l(x) + <∇l(x), y - x>',
    isOnSet: true,
    source: 'the definition',
  },
].map((condition) => ({ ...condition, needs: condition.needs.map(requirement) }));

/** Assumptions that follow from others. The constants keep their meaning. */
export const IMPLICATIONS = [
  ['strongly-convex(mu)@each', 'strongly-convex(mu)'],
  ['strongly-convex(mu)@each', 'convex@each'],
  ['convex@each', 'convex'],
  ['smooth(L)@each', 'mean-squared-smooth(L)'],
  ['mean-squared-smooth(L)', 'smooth(L)'],
  ['lipschitz(G)@each', 'lipschitz(G)'],
  ['strongly-convex(mu)', 'convex'],
  ['coordinate-smooth(L, n)', 'coordinates(n)'],
  ['minimizer', 'bounded-below'],
  ['additive-noise(sigma2)', 'unbiased'],
  ['uniform-sampling', 'unbiased'],
  ['bounded-set(diam)', 'feasible-set'],
  ['feasible-radius(R)', 'feasible-set'],
  ['constrained', 'feasible-set'],
  ['constrained', 'composite'],
  ['feasible-set', 'convex@h'],
  ['composite', 'convex@h'],
].map(([premise, conclusion]) => ({ premise: requirement(premise), conclusion: requirement(conclusion) }));

/** Assumptions without a `holds` whose meaning the proof checker has built in, or uses in a derived condition. */
export const MODELED_ASSUMPTIONS: readonly string[] = [
  ...['minimizer', 'nearest-minimizer', 'zero', 'quadratic-growth', 'sublevel-smooth'],
  ...['composite', 'constrained', 'proximable', 'splittable', 'linearly-minimizable', 'online-losses'],
  ...['finite-sum', 'uniform-sampling', 'stored-points', 'coordinates', 'coordinate-smooth'],
  ...['doubly-stochastic', 'mixing', 'expected-mixing'],
];

/** Assumptions whose `holds` is only about points of the feasible set, if the problem has one. */
export const ON_FEASIBLE_SET: readonly string[] = [
  ...['bounded-second-moment', 'surely-bounded-gradient', 'bounded-moment'],
  ...['lipschitz-losses', 'strongly-convex-losses', 'bounded-losses', 'coordinate-lipschitz-losses'],
];

/**
 * Assumptions that hold for every subgradient if they hold for one at each point, and so at the end of a proximal step.
 * Any other assumption, such as the PL inequality, is only about the subgradients that the oracle returns.
 */
export const FOR_EVERY_SUBGRADIENT: readonly string[] = [
  ...['convex', 'strongly-convex', 'weakly-convex', 'lipschitz'],
  ...['monotone', 'strongly-monotone'],
];

/**
 * Assumptions whose constant bounds the curvature from below, and from above. Each lower bound comes with the problems
 * that remain if it exceeds an upper bound, as in mu > L.
 */
export const LOWER_CURVATURES = {
  'strongly-convex': 'nothing',
  pl: 'constant functions',
  'quadratic-growth': 'any',
  'strongly-monotone': 'nothing',
} as const;
export const UPPER_CURVATURES: readonly string[] = [
  'smooth',
  'coordinate-smooth',
  'expected-smoothness',
  'lipschitz-operator',
];

/**
 * Assumptions under which a run from a solution is a limit of runs with D > 0 and Delta > 0. To see this, add a
 * coordinate t with exact oracles, add mu/2*t^2 or a flat Huber function of t to f, and start at a small t.
 *
 * This fails for `sharp`, for conditions that refer to x0, and for those that may leave only constant functions, as
 * `pl`.
 */
export const ALLOW_MOVING_START: readonly string[] = [
  ...['convex', 'strongly-convex', 'weakly-convex', 'smooth', 'lipschitz', 'minimizer', 'bounded-below'],
  ...['composite', 'constrained', 'bounded-set', 'feasible-radius', 'proximable', 'splittable', 'linearly-minimizable'],
  ...['unbiased', 'bounded-variance', 'additive-noise', 'bounded-noise', 'absolute-error', 'relative-error'],
  ...['bounded-second-moment', 'surely-bounded-gradient', 'doubly-stochastic', 'mixing'],
  ...['finite-sum', 'uniform-sampling', 'variance-at-minimizer', 'mean-squared-smooth', 'expected-smoothness'],
  ...['monotone', 'strongly-monotone', 'cocoercive', 'lipschitz-operator', 'nonexpansive', 'zero', 'fixed-point'],
];

/** The assumptions that are about an operator, which they must name, as in `monotone@A`. */
export const OF_OPERATORS = [
  'monotone',
  'strongly-monotone',
  'cocoercive',
  'lipschitz-operator',
  'nonexpansive',
  'skew',
];
