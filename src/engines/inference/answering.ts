/**
 * Answers one question of `ask`, such as `f(x_k) - f* <= ?`: samples worst cases, and fits a formula to them.
 *
 * The sample space has the ranges of the parameters (`samplePoints.ts`). A survey is a set of training and held-out
 * worst cases in it (`survey.ts`). Features are derived quantities that the formula may use (`features.ts`). The
 * functions are generators that yield each computed worst case, so that the caller can show progress.
 */

import { NOW } from '../../language/ir/build.ts';
import { freeSymbols, symbolic, withValue } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { plus } from '../../language/ir/traverse.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import {
  type Answer,
  commonFields,
  defaultPoint,
  formulaFields,
  overUnits,
  printed,
  upperBoundOf,
  withUnits,
} from './answer.ts';
import { bestValues } from './bestValues.ts';
import type { ResultCache } from './cache.ts';
import { isConstant, leastConstant } from './constant.ts';
import type { Feature } from './features.ts';
import type { Question } from './query.ts';
import { tidied } from './regression/tidy.ts';
import { SampleSpace, withOptionalDefinitions } from './samplePoints.ts';
import { surveyed } from './samplingPlan.ts';
import { answerSchedule } from './scheduled.ts';
import { FormulaSearch } from './search.ts';
import type { RegionalFit } from './twoBranches.ts';
import { isExceededLater, unscalableUnits, validWhere } from './validity.ts';
import { CachedValues, type Observation, type ValueSource, worstValue } from './values.ts';

/** The options of {@link answering}. */
export interface AnsweringOptions {
  /** The symbols whose values are fixed. */
  readonly symbols?: Symbols;
  /** The largest horizon for which a schedule or several parameters are optimized. */
  readonly steps?: number;
  /** Earlier results for this theorem. New results are added. */
  readonly cache?: ResultCache;
}

/** Answers a question, and yields each worst case when it is solved. */
export function* answering(
  original: Question,
  { symbols, steps, cache = new Map() }: AnsweringOptions = {},
): Generator<Observation, Answer> {
  const question = { ...original, underTest: withOptionalDefinitions(original.underTest) };
  const { underTest, claim, parameter, chosen } = question;
  const unknowns = chosen?.map(({ name }) => name) ?? (parameter === undefined ? [] : [parameter]);
  const fullSpace = new SampleSpace(underTest, underTest.theorem.claims[claim], { given: symbols, unknowns });
  if (chosen) return yield* answerSchedule(question, chosen, fullSpace, cache, steps);
  const values = parameter === undefined ? new CachedValues(question, cache, worstValue) : bestValues(question, cache);
  const survey = yield* surveyed(values, fullSpace);
  if (!survey)
    return {
      ...commonFields(question, fullSpace, []),
      status: 'none',
      why: values.failure?.reason ?? 'too few PEPs could be solved',
    };
  const found = yield* new FormulaSearch(question, values).within(fullSpace, survey);
  if (found) return yield* answerFrom(question, values, found);
  return {
    ...commonFields(question, fullSpace, [...survey.training, ...survey.tests]),
    status: 'none',
    why: 'no simple formula matches the computed values',
    ...(yield* fallbackValues(question, fullSpace, values)),
  };
}

/** Returns the values at the default parameters and a simple upper bound on them, for an answer without a formula. */
function* fallbackValues(
  question: Question,
  space: SampleSpace,
  values: ValueSource,
): Generator<Observation, Pick<Answer, 'numbers' | 'above'>> {
  const point = defaultPoint(space);
  const numbers: Observation[] = [];
  for (const k of FALLBACK_HORIZONS) {
    const found = k > (values.mostSteps ?? k) ? undefined : yield* values.at(point, k);
    if (found) numbers.push(found);
  }
  return { numbers, above: upperBoundOf(numbers, question, space) };
}

/** The horizons that are reported if there is no formula. */
const FALLBACK_HORIZONS = [1, 2, 3, 4, 5, 6];

/** Turns a fitted formula into an answer: restores its units, and determines the ranges in which it is valid. */
function* answerFrom(
  question: Question,
  values: ValueSource,
  { found, tests: heldOut, features, space, survey: { training, tests }, isSomeSteps }: RegionalFit,
): Generator<Observation, Answer> {
  const common = commonFields(question, space, [...training, ...tests]);
  const { tree, why } = isConstant(question)
    ? constantOf(found.tree, space, features)
    : { tree: found.tree, why: undefined };
  if (!tree)
    return {
      ...common,
      status: 'none',
      why: `${why}: it would be ${printed(withUnits(found.tree, question, space, features), question)}`,
    };
  const fixedUnits = yield* unscalableUnits(question, values, space, training);
  const where = validWhere({ found, features }, [...training, ...tests], space, fixedUnits);
  return {
    ...common,
    status: 'fits',
    ...formulaFields(withUnits(tree, question, space, features), question),
    ...featureFields(features, found.tree, space, question),
    ...(isConstant(question) && { eachStep: printed(withUnits(found.tree, question, space, features), question) }),
    points: training.length + tests.length,
    tests: heldOut,
    where:
      isSomeSteps || isExceededLater(question, { found, features }, tests, space)
        ? { ...where, k: common.sampledRanges.k }
        : where,
    ...(space.single.length > 0 && { simpler: space.single }),
  };
}

/** Returns the smallest constant that is at least a formula for every k, or the reason why there is none. */
function constantOf(tree: Expr, space: SampleSpace, features: readonly Feature[]): ReturnType<typeof leastConstant> {
  return features.length > 0 ? { why: 'it depends on the iterates of the method' } : leastConstant(tree, space);
}

/** Describes the features that a formula uses. */
function featureFields(
  features: readonly Feature[],
  tree: Expr,
  space: SampleSpace,
  question: Question,
): Pick<Answer, 'symbols' | 'sums'> {
  const used = features.filter(({ name }) => freeSymbols(tree).includes(name));
  const inJ = (term: Expr): Expr => withValue(term, 'k', symbolic('j'));
  const sums = used.flatMap(({ name, term }) =>
    term ? [[name, printed(inJ(tidied(overUnits(term, space, features))), question)] as const] : [],
  );
  const descriptions = Object.fromEntries([
    ...used.flatMap(({ name, description }) => (description === undefined ? [] : [[name, description] as const])),
    ...sums.map(
      ([name, term]) => [name, `the sum of ${term} over j from 0 to ${printed(plus(NOW, -1), question)}`] as const,
    ),
  ]);
  return { symbols: descriptions, ...(sums.length > 0 && { sums: Object.fromEntries(sums) }) };
}
