/**
 * Chooses the problems on which a rate is measured, from the assumptions of a theorem.
 *
 * A rate shows only on a problem that is no easier than the assumptions demand. On a well-conditioned quadratic,
 * gradient descent converges linearly, and the 1/k of the convex bound never appears. So the candidates are ordered
 * from the least structure to the most, and the first that satisfies all assumptions is chosen.
 *
 * Most candidates are the scenarios `products/PIECE-FAMILY-TERM`, with f(x) = sum_j c_j*phi(x_j). The piece is phi:
 *
 *     assumptions                piece       phi(t)
 *     convex, Lipschitz          kink        |t|
 *     smooth                     shoulder    t^2/2, then concave, then linear
 *     smooth, convex             huber       t^2/2, then linear
 *     smooth, PL                 dent        t^2/2, then concave, then convex again
 *     smooth, strongly convex    parabola    t^2/2
 *
 * The family says whether f is one function (`single`) or a finite sum. The term adds nothing (`free`), a constraint
 * (`box`) or a penalty (`l1`). So a theorem on smooth convex functions gets `products/huber-single-free`.
 *
 * The weights c_j are log-spaced. Gradient descent needs about 1/c_j iterations for coordinate j, so at every k some
 * coordinates are still converging, and the curve follows a power law over several decades.
 */

import type { Theorem } from '../../../model/definitions/theorem.ts';
import { AXES, type Axis } from '../../../model/problems/assumption.ts';
import { buildSetup, factsOf } from '../../../model/simulation/setup/buildSetup.ts';
import {
  GRADIENT_LENGTHS,
  impliedProperties,
  type Library,
  requirementsOf,
} from '../../../model/simulation/setup/registry.ts';
import type { ComposedInstance } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import { NoExperiment } from '../experiment/experiment.ts';

/** The sizes of a problem that an experiment can vary. */
export interface Sizes {
  readonly d: number;
  /** The curvatures are log-spaced from `scale` down to `scale*flattest`. */
  readonly scale: number;
  readonly flattest: number;
  /** The initial distance to the solution. */
  readonly D: number;
  /** The number of components or nodes. */
  readonly n: number;
  /** The standard deviation of the noise. */
  readonly noise: number;
  /** The difference between the linear terms of the components, relative to the noise. */
  readonly tilt: number;
}

/** The chosen scenarios, as one problem of variable size. */
export interface Problems {
  /** Whether the theorem has a constant mu, as under strong convexity or the PL inequality. */
  readonly hasConditionNumber: boolean;
  /** Whether the objective is a finite sum. */
  readonly hasComponents: boolean;
  /** Whether the curvatures can be varied. */
  readonly hasSpectrum: boolean;
  at(sizes?: Partial<Sizes>): ComposedInstance;
  /** One problem that shows a rate over several decades of iterations. */
  typical(d?: number): ComposedInstance;
}

type Assuming = Pick<TheoremUnderTest, 'id' | 'library'> & {
  readonly theorem: Pick<Theorem, 'assumptions' | 'claims'>;
};

const USUAL: Sizes = { d: 8, scale: 1, flattest: 1 / 4, D: 1, n: 6, noise: 1, tilt: 2 };

/** From the least structure to the most. Unlike `parabola`, `square` has the same curvature on both sides of 0. */
const PIECES = ['kink', 'shoulder', 'huber', 'dent', 'parabola', 'square'];
/** For finite sums, `dent` moves up: the bounded gradients of the next two would hide the drift between workers. */
const PIECES_OF_SUMS = ['kink', 'dent', 'shoulder', 'huber', 'parabola', 'square'];
const FAMILIES = ['single', 'weighted', 'tilted', 'interpolating'];

/** The test problems for operators are rotations in four orthogonal planes. */
const PLANES = [0, 1, 2, 3];
/** Returns the angles of the rotations. The angle w is about as hard as the curvature w^2. */
const frequencies = ({ scale, flattest }: Sizes): number[] =>
  PLANES.map((j) => Math.sqrt(scale * pow(flattest, j / 3)));
/** Returns a vector of the given norm, with the same coordinates (u, v) in each of the four planes. */
const inPlanes = (norm: number) => PLANES.map(() => ({ u: norm / 2, v: 0 }));

