/**
 * Answers a question about a step-size schedule (`eta = ?_k`), or about several constant parameters at once.
 *
 * The unknown values are optimized against the worst case for each horizon T (`bestSchedule.ts`), and a formula in k
 * and T is fitted to them. A point has the values of the other symbols, such as mu.
 */

import { minOf } from '../../common/arrays.ts';
import { freeSymbols, symbolic } from '../../language/ir/formula.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import { type Answer, commonFields, defaultPoint, printed, upperBoundOf, withHorizon, withUnits } from './answer.ts';
import { type BestChoice, type BestSchedule, bestChoice } from './bestSchedule.ts';
import { cached, type ResultCache } from './cache.ts';
import { type Fit, fitted } from './fit.ts';
import type { Question } from './query.ts';
import { agree } from './regression/samples.ts';
import type { SampleSpace } from './samplePoints.ts';
import type { OpenParameter } from './unknown.ts';
import { validWhere } from './validity.ts';
import type { Observation } from './values.ts';

/**
 * The default largest horizon for schedules and for constants. A constant gives only one value for each horizon, so it
 * needs more horizons.
 */
const SCHEDULE_STEPS = 5;
const CONSTANT_STEPS = 8;
/** The smallest and largest number of training values, and the number of held-out values for a constant. */
const MIN_TRAINING = 5;
const MAX_TRAINING = 21;
const HELD_OUT = 2;
/**
 * If the best constants do not depend on the horizon, they are also computed at further points, with these horizons.
 */
const POINT_HORIZONS = [2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 3, 4];

/** The best choice for one horizon at one point. */
interface ChoiceAtPoint extends BestChoice {
  readonly T: number;
  readonly at: Symbols;
}

/** Optimizes the unknown parameters for the horizons 1, 2, ..., and fits a formula to each. */
export function* answerSchedule(
  question: Question,
  chosen: readonly OpenParameter[],
  space: SampleSpace,
  cache: ResultCache,
  steps = chosen.some(({ eachStep }) => eachStep) ? SCHEDULE_STEPS : CONSTANT_STEPS,
): Generator<Observation, Answer> {
  const { is } = question.underTest.theorem.claims[question.claim];
  if (is === '>=')
    return {
      ...commonFields(question, space, []),
      status: 'none',
      why: 'step sizes can be optimized only for an upper bound',
    };
  const all: ChoiceAtPoint[] = [];
  const usual: ChoiceAtPoint[] = [];
  const ask = function* (at: Symbols, T: number): Generator<Observation, ChoiceAtPoint | undefined> {
    const best = cached(cache, ['choice', question.claim, T, at], () =>
      bestChoice(question, chosen, at, usual.slice(0, T - 1)),
    );
    if (!Number.isFinite(best.value)) return undefined;
    all.push({ ...best, T, at });
    yield worstOf(all.at(-1)!);
    return all.at(-1);
  };
  for (let T = 1; T <= steps && usual.length === T - 1; T++) {
    const best = yield* ask(defaultPoint(space), T);
    if (best) usual.push(best);
  }
  const hasNoVariables = space.variables.length === 0;
  // A formula in the other variables needs further points, since the default point does not show that dependence.
  const samplesOtherPoints =
    !hasNoVariables && chosen.every(({ eachStep }) => !eachStep) && isIndependentOfHorizon(usual);
  for (const [i, T] of samplesOtherPoints ? POINT_HORIZONS.entries() : []) {
    const at = space.at(i);
    if (at) yield* ask(at, T);
  }
  const answer = {
    ...commonFields(question, space, all.map(worstOf)),
    schedules: usual.map((observation) => scheduleOf(chosen, observation)),
  };
  const found = chosen.map((parameter, i) =>
    hasNoVariables || samplesOtherPoints ? formulaOf(parameter, i, all, space) : undefined,
  );
  if (!found.every((fit) => fit !== undefined)) {
    const numbers = usual.map(worstOf);
    const why = `no simple formula for ${chosen.map(({ name }) => name).join(' and ')}`;
    return {
      ...answer,
      status: 'none',
      why,
      numbers,
      above: upperBoundOf(numbers, { ...question, parameter: undefined }, space),
    };
  }
  const formulas = chosen.map(({ name }, i) => [
    name,
    printed(withUnits(found[i].found.tree, { ...question, parameter: name }, space, []), question),
  ]);
  const hasLength = found.some((fit) => freeSymbols(fit.found.tree).includes('T'));
  return {
    ...answer,
    status: 'fits',
    result: formulas.map((sides) => sides.join(' = ')).join(', '),
    formula: formulas[0][1],
    formulas: Object.fromEntries(formulas),
    where: validWhere({ found: found[0].found, features: [] }, [], space),
    symbols: hasLength ? { [printed(symbolic('T'), question)]: 'the number of steps' } : {},
    points: all.reduce((count, { values }) => count + values[0].length, 0),
    tests: minOf(found.map(({ tests }) => tests)),
  };
}

const worstOf = ({ T, at, value }: ChoiceAtPoint): Observation => ({ k: T, at, value });

const scheduleOf = (chosen: readonly OpenParameter[], { T, values, value }: ChoiceAtPoint): BestSchedule => ({
  steps: Array.from({ length: T }, (_, k) => values[0][k] ?? values[0][0]),
  value,
  ...(chosen.length > 1 && { symbols: Object.fromEntries(chosen.map(({ name }, i) => [name, values[i]])) }),
});

/** Tests whether the constants are the same for all horizons from 2 on. */
const isIndependentOfHorizon = ([, first, ...others]: readonly ChoiceAtPoint[]): boolean =>
  others.length > 0 &&
  others.every(({ values }) => values.every(([value], i) => agree(value, first.values[i][0], 1e-4)));

/** Fits parameter number i as a formula of the horizon T and, for a schedule, of k. */
function formulaOf(
  { eachStep }: OpenParameter,
  i: number,
  all: readonly ChoiceAtPoint[],
  { variables }: SampleSpace,
): Fit | undefined {
  const training = all
    .flatMap(({ T, at, values }) => values[i].map((value, k) => ({ k: eachStep ? k : T, at: { ...at, T }, value })))
    // A value without effect is reported as 0, and could be anything.
    .filter(({ value }) => value !== 0);
  const last = eachStep ? training.filter(({ at }) => at.T === all.length).length : HELD_OUT;
  if (last === 0 || training.length - last < MIN_TRAINING) return undefined;
  const used = Math.min(MAX_TRAINING, training.length - last);
  const found = fitted(eachStep ? ['T'] : variables, {
    training: training.slice(0, used),
    tests: training.slice(used),
  });
  return found && !eachStep ? { ...found, found: { ...found.found, tree: withHorizon(found.found.tree) } } : found;
}
