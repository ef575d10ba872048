/**
 * The strategy by which `ask` searches for a formula for the worst case: what is tried, and in which order.
 *
 * A sample space has the ranges of the parameters, and its corners are the points at which all are extreme
 * (`samplePoints.ts`). A survey is a set of training and held-out worst cases in such a space (`survey.ts`). A feature
 * is a derived quantity that a formula may use as one more variable (`features.ts`). A branch is one of two formulas
 * whose maximum is the worst case. Each worst case takes one performance estimation problem (PEP).
 */

import { freeSymbols, operation, symbolic, withValue } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { isApply } from '../../language/ir/traverse.ts';
import { pow } from '../../numerics/pow.ts';
import { affineVariable, PartValues } from './affineSplit.ts';
import { isConstant } from './constant.ts';
import { type Feature, featureSets, freeName, parameterFeature, theoremFeatures } from './features.ts';
import { type Fit, fails, fitted, fitValues, fitWithFeatures, MIDDLE, SHORT } from './fit.ts';
import type { Question } from './query.ts';
import type { Candidate } from './regression/quotient.ts';
import type { SampleSpace } from './samplePoints.ts';
import { lateValues, type Survey, surveyed, valuesAfter } from './samplingPlan.ts';
import { fitBranches, type RegionalFit, withSecondBranch } from './twoBranches.ts';
import type { Observation, ValueSource } from './values.ts';

/** A computation that yields each worst case when it is solved, and may return a result. */
type SearchStep<T> = Generator<Observation, T | undefined>;

/** With fewer values, a formula that starts at k = 2 could match by coincidence. */
const MIN_LATER_VALUES = 4;
/** The largest horizon among the training values. */
const EARLY_HORIZON = 5;
/** The names to choose from for a sum over iterations, in the intercept (`rest`) and in the slope of a worst case. */
const SUMS = { rest: ['B', 'Z'], slope: ['S', 'W'] } as const;

/** Searches for the most general formula: on the entire region first, and then on smaller and smaller parts of it. */
export class FormulaSearch {
  private readonly question: Question;
  private readonly values: ValueSource;

  constructor(question: Question, values: ValueSource) {
    this.question = question;
    this.values = values;
  }

  *within(fullSpace: SampleSpace, survey: Survey): SearchStep<RegionalFit> {
    const found =
      (yield* this.at(fullSpace, survey)) ??
      this.afterFirstStep(fullSpace, survey) ??
      (yield* this.inSubregion(fullSpace, survey)) ??
      (yield* this.inFirstSteps(fullSpace, survey));
    return found && ((yield* this.widened(found)) ?? found);
  }

  /**
   * Searches for a formula on all of a sample space.
   *
   * @param most - The largest size of a formula with features.
   */
  private *at(space: SampleSpace, survey: Survey, most?: number): SearchStep<RegionalFit> {
    const { question } = this;
    // Most features need a run of the method, which is impossible if the question is about its step size.
    const isBound = question.parameter === undefined;
    const plain = yield* this.fitOrSplit(space, survey, isBound ? theoremFeatures(question, space) : [], most);
    const tested = plain && (yield* this.tested({ ...plain, space, survey }));
    if (tested || !isBound) return tested;
    const withFeatures = fitWithFeatures(featureSets(question, space), space, survey, { most });
    // A maximum of two formulas may need no features if each branch is fitted where it is the larger one.
    const sided =
      withFeatures && isApply(withFeatures.found.tree, 'max')
        ? yield* fitBranches(this.values, space, survey)
        : undefined;
    const own = sided?.space === space ? yield* this.tested(sided) : undefined;
    return own ?? (withFeatures && (yield* this.tested({ ...withFeatures, space, survey })));
  }

  /** Returns a fit if it matches its survey, and also the worst cases at the corners for a long horizon. */
  private *tested(regional: RegionalFit): SearchStep<RegionalFit> {
    const { found, features, space, survey } = regional;
    const misses = (observations: readonly Observation[]): boolean =>
      found.size > 0 && fails(found, space.variables, observations, features);
    if (misses([...survey.training, ...survey.tests])) return undefined;
    // The best value of a parameter takes fifty PEPs, which is too slow for long horizons.
    const late = this.question.parameter === undefined ? yield* lateValues(this.values, space) : [];
    if (misses(late)) return undefined;
    return {
      ...regional,
      tests: regional.tests + late.length,
      survey: { ...survey, tests: [...survey.tests, ...late] },
    };
  }

