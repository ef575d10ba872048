/** The families of products: one function, or a finite sum whose components form two groups. */
import { count, generatedAs, type InstanceGenerator, positive, safelyAbove } from 'boundlab/functions';
import type { Facts } from 'boundlab/internal';
import { factor, spread } from '../large/shared/sizes.ts';
import { type FieldName, type Instance, type Row, splitRatio } from './fields.ts';

/** A group of equal components. Each is the common function times `weight`, plus a linear term of slope `tilt`. */
export interface Group {
  readonly size: number;
  readonly weight: number;
  readonly tilt: number;
}

export interface Family extends Row {
  /** The coefficients in which its groups differ. */
  readonly varies: readonly ('weight' | 'tilt')[];
  /** The names of the terms with which it is combined. Default: all. */
  readonly terms?: readonly string[];
  /** The generators that differ from the usual ones. */
  readonly generators?: Partial<Record<FieldName, InstanceGenerator<number>>>;
  /** The field of the same name of its scenarios. */
  readonly supplements?: string;
  /** Returns the groups. The mean weight must be positive, and the mean tilt exactly 0. */
  groups(instance: Instance, leastWeight: number): readonly Group[];
  /** Returns the properties that not every finite sum has. */
  facts?(groups: readonly Group[]): Facts;
}

export const countComponents = (groups: readonly Group[]): number => groups.reduce((n, { size }) => n + size, 0);

/** Averages a value over all components. */
export function average(groups: readonly Group[], value: (group: Group) => number): number {
  return groups.reduce((total, group) => total + group.size * value(group), 0) / countComponents(groups);
}

function tiltedGroups({ scale, n, share, tilt }: Instance, weights: readonly [number, number]): Group[] {
  const size = Math.min(n - 1, Math.ceil(share * n));
  // The multiples of a number in single precision are exact, so the tilts cancel exactly.
  const unit = Math.fround((scale * tilt) / n);
  return [
    { size, weight: weights[0], tilt: (n - size) * unit },
    { size: n - size, weight: weights[1], tilt: -size * unit },
  ];
}

const outlierGroups = (n: number, weights: readonly [number, number]): Group[] => [
  { size: 1, weight: weights[0], tilt: 0 },
  { size: n - 1, weight: weights[1], tilt: 0 },
];

/** The weakest assumptions about the components of a sum. */
const ABOUT_COMPONENTS = [
  'finite-sum',
  'convex@each',
  'lipschitz@each',
  'mean-smooth',
  'mean-squared-smooth',
  'expected-smoothness',
  'variance-at-minimizer',
  'dissimilarity',
];

/** Many components with a common stationary point, one of which differs. A term would destroy the interpolation. */
const OUTLIER = {
  onlyFor: ABOUT_COMPONENTS,
  supplements: ABOUT_COMPONENTS.join(' '),
  varies: ['weight'] as const,
  terms: ['free'],
  // The outlier should cause most of the condition number. A flat side of the piece would damp its long steps.
  generators: {
    n: count(2, 100),
    weight: generatedAs(positive(0.1, 1e6), factor),
    kappa: generatedAs(positive(1e3, 1e8), spread),
    asymmetry: generatedAs(positive(0.5, 2), factor),
  },
  facts: () => ({ interpolation: [] }),
};

export const FAMILIES: Readonly<Record<string, Family>> = {
  single: {
    fields: [],
    varies: [],
    groups: () => [{ size: 1, weight: 1, tilt: 0 }],
  },
  tilted: {
    title: 'tilted components',
    fields: ['n', 'share', 'tilt'],
    varies: ['tilt'],
    onlyFor: ABOUT_COMPONENTS,
    groups: (instance) => tiltedGroups(instance, [1, 1]),
    facts: (groups) => ({ dissimilarity: [safelyAbove(average(groups, ({ tilt }) => tilt ** 2))] }),
  },
  weighted: {
    title: 'weighted and tilted components',
    fields: ['n', 'share', 'tilt', 'weight'],
    varies: ['weight', 'tilt'],
    onlyFor: ABOUT_COMPONENTS,
    groups: (instance, leastWeight) => tiltedGroups(instance, splitRatio(instance.weight, leastWeight)),
  },
  interpolating: {
    ...OUTLIER,
    title: 'one component with another weight',
    fields: ['n', 'weight'],
    groups: ({ n, weight }, leastWeight) => outlierGroups(n, splitRatio(weight, leastWeight)),
  },
  equal: {
    title: 'equal components',
    fields: ['n'],
    varies: ['weight'],
    terms: ['free'],
    onlyFor: ['interpolation'],
    groups: ({ n }) => outlierGroups(n, [1, 1]),
    facts: () => ({ interpolation: [], dissimilarity: [0] }),
  },
  negative: {
    ...OUTLIER,
    title: 'components with negative weights',
    fields: ['n', 'concavity'],
    groups({ n, concavity }) {
      // With a multiple of 1/64, the mean weight is exactly 1.
      const size = Math.ceil(64 * concavity) / 64;
      return outlierGroups(n, [n + (n - 1) * size, -size]);
    },
  },
};
