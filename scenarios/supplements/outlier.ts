/**
 * Finite sums of up to 100 components, in which one component has most of the curvature, the slope or the noise.
 *
 * These scenarios are used only for theorems that make one of the assumptions in their field `supplements`. A property
 * with `@each` holds for every component, and one without it for their mean.
 */
import { roundedDown, roundedUp } from '../../src/numerics/gram.js';
import type { Facts } from '../../src/problems/facts.js';
import { linear } from '../../src/problems/functions/linear.js';
import { absolute, type Link, square, wavySquare } from '../../src/problems/functions/links.js';
import { separable } from '../../src/problems/functions/ridges.js';
import { sum } from '../../src/problems/functions/sum.js';
import { integer, positive, real, record } from '../../src/problems/generators.js';
import type { Objective, Problem } from '../../src/problems/problem.js';
import { scenario } from '../../src/problems/scenario.js';
import { WAVY_GAMMA, WAVY_MU } from '../pl/wavy-square.js';
import { twoCurvatures } from './rotated.js';

const COMMON = { n: integer(2, 100), start: real(-10, 10) };
const WEIGHTS = { first: positive(0.1, 100), others: positive(1e-6, 10) };
/** An integer, so that the linear terms of the components cancel exactly. */
const linearTerm = integer(0, 8);

interface Outlier {
  readonly n: number;
  readonly start: number;
  /** The weight of the first component, and that of each other one. */
  readonly first: number;
  readonly others: number;
  readonly linearTerm?: number;
}

const formula = (phi: string, hasPull = true): string =>
  `f_1(x) = first*phi(x)${hasPull ? ' + (n - 1)*linearTerm*x/64' : ''}, f_i(x) = others*phi(x)${hasPull ? ' - linearTerm*x/64' : ''} for i > 1, phi(x) = ${phi}`;

const meanWeight = ({ n, first, others }: Outlier): number => (first + (n - 1) * others) / n;
const variance = ({ n, linearTerm = 0 }: Outlier): number => ((n - 1) * linearTerm * linearTerm) / 64 ** 2;

/** The function phi must have its minimum 0 at 0. */
function outlierSum(phi: Link | Objective, instance: Outlier, facts: Facts): Problem {
  const { n, start, first, others, linearTerm = 0 } = instance;
  const shape = 'dim' in phi ? phi : separable(phi, [1]);
  const [outlier, typical] = [first, others].map((weight) => sum([shape], [weight]));
  const tilted = (piece: Objective, slope: number): Objective =>
    linearTerm === 0 ? piece : sum([piece, linear([slope])]);
  return {
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: sum([outlier, typical], [1, n - 1], n),
    components: [
      tilted(outlier, ((n - 1) * linearTerm) / 64),
      ...new Array(n - 1).fill(tilted(typical, -linearTerm / 64)),
    ],
    facts: { ...facts, 'finite-sum': [n], minimizer: [], 'variance-at-minimizer': [variance(instance)] },
  };
}

/** The smoothness constants of the components, of their mean, and in the mean square, if phi is L-smooth. */
function smoothness(instance: Outlier, L: number): Facts {
  const { n, first, others } = instance;
  return {
    'smooth@each': [L * Math.max(Math.abs(first), Math.abs(others))],
    smooth: [roundedUp(L * meanWeight(instance))],
    'mean-squared-smooth': [roundedUp(L * Math.sqrt((first ** 2 + (n - 1) * others ** 2) / n))],
  };
}

const SMOOTH = 'finite-sum minimizer variance-at-minimizer smooth@each smooth mean-squared-smooth';

const quadraticFacts = (instance: Outlier): Facts => ({
  ...smoothness(instance, 1),
  'strongly-convex@each': [Math.min(instance.first, instance.others)],
  'strongly-convex': [roundedDown(meanWeight(instance))],
  quadratic: [],
});

const wavyFacts = (instance: Outlier): Facts => ({
  ...smoothness(instance, 8),
  pl: [roundedDown(WAVY_MU * meanWeight(instance))],
  'quasar-convex': [WAVY_GAMMA],
});

/**
 * Quadratics of one variable, of which the first has another curvature and minimizer:
 * `f_1(x) = first*x^2/2 + (n - 1)*linearTerm*x/64`, and `f_i(x) = others*x^2/2 - linearTerm*x/64` for i > 1.
 */
export const outlierCurvature = scenario({
  title: 'Parabolas, one of which has another curvature and minimizer',
  formula: formula('x^2/2'),
  satisfies: `${SMOOTH} strongly-convex@each strongly-convex quadratic`,
  supplements: 'finite-sum',
  instance: record({ ...COMMON, ...WEIGHTS, linearTerm }),
  build: (instance) => outlierSum(square, instance, quadraticFacts(instance)),
});

/** Quadratics of one variable with a common minimizer: `f_1(x) = first*x^2/2`, and `f_i(x) = others*x^2/2` for i > 1. */
export const interpolatingOutlier = scenario({
  title: 'Parabolas with a common minimizer, one of which has another curvature',
  formula: formula('x^2/2', false),
  satisfies: `${SMOOTH} strongly-convex@each strongly-convex quadratic interpolation`,
  supplements: 'interpolation',
  instance: record({ ...COMMON, ...WEIGHTS }),
  build: (instance) => outlierSum(square, instance, { ...quadraticFacts(instance), interpolation: [] }),
});