  /**
   * Fits a formula directly. If the worst case is affine in a variable, fits its intercept and its slope separately.
   *
   * @param named - The features that the theorem defines, which are used if there is no formula without them.
   */
  private *fitOrSplit(space: SampleSpace, survey: Survey, named: readonly Feature[], most?: number): SearchStep<Fit> {
    const { question, values } = this;
    // A step size that is tuned to the noise stays fixed while the noise varies.
    const tuned = space.sizes.flatMap((size) => space.tunedTo(size));
    const frozen = tuned.length > 0 ? space.with({ frozen: tuned }) : space;
    const affine = yield* affineVariable(values, frozen);
    const byName = (at: SampleSpace, own: Survey, accuracy?: number): Fit | undefined =>
      fitWithFeatures(named.length > 0 && !at.options.frozen ? [named] : [], at, own, { accuracy, most });
    if (affine === undefined) return (yield* fitValues(values, space, survey)) ?? byName(space, survey);
    const others = frozen.with({ given: { ...space.fixed, [affine]: 1 } });
    const both: Fit[] = [];
    for (const part of ['rest', 'slope'] as const) {
      const source = new PartValues(values, affine, part);
      const own = yield* surveyed(source, others);
      const sum = freeName(question, SUMS[part]);
      const found = own && ((yield* fitValues(source, others, own, sum)) ?? byName(others, own, source.accuracy));
      if (!found) return undefined;
      both.push(found);
    }
    const [rest, slope] = both;
    const tree = operation('add', rest.found.tree, operation('multiply', symbolic(affine), slope.found.tree));
    return {
      found: { tree, size: rest.found.size + slope.found.size + 1 },
      tests: Math.min(rest.tests, slope.tests),
      features: [
        ...new Set([...tuned.map((name) => parameterFeature(name, space)), ...rest.features, ...slope.features]),
      ],
    };
  }

  /** If only k varies, fits a formula for k >= 2, because the first iteration is often an exception. */
  private afterFirstStep(space: SampleSpace, fullSurvey: Survey): RegionalFit | undefined {
    const training = fullSurvey.training.filter(({ k }) => k > 1);
    const tests = fullSurvey.tests.filter(({ k }) => k > 1);
    if (space.variables.length > 0 || isConstant(this.question)) return undefined;
    if (training.length < MIN_LATER_VALUES || training.length === fullSurvey.training.length) return undefined;
    const found = fitted([], { training, tests });
    return found && { ...found, space, survey: { training, tests }, isSomeSteps: true };
  }

  /** Fits a formula on a part of the region, and tries to complete it with a second formula for the rest. */
  private *inSubregion(fullSpace: SampleSpace, survey: Survey): SearchStep<RegionalFit> {
    const sided = yield* fitBranches(this.values, fullSpace, survey);
    const tested = sided && !this.missesDecay(sided) && (yield* this.tested(sided));
    if (tested) return tested;
    for (const space of [...halves(fullSpace), ...narrowed(fullSpace)]) {
      const own = yield* surveyed(this.values, space);
      const found = own && (yield* this.at(space, own, MIDDLE));
      if (!found || this.missesDecay(found)) continue;
      if (found.features.length > 0 || space.variables.length < fullSpace.variables.length) return found;
      const both = yield* withSecondBranch(found.found, this.values, fullSpace, [...survey.training, ...survey.tests]);
      return (both && (yield* this.tested(both))) ?? found;
    }
    return undefined;
  }

  /**
   * Fits a short formula for small k only. For larger k another function may be worse, such as one on which a momentum
   * method cycles.
   */
  private *inFirstSteps(space: SampleSpace, fullSurvey: Survey): SearchStep<RegionalFit> {
    const { question, values } = this;
    if (space.variables.length === 0 || question.parameter !== undefined || isConstant(question)) return undefined;
    const training = fullSurvey.training.filter(({ k }) => k <= EARLY_HORIZON);
    const early = fullSurvey.tests.filter(({ k }) => k <= EARLY_HORIZON);
    const earlyFit = fitWithFeatures(featureSets(question, space), space, { training, tests: early }, { most: SHORT });
    if (!earlyFit) return undefined;
    const last = yield* valuesAfter(values, space, EARLY_HORIZON);
    if (last.length === 0 || fails(earlyFit.found, space.variables, last, earlyFit.features)) return undefined;
    const tests = [...early, ...last];
    return { ...earlyFit, tests: earlyFit.tests + last.length, space, survey: { training, tests }, isSomeSteps: true };
  }