/** The other candidates in the order of preference, each with the fields of its scenario for given sizes. */
const OTHERS: Readonly<Record<string, (sizes: Sizes) => object>> = {
  'large/two-curvatures': ({ d, D, scale, flattest }) => ({
    d,
    D,
    scale,
    startRatio: 1,
    kappa: 1 / flattest,
    first: 1,
    others: flattest,
  }),
  'operators/rotation-field': (sizes) => ({ speeds: frequencies(sizes), start: inPlanes(sizes.D) }),
  'operators/strongly-monotone-field': ({ flattest, D }) => ({
    planes: PLANES.map((j) => ({ real: flattest, imaginary: (j / 3) * Math.sqrt(1 - flattest ** 2) })),
    start: inPlanes(D),
  }),
  'operators/rotation': (sizes) => ({ angles: frequencies(sizes), center: inPlanes(0), start: inPlanes(sizes.D) }),
  'large/split-isotropic': ({ n, d }) => ({ n, d, pull: 1 }),
  'large/coordinate-signs': ({ noise, d }) => ({ size: noise / Math.sqrt(d) }),
  'noise/gaussian': ({ noise }) => ({ sigma2: noise ** 2 }),
  'noise/uniform-sampling': () => ({}),
  'noise/multiplicative': () => ({ size: 1 }),
  'noise/relative-error': () => ({ eps: 0.3, kind: 'random' }),
  'noise/absolute-error': ({ noise }) => ({ delta: noise / 10, kind: 'random' }),
  'large/uniform-ring': ({ n }) => ({ n }),
  'compressors/random-k': ({ d }) => ({ entries: Math.min(8, d / 4) }),
  'compressors/scaled-random-k': ({ d }) => ({ entries: Math.min(8, d / 4) }),
};

/**
 * Returns the fields of all products for given sizes. Each product uses some of them.
 *
 * @param asymmetry - The steepness of phi for t > 0, relative to t < 0.
 */
function productFields({ d, scale, flattest, D, n, noise, tilt }: Sizes, asymmetry: number): Record<string, number> {
  return {
    d,
    scale,
    flattest,
    D,
    n,
    // All coordinates start at D/sqrt(d). The concave part of phi begins at 0.7 of that distance, and leaves 0.7 of the
    // slope. It ends at 0.91 of the distance, so every coordinate has to cross it.
    startRatio: 1 / (d - 1),
    knot: 0.7 / Math.sqrt(d),
    tail: 0.7,
    // The condition number is not limited.
    kappa: 1e16,
    // In a finite sum, a third of the components have twice the weight and another linear term. Without this and the
    // asymmetry, the mean of the local minimizers would be the minimizer.
    asymmetry,
    share: 1 / 3,
    weight: 2,
    tilt: (tilt * noise) / scale,
    // An l1 penalty has the weight 0.1*scale. x* is at the distance 0.1*D from its kink, or from the faces of a box.
    pull: 0.1,
    offset: 1.1,
  };
}

const typicalSizes = (hasConditionNumber: boolean, d = 100): Sizes => ({
  ...USUAL,
  d,
  flattest: hasConditionNumber ? 1e-2 : 1e-8,
});

/** Returns the default fields of a product. Any other scenario has none here. */
export function typicalProductFields({ scenarios }: Library, name: string): Record<string, number> {
  const { scaling = {} } = (name.startsWith('products/') && scenarios[name]) || {};
  return Object.fromEntries(
    Object.entries(productFields(typicalSizes(false), 1)).filter(([field]) => field in scaling),
  );
}

/** Whether the assumptions include a growth condition, such as strong convexity. */
export function assumesGrowth({ id, theorem, library }: Assuming): boolean {
  const facts = requirementsOf(library, theorem, `theorem ${id}`).map(({ requirement }) => requirement.fact);
  const implied = impliedProperties(library, facts);
  return ['strongly-convex', 'pl', 'quadratic-growth', 'strongly-monotone@A'].some((fact) => implied.has(fact));
}

/** Lists the names of all candidates in the order of preference. Some products in the list do not exist. */
function listCandidates(assumed: ReadonlySet<string>, allowsL1: boolean): string[] {
  const compositeTerms = allowsL1 ? ['l1', 'box', 'free'] : ['box', 'free'];
  const terms = assumed.has('composite') ? compositeTerms : ['free', 'box'];
  const pieces = assumed.has('finite-sum') ? PIECES_OF_SUMS : PIECES;
  const products = terms.flatMap((term) =>
    pieces.flatMap((piece) => FAMILIES.map((family) => `products/${piece}-${family}-${term}`)),
  );
  return [...products, ...Object.keys(OTHERS)];
}

