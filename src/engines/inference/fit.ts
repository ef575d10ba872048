/**
 * Fits a formula to sampled worst cases, and validates it on held-out points.
 *
 * The formula is in k, the sampled variables such as mu, and possibly features. A feature is a derived quantity that
 * serves as one more variable, such as the distance that the method travels on a linear function (`features.ts`). The
 * size of a formula is roughly its number of symbols and numerals.
 */

import { append } from '../../common/arrays.ts';
import { literal } from '../../language/ir/build.ts';
import { withValue } from '../../language/ir/formula.ts';
import { areFinite, type Feature, sumOf } from './features.ts';
import { Branches } from './regression/branches.ts';
import { fitGrowth, fitSum } from './regression/growth.ts';
import type { Candidate } from './regression/quotient.ts';
import { ACCURACY, meets, type Samples } from './regression/samples.ts';
import { FormulaFinder, LONGEST } from './regression/symbolicRegression.ts';
import { asOneRate } from './regression/tidy.ts';
import { valuesAt } from './regression/trees.ts';
import { upperEnvelope } from './regression/upperEnvelope.ts';
import type { SampleSpace } from './samplePoints.ts';
import { grid, type Survey, samplesOf } from './samplingPlan.ts';
import type { Observation, ValueSource } from './values.ts';

/** The number of fits. After a failed validation, the point that failed joins the training data. */
const ROUNDS = 2;

/**
 * Limits on the size of a formula. A search up to `SHORT` is fast with all variables, and up to `MIDDLE` with a few.
 */
export const SHORT = 5;
export const MIDDLE = 8;

/** Values below this are rounding errors. */
const NEGLIGIBLE = 1e-7;

/** A formula that matches all values of a survey, and the number of held-out values among them. */
export interface Fit {
  readonly found: Candidate;
  readonly tests: number;
  /** The features that the formula uses. */
  readonly features: readonly Feature[];
}

/**
 * Fits a formula without given features: by symbolic regression, as a simple rate with decimal coefficients, or from
 * its growth in k.
 *
 * @param sum - A name for a sum over the iterations, if the formula may contain one.
 */
export function* fitValues(
  values: ValueSource,
  space: SampleSpace,
  survey: Survey,
  sum?: string,
): Generator<Observation, Fit | undefined> {
  const { variables } = space;
  const { accuracy = ACCURACY } = values;
  const observations = [...survey.training, ...survey.tests];
  if (observations.every(({ value }) => Math.abs(value) < NEGLIGIBLE))
    return { found: { tree: literal(0), size: 0 }, tests: survey.tests.length, features: [] };
  const found = fitted(variables, survey, { accuracy, features: [] });
  if (found) return found;
  // A step size such as 0.7/L leads to decimal coefficients, which the symbolic search does not have.
  const simple = variables.length === 0 ? upperEnvelope(survey.training.toSorted((a, b) => a.k - b.k)) : undefined;
  const tested = (found: Candidate | undefined, features: readonly Feature[] = []): Fit | undefined =>
    found && firstMismatch(found, samplesOf(variables, observations, { accuracy, features })) < 0
      ? { found, tests: survey.tests.length, features }
      : undefined;
  const decimal = tested(simple && { tree: simple.tree, size: LONGEST });
  if (decimal) return decimal;
  const all = yield* grid(values, space);
  if (all.length < Math.min(6, 2 * variables.length + 1)) return undefined;
  const rising = all.map((sequence) => ({ at: variables.map((name) => sequence[0].at[name]), values: sequence }));
  const grown = tested(fitGrowth(variables, rising));
  if (grown || sum === undefined) return grown;
  const added = fitSum(variables, rising, sum);
  return added && tested(added, [sumOf(sum, added.term, space)]);
}

/**
 * Fits a formula that may use one of several sets of features. All sets are tried with short formulas first.
 *
 * The features often determine the worst case without the method's parameters. So the second pass keeps only the
 * magnitudes, such as a variance, which lets it reach longer formulas in the same time.
 */