  /**
   * Tests whether a formula is constant in k although the theorem's bound is not. It then describes only the first
   * iterations.
   */
  private missesDecay({ found, features }: Fit): boolean {
    const { published, right } = this.question;
    const ofSteps = [
      'k',
      'T',
      ...features.flatMap(({ name, description, term }) => (description || term ? [name] : [])),
    ];
    const hasSteps = (formula: Expr): boolean => freeSymbols(formula).some((name) => ofSteps.includes(name));
    return published !== undefined && right.op === 'placeholder' && hasSteps(published) && !hasSteps(found.tree);
  }

  /**
   * Extends a fit to the symbols that were fixed so far, such as a batch size. Three forms are tried: the same formula,
   * the formula with a magnitude divided by such counts (as a batch divides the variance), and a short new formula in
   * the features that the theorem defines.
   */
  private *widened(regional: RegionalFit): SearchStep<RegionalFit> {
    const { question, values } = this;
    const space = regional.space.with({ isWide: true });
    const more = space.variables.filter((name) => !regional.space.variables.includes(name));
    if (more.length === 0 || regional.isSomeSteps || question.parameter !== undefined) return undefined;
    const { unbounded } = values;
    const survey = yield* surveyed(values, space);
    const observations = survey ? [...survey.training, ...survey.tests] : [];
    // Each new variable must have at least two values among the solved points.
    const isVaried = (name: string): boolean => new Set(observations.map(({ at }) => at[name])).size > 1;
    if (!survey || !more.every(isVaried)) return undefined;
    const same = variantsOf(regional.found, regional.space.sizes, more).find(
      (found) => !fails(found, space.variables, observations, regional.features),
    );
    const found = same
      ? { ...regional, found: same, tests: regional.tests + observations.length }
      : fitWithFeatures([theoremFeatures(question, space)], space, survey, { most: MIDDLE });
    const both = {
      training: [...regional.survey.training, ...survey.training],
      tests: [...regional.survey.tests, ...survey.tests],
    };
    const tested = found && (yield* this.tested({ ...found, space, survey: both }));
    return values.unbounded === unbounded ? tested : undefined;
  }
}

/** Returns a formula, and its variants in which one magnitude is divided by a product of counts. */
function variantsOf(found: Candidate, sizes: readonly string[], counts: readonly string[]): Candidate[] {
  const products = Array.from({ length: pow(2, counts.length) - 1 }, (_, i) =>
    counts.filter((_, j) => (i + 1) & (1 << j)),
  );
  const over = (size: string, some: readonly string[]): Candidate => ({
    tree: withValue(
      found.tree,
      size,
      some.reduce<Expr>((tree, name) => operation('divide', tree, symbolic(name)), symbolic(size)),
    ),
    size: found.size + some.length,
  });
  return [found, ...sizes.flatMap((size) => products.map((some) => over(size, some)))];
}

/** Splits the range of each parameter at 1. At L = 1, that is where a step starts to overshoot. */
function halves(fullSpace: SampleSpace): SampleSpace[] {
  return fullSpace.parameters.toReversed().flatMap((name) => {
    const [low, high] = fullSpace.ranges[name];
    if (!(low < 1 && high > 1)) return [];
    return [[low, 1] as const, [1, high] as const].map((range) => fullSpace.with({ narrow: { [name]: range } }));
  });
}

/**
 * Returns the spaces in which one parameter, or all of them, have the default value. The constants of the problem keep
 * their ranges, because the user cannot choose them. Defaults at which a part of the method vanishes are skipped.
 */
function narrowed(fullSpace: SampleSpace): SampleSpace[] {
  const { parameters, usual, vanishing } = fullSpace;
  const groups = [...parameters.map((name) => [name]).reverse(), ...(parameters.length > 1 ? [parameters] : [])];
  return groups
    .map((names) => fullSpace.with({ given: Object.fromEntries(names.map((name) => [name, usual[name]])) }))
    .filter((part) => part.vanishing.length === vanishing.length);
}