/**
 * A strongly convex mean of quadratics, all but one of which are concave: `f_1(x) = (n + (n - 1)*concavity)*x^2/2`, and
 * `f_i(x) = -concavity*x^2/2` for i > 1.
 */
export const concaveComponents = scenario({
  title: 'Concave parabolas, and one convex parabola that outweighs them',
  formula: 'f_1(x) = (n + (n - 1)*concavity)*x^2/2, f_i(x) = -concavity*x^2/2 for i > 1',
  satisfies: `${SMOOTH} strongly-convex quadratic interpolation`,
  supplements: 'finite-sum',
  instance: record({ ...COMMON, concavity: integer(1, 20) }),
  build({ n, start, concavity }) {
    const instance = { n, start, first: n + (n - 1) * concavity, others: -concavity };
    const facts = { ...smoothness(instance, 1), 'strongly-convex': [1], quadratic: [], interpolation: [] };
    return outlierSum(square, instance, facts);
  },
});

/**
 * Copies of a strongly convex function, one of which has a distant minimizer: `f_1(x) = f(x) + (n - 1)*linearTerm*x/64`,
 * `f_i(x) = f(x) - linearTerm*x/64 for i > 1`, `f(x) = mu*x^2/2 + huber(x, kink)`.
 */
export const outlierWorker = scenario({
  title: 'Copies of a strongly convex function, one of which has a distant minimizer',
  formula:
    'f_1(x) = f(x) + (n - 1)*linearTerm*x/64, f_i(x) = f(x) - linearTerm*x/64 for i > 1, f(x) = mu*x^2/2 + huber(x, kink)',
  satisfies: `${SMOOTH} strongly-convex@each dissimilarity`,
  supplements: 'dissimilarity variance-at-minimizer',
  instance: record({ ...COMMON, mu: positive(1e-4, 10), kink: positive(0.01, 10), linearTerm }),
  build({ mu, kink, ...given }) {
    const instance = { ...given, first: 1, others: 1 };
    return outlierSum(twoCurvatures([1], mu, kink), instance, {
      ...smoothness(instance, roundedUp(1 + mu)),
      'strongly-convex@each': [mu],
      dissimilarity: [variance(instance)],
    });
  },
});

/**
 * Copies of a non-convex PL function, one of which has a distant minimizer: `f_1(x) = f(x) + (n - 1)*linearTerm*x/64`,
 * `f_i(x) = f(x) - linearTerm*x/64 for i > 1`, `f(x) = x^2 + 3*sin(x)^2`.
 */
export const wavyOutlierWorker = scenario({
  title: 'Copies of a non-convex PL function, one of which has a distant minimizer',
  formula:
    'f_1(x) = f(x) + (n - 1)*linearTerm*x/64, f_i(x) = f(x) - linearTerm*x/64 for i > 1, f(x) = x^2 + 3*sin(x)^2',
  satisfies: `${SMOOTH} pl quasar-convex dissimilarity`,
  supplements: 'finite-sum',
  instance: record({ ...COMMON, linearTerm }),
  build(given) {
    const instance = { ...given, first: 1, others: 1 };
    return outlierSum(wavySquare, instance, { ...wavyFacts(instance), dissimilarity: [variance(instance)] });
  },
});

/**
 * Nonconvex PL functions with a common minimizer, one of which has another weight: `f_1(x) = first*phi(x)`,
 * `f_i(x) = others*phi(x) for i > 1`, `phi(x) = x^2 + 3*sin(x)^2`.
 */
export const wavyInterpolatingOutlier = scenario({
  title: 'Non-convex PL functions with a common minimizer, one of which has another weight',
  formula: formula('x^2 + 3*sin(x)^2', false),
  satisfies: `${SMOOTH} pl quasar-convex interpolation expected-smoothness`,
  supplements: 'interpolation expected-smoothness',
  instance: record({ ...COMMON, ...WEIGHTS }),
  build: (instance) =>
    outlierSum(wavySquare, instance, {
      ...wavyFacts(instance),
      interpolation: [],
      // Each component is smooth and has its minimum 0 at x*, so |∇f_i|^2 <= 2*L_i*f_i.
      'expected-smoothness': [8 * Math.max(instance.first, instance.others)],
    }),
});

/**
 * Absolute values, one of which has another slope: `f_1(x) = first*phi(x)`, `f_i(x) = others*phi(x) for i > 1`, `phi(x) = |x|`.
 */
export const outlierSlope = scenario({
  title: 'Absolute values, one of which has another slope',
  formula: formula('|x|', false),
  satisfies: 'finite-sum minimizer variance-at-minimizer interpolation convex@each lipschitz@each lipschitz',
  supplements: 'finite-sum',
  instance: record({ ...COMMON, ...WEIGHTS }),
  build: (instance) =>
    outlierSum(absolute(), instance, {
      interpolation: [],
      'convex@each': [],
      'lipschitz@each': [Math.max(instance.first, instance.others)],
      lipschitz: [roundedUp(meanWeight(instance))],
    }),
});
