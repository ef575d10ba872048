/** Chooses the problems on which a rate is measured, from the assumptions of a theorem. */

import type { Theorem } from '../../model/definitions/theorem.js';
import { AXES, type Axis } from '../../model/problems/assumption.js';
import {
  buildSetup,
  type ComposedInstance,
  factsOf,
  type TheoremUnderTest,
} from '../../model/simulation/prepareTestCase.js';
import { GRADIENT_LENGTHS, impliedProperties, type Library, requirementsOf } from '../../model/simulation/registry.js';
import { pow } from '../../numerics/pow.js';
import { NoExperiment } from './definition.js';

/** The sizes of a problem that a plan varies. */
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

export interface Problems {
  readonly hasConditionNumber: boolean;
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

/** The first piece and family that satisfy the assumptions have the least further structure. */
const PIECES = ['kink', 'shoulder', 'huber', 'dent', 'parabola', 'square'];
/** Bounded gradients would also bound the bias that heterogeneous components can cause. */
const PIECES_OF_SUMS = ['kink', 'dent', 'shoulder', 'huber', 'parabola', 'square'];
const FAMILIES = ['single', 'weighted', 'tilted', 'interpolating'];

const PLANES = [0, 1, 2, 3];
/** A rotation by the angle w is about as hard as the curvature w^2. */
const frequencies = ({ scale, flattest }: Sizes): number[] =>
  PLANES.map((j) => Math.sqrt(scale * pow(flattest, j / 3)));
const inPlanes = (norm: number) => PLANES.map(() => ({ u: norm / 2, v: 0 }));

/** The scenarios other than products, in the order of preference. */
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

function productFields({ d, scale, flattest, D, n, noise, tilt }: Sizes, asymmetry: number): Record<string, number> {
  return {
    d,
    scale,
    flattest,
    D,
    n,
    // All coordinates start at the same distance, beyond the concave part of the piece.
    startRatio: 1 / (d - 1),
    knot: 0.7 / Math.sqrt(d),
    tail: 0.7,
    kappa: 1e16,
    // Without the asymmetry and the unequal groups, the mean of the local minimizers would be the minimizer.
    asymmetry,
    share: 1 / 3,
    weight: 2,
    tilt: (tilt * noise) / scale,
    pull: 0.1,
    offset: 1.1,
  };
}

const typicalSizes = (hasConditionNumber: boolean, d = 100): Sizes => ({
  ...USUAL,
  d,
  flattest: hasConditionNumber ? 1e-2 : 1e-8,
});

/** The default fields of a product. Any other scenario has none here. */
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

/** @throws {@link NoExperiment} if no scenario of variable size satisfies the assumptions. */
export function chooseProblems(underTest: Assuming, { allowsL1 = true } = {}): Problems {
  const { id, theorem, library } = underTest;
  const required = requirementsOf(library, theorem, `theorem ${id}`);
  const factsOn = (axis: Axis): string[] =>
    required.flatMap(({ requirement, assumption }) => (assumption.axis === axis ? requirement.fact : []));
  const assumed = impliedProperties(library, factsOn('objective'));
  const hasConditionNumber = assumesGrowth(underTest);
  // An l1 penalty would set the flat coordinates to 0, and hide the condition number.
  const terms = assumed.has('composite')
    ? [...(hasConditionNumber || !allowsL1 ? [] : ['l1']), 'box', 'free']
    : ['free', 'box'];
  const products = terms.flatMap((term) =>
    (assumed.has('finite-sum') ? PIECES_OF_SUMS : PIECES).flatMap((piece) =>
      FAMILIES.map((family) => `products/${piece}-${family}-${term}`),
    ),
  );
  function choose(axis: Axis, facts: readonly string[]): string {
    const names = [...products, ...Object.keys(OTHERS)].filter((name) => library.scenarios[name]?.axis === axis);
    let unmet = facts;
    for (const name of names) {
      const satisfied = impliedProperties(library, library.scenarios[name].satisfies);
      const missing = facts.filter((fact) => !satisfied.has(fact));
      if (missing.length === 0) return name;
      if (missing.length < unmet.length) unmet = missing;
    }
    throw new NoExperiment(`no ${axis} of variable size satisfies ${unmet.join(', ')} and the other assumptions`);
  }
  const parts = AXES.filter((axis) => axis !== 'objective' && factsOn(axis).length > 0);
  const others = parts.map((axis) => [axis, choose(axis, factsOn(axis))] as const);
  const hasBoundedGradients = factsOn('noise').some((fact) => GRADIENT_LENGTHS.includes(fact));
  const objective = choose('objective', [
    ...factsOn('objective'),
    ...others.flatMap(([, name]) => library.scenarios[name].needs),
    ...(hasBoundedGradients ? ['lipschitz@set'] : []),
  ]);
  const { satisfies, scaling } = library.scenarios[objective];
  const hasComponents = satisfies.includes('finite-sum');
  function instanceOf(name: string, sizes: Sizes): object {
    if (name in OTHERS) return OTHERS[name](sizes);
    const fields = productFields(sizes, hasComponents ? (hasConditionNumber ? 2 : 4) : 1);
    return Object.fromEntries(Object.keys(scaling!).map((field) => [field, fields[field]]));
  }
  return {
    hasConditionNumber,
    hasComponents,
    hasSpectrum: !satisfies.includes('isotropic@each'),
    typical(d) {
      return this.at(typicalSizes(hasConditionNumber, d));
    },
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