export function fitWithFeatures(
  sets: Iterable<readonly Feature[]>,
  { variables, sizes: magnitudes }: SampleSpace,
  survey: Survey,
  { accuracy = ACCURACY, most: longest = LONGEST }: FitOptions = {},
): Fit | undefined {
  const all = [...sets].filter((features) => areFinite(features, [...survey.training, ...survey.tests]));
  const withoutParameters = variables.length > magnitudes.length ? [[magnitudes, MIDDLE] as const] : [];
  for (const [others, most] of [[variables, SHORT] as const, ...withoutParameters, [variables, LONGEST] as const])
    for (const features of most <= longest ? all : []) {
      const found = fitted(others, survey, { accuracy, features, most });
      if (found) return withFeatureFormula(found, variables, survey);
    }
  return undefined;
}

/**
 * If a fit uses a feature whose value comes from a numerical maximization, fits a formula to that feature too, and
 * substitutes it.
 */
function withFeatureFormula(fit: Fit, variables: readonly string[], { training, tests }: Survey): Fit {
  const searched = fit.features.find(({ isSearched }) => isSearched);
  const own = (all: readonly Observation[]): Observation[] =>
    all.map((observation) => ({ ...observation, value: searched!.at(observation.at, observation.k) }));
  const inner = searched && fitted(variables, { training: own(training), tests: own(tests) });
  if (!inner) return fit;
  const tree = withValue(fit.found.tree, searched.name, inner.found.tree);
  return { ...fit, found: { ...fit.found, tree }, features: fit.features.filter((feature) => feature !== searched) };
}

interface FitOptions {
  readonly accuracy?: number;
  /** The largest formula size. Below `LONGEST`, rational factors and maxima of two formulas are not searched. */
  readonly most?: number;
  readonly features?: readonly Feature[];
}

/** Fits a formula to the training values, and returns it if it matches the held-out values too. */
export function fitted(
  variables: readonly string[],
  { training, tests }: Survey,
  options: FitOptions = {},
): Fit | undefined {
  const { most = LONGEST } = options;
  // Many formulas vanish somewhere, so zeros are used only for validation.
  const used = training.filter(({ value }) => value !== 0);
  const heldOut = [...tests, ...training.filter(({ value }) => value === 0)];
  if (used.length === 0) return undefined;
  for (let round = 0; round < ROUNDS && heldOut.length > 0; round++) {
    const finder = new FormulaFinder(samplesOf(variables, used, options), most);
    // If no plain formula matches, try one with a rational factor, and then the maximum of two formulas.
    const found =
      finder.formula() ?? (most < LONGEST ? undefined : (finder.multiple() ?? new Branches(finder).larger()));
    if (!found) return undefined;
    const mismatch = firstMismatch(found, samplesOf(variables, heldOut, options));
    if (mismatch < 0) {
      const rate = { ...found, tree: asOneRate(found.tree) ?? found.tree };
      const isSame = firstMismatch(rate, samplesOf(variables, [...used, ...heldOut], options)) < 0;
      return { found: isSame ? rate : found, tests: heldOut.length, features: options.features ?? [] };
    }
    if (heldOut[mismatch].value === 0) return undefined;
    append(used, heldOut.splice(mismatch, 1));
  }
  return undefined;
}

/** Tests whether a formula misses one of the values. */
export const fails = (
  found: Candidate,
  variables: readonly string[],
  observations: readonly Observation[],
  features: readonly Feature[] = [],
): boolean =>
  !areFinite(features, observations) || firstMismatch(found, samplesOf(variables, observations, { features })) >= 0;

/** Returns the index of the first value that a formula misses, or -1. */
function firstMismatch({ tree }: Candidate, { variables, points, values, accuracy = ACCURACY }: Samples): number {
  return valuesAt(tree, variables, points).findIndex((value, m) => !meets(value, values[m], 2 * accuracy));
}