/** Returns the first candidate for one part of the problem, such as the noise, that satisfies all the assumptions. */
function firstSatisfying(library: Library, candidates: readonly string[], axis: Axis, assumed: readonly string[]) {
  let fewestMissing = assumed;
  for (const name of candidates) {
    if (library.scenarios[name]?.axis !== axis) continue;
    const satisfied = impliedProperties(library, library.scenarios[name].properties);
    const missing = assumed.filter((assumption) => !satisfied.has(assumption));
    if (missing.length === 0) return name;
    if (missing.length < fewestMissing.length) fewestMissing = missing;
  }
  throw new NoExperiment(`no ${axis} of variable size satisfies ${fewestMissing.join(', ')} and the other assumptions`);
}

/**
 * Chooses an objective, and also a noise, a network and a compressor if the theorem has assumptions on them.
 *
 * @throws {@link NoExperiment} if no scenario of variable size satisfies the assumptions.
 */
export function chooseProblems(underTest: Assuming, { allowsL1 = true } = {}): Problems {
  const { id, theorem, library } = underTest;
  const required = requirementsOf(library, theorem, `theorem ${id}`);
  const assumptionsOn = (axis: Axis): string[] =>
    required.flatMap(({ requirement, assumption }) => (assumption.axis === axis ? requirement.fact : []));
  const assumed = impliedProperties(library, assumptionsOn('objective'));
  const hasConditionNumber = assumesGrowth(underTest);
  // An l1 penalty would set the flat coordinates to 0, and hide the condition number.
  const candidates = listCandidates(assumed, allowsL1 && !hasConditionNumber);

  // The objective is chosen last, since the other parts restrict it. Sampling needs a finite sum, and a bound on the
  // stochastic gradients needs a function that is Lipschitz on the feasible set.
  const parts = AXES.filter((axis) => axis !== 'objective' && assumptionsOn(axis).length > 0);
  const others = parts.map((axis) => [axis, firstSatisfying(library, candidates, axis, assumptionsOn(axis))] as const);
  const hasBoundedGradients = assumptionsOn('noise').some((assumption) => GRADIENT_LENGTHS.includes(assumption));
  const objective = firstSatisfying(library, candidates, 'objective', [
    ...assumptionsOn('objective'),
    ...others.flatMap(([, name]) => library.scenarios[name].needs),
    ...(hasBoundedGradients ? ['lipschitz@set'] : []),
  ]);

  const { properties, scaling } = library.scenarios[objective];
  const hasComponents = properties.includes('finite-sum');
  function instanceOf(name: string, sizes: Sizes): object {
    if (name in OTHERS) return OTHERS[name](sizes);
    const fields = productFields(sizes, hasComponents ? (hasConditionNumber ? 2 : 4) : 1);
    return Object.fromEntries(Object.keys(scaling!).map((field) => [field, fields[field]]));
  }
  return {
    hasConditionNumber,
    hasComponents,
    hasSpectrum: !properties.includes('isotropic@each'),
    typical(d) {
      return this.at(typicalSizes(hasConditionNumber, d));
    },
    // `beyond` allows sizes outside the small ranges from which property tests draw.
    at: (sizes) =>
      Object.fromEntries(
        [['objective', objective], ...others].map(([axis, scenario]) => [
          axis,
          { scenario, instance: instanceOf(scenario, { ...USUAL, ...sizes }), beyond: true },
        ]),
      ),
  };
}

/** Overestimates the constants of a flat problem by those of a steep one, so that both have the same bound. */
export function withConstantsOf(
  underTest: TheoremUnderTest,
  steep: ComposedInstance,
  flat: ComposedInstance,
): ComposedInstance {
  const { id, theorem, library } = underTest;
  const large = factsOf(library, buildSetup(underTest, steep));
  const small = factsOf(library, buildSetup(underTest, flat));
  const slack = requirementsOf(library, theorem, `theorem ${id}`).flatMap(({ requirement: { fact }, assumption }) => {
    const ratio = large[fact]?.[0] / small[fact]?.[0];
    return assumption.constants?.[0]?.is === 'upper' && ratio > 1 && Number.isFinite(ratio) ? [[fact, ratio]] : [];
  });
  return { ...flat, slack: Object.fromEntries(slack) };
}
