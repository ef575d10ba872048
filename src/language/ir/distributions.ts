/** The distributions that `~` draws from, and the sets that `∈` takes an arbitrary value from. */

interface Signature {
  /** Its other names in papers. */
  readonly synonyms?: readonly string[];
  readonly parameters: readonly string[];
  /** Whether the parameters may be left out, for the standard distribution. */
  readonly hasStandard?: boolean;
  /** For a list of indices: the position of the parameter that is its length. */
  readonly lengthAt?: number;
  readonly isInteger?: boolean;
}

/** The distributions that have a name. docs/reference/formulas.md has the same table. */
export const DISTRIBUTIONS = {
  normal: { synonyms: ['Normal', 'N', 'Ncal', 'Gaussian'], parameters: ['mean', 'variance'], hasStandard: true },
  uniform: { synonyms: ['Uniform', 'Unif', 'unif', 'U', 'Ucal'], parameters: ['a', 'b'], hasStandard: true },
  exponential: { synonyms: ['Exponential', 'Exp'], parameters: ['rate'], hasStandard: true },
  signs: { synonyms: ['Rademacher', 'rademacher'], parameters: [] },
  sphere: { parameters: [] },
  bernoulli: { synonyms: ['Bernoulli', 'Ber', 'Bern'], parameters: ['p'], isInteger: true },
  categorical: { synonyms: ['Categorical', 'Cat'], parameters: ['p'], isInteger: true },
  subset: { parameters: ['n', 'b'], lengthAt: 1, isInteger: true },
  permutation: { parameters: ['n'], lengthAt: 0, isInteger: true },
} as const satisfies Readonly<Record<string, Signature>>;

export type NamedDistribution = keyof typeof DISTRIBUTIONS;

/**
 * The sets that only `∈` can choose from: an interval with its two ends, all vectors or matrices of a size, the
 * feasible set, and a ball around 0 with its radius.
 */
export type Domain = 'interval' | 'space' | 'feasible' | 'ball';

/** `integers` has the two ends of its range as arguments, and `values` the members of a finite set. */
export type Distribution = NamedDistribution | 'integers' | 'values' | Domain;

export const signatureOf = (name: NamedDistribution): Signature => DISTRIBUTIONS[name];

/** Returns the distribution that has a name or a synonym. */
export const distributionNamed = (name: string): NamedDistribution | undefined =>
  (Object.keys(DISTRIBUTIONS) as NamedDistribution[]).find(
    (standard) => standard === name || signatureOf(standard).synonyms?.includes(name),
  );

/** Tests whether a method draws a vector from a distribution that has neither parameters nor a size. */
export const drawsVector = (name: string): boolean => ['normal', 'sphere'].includes(distributionNamed(name) ?? '');
