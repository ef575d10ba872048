/** The fields of an instance of a product. Each is one number with a scaling, so every search can vary it. */
import { count, generatedAs, type InstanceGenerator, positive, real, type Scale } from 'boundlab/functions';
import { factor, fraction, spread } from '../large/shared/sizes.ts';

interface FieldDefinition {
  readonly generator: InstanceGenerator<number>;
  readonly scaling: Scale | readonly [number, number];
}

const ratio = generatedAs(positive(0.01, 100), factor);

export const FIELDS = {
  /** The factor that multiplies the objective. */
  scale: { generator: factor, scaling: 'magnitude' },
  /** The distance from the initial point to the minimizer. */
  D: { generator: generatedAs(positive(0.01, 10), real(0, 1e100)), scaling: 'distance' },
  d: { generator: count(1, 3), scaling: 'dimension' },
  /** The squared length of the first coordinate of x0 - x*, divided by the squared length of the others. */
  startRatio: { generator: factor, scaling: [-2, 2] },
  /** The spectrum is log-spaced from `scale` down to `scale*flattest`. */
  flattest: { generator: fraction, scaling: [-1, 0] },
  /** A limit on the condition number that `asymmetry`, `weight` and `flattest` cause together. */
  kappa: { generator: generatedAs(positive(1, 1e4), spread), scaling: 'condition number' },
  /** The steepness of the right side of the piece, relative to its left side. */
  asymmetry: { generator: ratio, scaling: [-1, 1] },
  /** The distance at which the curvature of the piece changes, relative to D. */
  knot: { generator: generatedAs(positive(0.005, 2), factor), scaling: [-2, 0] },
  /** Sets the fraction of the slope that remains after a concave part. */
  tail: { generator: fraction, scaling: [-2, 0] },
  n: { generator: count(2, 5), scaling: 'components' },
  /** The fraction of the components that are in the first group. */
  share: { generator: generatedAs(positive(0.1, 1), fraction), scaling: [-0.5, 0] },
  /** The difference between the linear terms of the two groups, relative to `scale`. */
  tilt: { generator: factor, scaling: [-1, 1] },
  /** The weight of the first group, relative to the second. */
  weight: { generator: generatedAs(positive(0.01, 1000), factor), scaling: [-1, 1] },
  /** The size of the negative weights, relative to the mean weight. */
  concavity: { generator: generatedAs(positive(0.5, 20), positive(1e-9, 1e6)), scaling: [-0.5, 0.5] },
  /** The largest size of ∇f(x*), relative to `scale`. */
  pull: { generator: factor, scaling: [-1, 0.5] },
  /** Up to 1, x* is at a corner of the box or at the kink of the norm. Beyond 1, it moves away. */
  offset: { generator: factor, scaling: [-0.5, 0.5] },
} satisfies Record<string, FieldDefinition>;

export type FieldName = keyof typeof FIELDS;
export type Instance = Readonly<Record<FieldName, number>>;

/** The values of the fields that a product does not have. */
export const DEFAULTS = {
  ...Object.fromEntries(Object.keys(FIELDS).map((name) => [name, 1])),
  kappa: Number.POSITIVE_INFINITY,
  n: 2,
} as Instance;

/** What the rows of the tables of pieces, families and terms have in common. */
export interface Row {
  /** Its part of the title of a product. */
  readonly title?: string;
  readonly fields: readonly FieldName[];
  /** The row is used only for theorems that make one of these assumptions. */
  readonly onlyFor?: readonly string[];
}

/** Returns the unit of all lengths of a problem. It is positive even if the run starts at the minimizer. */
export const unitLength = ({ D }: Instance): number => D || 1;

/** Returns two numbers with the given quotient. The larger is 1, and the smaller is raised to `least` if necessary. */
export function splitRatio(quotient: number, least: number): [number, number] {
  const clamp = (value: number): number => Math.min(1, Math.max(least, value));
  return [clamp(quotient), clamp(1 / quotient)];
}
