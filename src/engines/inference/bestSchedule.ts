/**
 * Optimizes a step-size schedule, or several parameters at once, against the worst case.
 *
 * The unknown values of all iterations form one vector x. The worst case and its gradient in x come from a
 * performance estimation problem (`steps.ts`). The function is nonconvex, so several initial guesses are tried.
 */

import { solve } from '../../model/library/computations/matrices.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import { cached } from './cache.ts';
import { joinedSchedule } from './concatenatedSchedules.ts';
import { descend, type ValueAndGradient } from './descend.ts';
import type { Question } from './query.ts';
import { StepsOfChoice } from './steps.ts';
import type { OpenParameter } from './unknown.ts';

/** The best values of a parameter in each iteration for one horizon, and the resulting worst case. */
export interface BestSchedule {
  readonly steps: readonly number[];
  readonly value: number;
  /**
   * If there are several unknown parameters: the values of each. A constant has one value, and a value without effect
   * is 0.
   */
  readonly symbols?: Readonly<Record<string, readonly number[]>>;
}

/** The values of each unknown parameter, and the resulting worst case. It is infinite if none was found. */
export interface BestChoice {
  readonly values: readonly (readonly number[])[];
  readonly value: number;
}

/** A long step, in units of 1/L. */
const LONG_STEP = 3;
/** An initial value that suits a step size as well as a momentum. */
const INITIAL_VALUE = 0.5;
/**
 * The `STARTS` best initial guesses get a short descent of `SCREENING_EVALUATIONS` evaluations each. The `FINALISTS`
 * best results are then run to convergence.
 */
const STARTS = 5;
const SCREENING_EVALUATIONS = 14;
const FINALISTS = 2;

/** The relative improvement below which the search stops. */
const MIN_IMPROVEMENT = 1e-8;

/** Restarts the descent until it stalls, because old cutting planes may mislead it on a nonconvex function. */
function restartedDescent(
  objective: (x: readonly number[]) => ValueAndGradient,
  start: readonly number[],
): ReturnType<typeof descend> {
  let before = descend(objective, start, { radius: 0.05 });
  for (;;) {
    const next = descend(objective, before.x, { radius: 0.02 });
    if (!(next.value < before.value * (1 - MIN_IMPROVEMENT))) return newtonRefined(objective, before);
    before = next;
  }
}

/** The step of the finite differences for the Hessian, and the relative rounding error of a value. */
const DIFFERENCE_STEP = 1e-3;
const ROUNDING = 1e-9;

/** Tests whether a derivative is within rounding error of 0. */
const isFlat = (derivative: number, value: number): boolean => Math.abs(derivative) < 1e-6 * value;

/** Takes one Newton step. At a smooth minimum the gradient locates the minimizer more accurately than the value. */
function newtonRefined(
  objective: (x: readonly number[]) => ValueAndGradient,
  { x, value, gradient }: ReturnType<typeof descend>,
) {
  const hessian = x
    .map((step, i) =>
      objective(x.with(i, step + DIFFERENCE_STEP)).gradient.map((slope, j) => (slope - gradient[j]) / DIFFERENCE_STEP),
    )
    // A coordinate without effect gets a unit row, so that it stays where it is.
    .map((row, i) =>
      row.every((entry) => isFlat(entry * DIFFERENCE_STEP, value)) ? row.map((_, j) => Number(i === j)) : row,
    );
  const isComplete = hessian.flat().length === x.length ** 2;
  const correction = isComplete ? solve(hessian, gradient) : [];
  const candidate = x.map((step, i) => step - correction[i]);
  const next = candidate.every((step, i) => Math.abs(step - x[i]) < DIFFERENCE_STEP) ? objective(candidate) : undefined;
  return next && next.value <= value * (1 + ROUNDING) ? { x: candidate, ...next } : { x, value, gradient };
}

/**
 * Returns the initial guesses for the next horizon: the previous solution with its last value repeated and, for a
 * single schedule, concatenations of two shorter schedules with a long step between them.
 */
function startsOf(chosen: readonly OpenParameter[], shorter: readonly BestChoice[]): (readonly number[])[] {
  const last = shorter.at(-1)?.values;
  if (!last) return [chosen.map(() => INITIAL_VALUE)];
  const longer = last.flatMap((values, i) => (chosen[i].eachStep ? [...values, values.at(-1)!] : values));
  if (chosen.length > 1) return [longer, longer.map(() => INITIAL_VALUE)];
  const schedules = [[], ...shorter.map(({ values: [steps] }) => steps)];
  const joined = joinedSchedule(schedules.length);
  return [
    longer,
    joined,
    joined.toReversed(),
    ...schedules.map((first, i) => [...first, LONG_STEP, ...schedules.at(-1 - i)!]),
  ];
}

/**
 * Returns the best local minimizer of the worst case that a multi-start search finds.
 *
 * @param shorter - The results for the horizons 1, 2, ... This call solves the next one.
 */
export function bestChoice(
  { underTest, claim }: Question,
  chosen: readonly OpenParameter[],
  point: Symbols,
  shorter: readonly BestChoice[],
): BestChoice {
  const horizon = shorter.length + 1;
  const choice = new StepsOfChoice(underTest, claim, chosen, horizon, point);
  const evaluations = new Map<string, ValueAndGradient>();
  const objective = (x: readonly number[]): ValueAndGradient => cached(evaluations, x, () => choice.at(x));
  const lowest = <T extends { readonly value: number }>(all: readonly T[], count: number): T[] =>
    all.toSorted((a, b) => a.value - b.value).slice(0, count);
  const starts = startsOf(chosen, shorter).map((x) => ({ x, ...objective(x) }));
  const first = lowest(starts, STARTS).map(({ x }) => descend(objective, x, { maxEvaluations: SCREENING_EVALUATIONS }));
  const [{ x, value, gradient }] = lowest(
    lowest(first, FINALISTS).map(({ x }) => restartedDescent(objective, x)),
    1,
  );
  // A value without effect, such as the momentum of the first iteration, is reported as 0.
  const left = x.reduce<number[]>(
    (all, _, i) =>
      isFlat(gradient[i], value) && objective(all.with(i, 0)).value <= value * (1 + ROUNDING) ? all.with(i, 0) : all,
    [...x],
  );
  return { values: chosen.map(({ eachStep }) => left.splice(0, eachStep ? horizon : 1)), value };
}
