/**
 * Fits a worst case that is the maximum of two formulas, which are called its branches.
 *
 * The sample space has the ranges of the parameters (`samplePoints.ts`), and a survey is a set of training and held-out
 * worst cases in it (`survey.ts`).
 */

import { operation } from '../../language/ir/formula.ts';
import { type Fit, fails, fitted } from './fit.ts';
import { Branches } from './regression/branches.ts';
import type { Candidate } from './regression/quotient.ts';
import { FormulaFinder } from './regression/symbolicRegression.ts';
import { asOneRate } from './regression/tidy.ts';
import type { SampleSpace } from './samplePoints.ts';
import { type Survey, samplesOf, surveyed } from './samplingPlan.ts';
import type { Observation, ValueSource } from './values.ts';

/** A fit, with the sample space and the survey on which it was validated. */
export interface RegionalFit extends Fit {
  readonly space: SampleSpace;
  readonly survey: Survey;
  /** Whether it applies only to the sampled horizons. */
  readonly isSomeSteps?: true;
}

/** The numbers of training and held-out values for the second branch. */
const MIN_TRAINING = 14;
const HELD_OUT = 4;

/**
 * Finds one branch, and fits the second to the values that the first misses. If that fails, but the first branch
 * matches on one side of a threshold of some variable, it is returned for that smaller range.
 */
export function* fitBranches(
  values: ValueSource,
  space: SampleSpace,
  survey: Survey,
): Generator<Observation, RegionalFit | undefined> {
  const { variables, ranges } = space;
  const observations = [...survey.training, ...survey.tests];
  const branches = new Branches(new FormulaFinder(samplesOf(variables, observations)));
  const widestBranch = branches.widest();
  const both = widestBranch && (yield* withSecondBranch(widestBranch, values, space, observations));
  if (both) return both;
  const side = branches.oneSided();
  if (!side) return undefined;
  const [low, high] = ranges[side.variable];
  const own = space.with({ narrow: { [side.variable]: side.side === '<=' ? [low, side.end] : [side.end, high] } });
  const sideSurvey = yield* surveyed(values, own);
  if (!sideSurvey || fails(side, variables, [...sideSurvey.training, ...sideSurvey.tests])) return undefined;
  return {
    found: side,
    tests: sideSurvey.training.length + sideSurvey.tests.length,
    features: [],
    space: own,
    survey: sideSurvey,
  };
}

/** Returns the maximum of a formula and a second one that matches the values that the first misses. */
export function* withSecondBranch(
  candidate: Candidate,
  values: ValueSource,
  space: SampleSpace,
  observations: readonly Observation[],
): Generator<Observation, RegionalFit | undefined> {
  const { variables } = space;
  const missed = (all: readonly Observation[]): Observation[] =>
    all.filter((value) => fails(candidate, variables, [value]));
  const first = missed(observations);
  const all = [...observations];
  let left = first;
  // More training values are needed. A point between two that the first formula misses is usually missed too.
  for (let i = 0; i < 2 * MIN_TRAINING && first.length > 1 && left.length < MIN_TRAINING + HELD_OUT; i++) {
    const a = first[i % first.length];
    const b = first[(i * 3 + 1) % first.length];
    const fraction = 0.15 + 0.7 * ((i * 0.618) % 1);
    const point = Object.fromEntries(
      Object.entries(a.at).map(([name, x]) => [name, Number((x + fraction * (b.at[name] - x)).toPrecision(3))]),
    );
    const found = yield* values.at(point, 1 + (i % 5));
    if (!found) continue;
    all.push(found);
    left = missed(all);
  }
  if (left.length < MIN_TRAINING) return undefined;
  const other = fitted(variables, { training: left.slice(0, -HELD_OUT), tests: left.slice(-HELD_OUT) });
  if (!other) return undefined;
  const larger = operation('max', candidate.tree, other.found.tree);
  const found = [asOneRate(larger) ?? larger, larger]
    .map((tree) => ({ tree, size: candidate.size + other.found.size }))
    .find((formula) => !fails(formula, variables, all));
  if (!found) return undefined;
  return { ...other, found, space, survey: { training: all.slice(0, -HELD_OUT), tests: all.slice(-HELD_OUT) } };
}
