/**
 * The sampling plan of `ask`: the points and horizons at which worst cases are computed for fitting a formula.
 *
 * A point has the values of the parameters, and a horizon is a number of iterations k. Each worst case takes one
 * performance estimation problem (PEP). A survey is the resulting set of training and held-out values. The corners are
 * the points at which every parameter is near an end of its range (`samplePoints.ts`).
 */

import { append } from '../../common/arrays.ts';
import type { Feature } from './features.ts';
import type { Samples } from './regression/samples.ts';
import type { SampleSpace } from './samplePoints.ts';
import type { Observation, ValueSource } from './values.ts';

/**
 * The two horizons at each training point. The worst case may be the maximum of two formulas, and with one horizon a
 * point at which the second formula applies would look like an error of the first.
 */
const TRAINING_HORIZONS: readonly (readonly number[])[] = [
  [4, 2],
  [2, 3],
  [5, 2],
  [2, 4],
  [1, 5],
  [1, 2],
  [3, 4],
  [2, 5],
  [1, 3],
];
/** The horizon at each held-out point. */
const TEST_HORIZONS = [6, 3, 12];
/** The horizons that are tested at the corners, and the number of such tests above which only half are made. */
const CORNER_HORIZONS = [1, 3];
const MAX_CORNERS = 8;
/** The training horizons if k is the only variable. `TESTS_IN_K` has the held-out ones. */
const TRAINING_IN_K = [[4, 1, 2, 3, 5, 6, 7, 8]];
/** The horizons that replace one whose PEP is too large, or to which the claim does not apply. */
const FALLBACKS = [1, 2, 3];
/**
 * Further replacements of the form 2^j - 1, for a claim that applies only after whole epochs of lengths 1, 2, 4, ...
 */
const EPOCH_FALLBACKS = [7, 15];
const TESTS_IN_K = [9, 12, 20];
/** The smallest usable number of values. */
const MIN_VALUES = 5;
/** Fewer distinct horizons do not determine the dependence on k. */
const MIN_HORIZONS = 3;

/** The training values and the held-out values (`tests`). */
export interface Survey {
  readonly training: Observation[];
  readonly tests: Observation[];
}

/** Solves the PEPs of the sampling plan. Returns undefined if too few can be solved. */
export function* surveyed(values: ValueSource, space: SampleSpace): Generator<Observation, Survey | undefined> {
  const variesOnlyK = space.variables.length === 0;
  const [steps, last] = variesOnlyK ? [TRAINING_IN_K, TESTS_IN_K] : [TRAINING_HORIZONS, TEST_HORIZONS];
  const training: Observation[] = [];
  const tests: Observation[] = [];
  const take = function* (i: number, ks: readonly number[], into: Observation[]): Generator<Observation, void> {
    const point = space.at(i);
    let missing = point ? ks.length : 0;
    for (const k of new Set([...ks, ...FALLBACKS, ...EPOCH_FALLBACKS])) {
      if (missing === 0) return;
      // If only k varies, all points are the same, so a repeated horizon would add nothing.
      if (variesOnlyK && [...training, ...tests].some((observation) => observation.k === k)) continue;
      if (EPOCH_FALLBACKS.includes(k) && !ks.includes(k) && values.failure?.cause !== 'inapplicable') return;
      const found = k > (values.mostSteps ?? k) ? undefined : yield* values.at(point!, k);
      if (found) into.push(found);
      if (found) missing--;
    }
  };
  for (const [i, ks] of steps.entries()) yield* take(i, ks, training);
  // A claim about the first iteration alone gets more points instead of more horizons.
  const isFirstOnly = !variesOnlyK && values.isAboutFirstIteration;
  if (isFirstOnly) for (const i of steps.keys()) yield* take(steps.length + last.length + i, [1], training);
  else if (new Set(training.map(({ k }) => k)).size < MIN_HORIZONS) return undefined;
  if (training.length < MIN_VALUES) return undefined;
  for (const [i, k] of last.entries()) yield* take(steps.length + i, [k], tests);
  const corners = space.corners().flatMap((point) => CORNER_HORIZONS.map((k) => ({ point, k })));
  // If there are too many corners, each gets only one of the horizons.
  const chosen = corners.filter((_, i) => corners.length <= MAX_CORNERS || !hasOddParity(i));
  for (const { point, k } of chosen) {
    const found = yield* values.at(point, k);
    if (found) tests.push(found);
  }
  // There must be held-out values.
  if (tests.length === 0) append(tests, training.splice(training.length > MIN_VALUES ? -2 : -1));
  return { training, tests };
}

/** A fitted formula is tested at each corner for the first of these horizons whose PEP can be solved. */
const LATE_HORIZONS = [10, 6, 4];

/**
 * Returns the values at the corners for a long horizon. A formula for small k may fail there, if a different function
 * is the worst one in long runs.
 */
export function* lateValues(values: ValueSource, space: SampleSpace): Generator<Observation, Observation[]> {
  const all: Observation[] = [];
  const corners = space.corners();
  // If there are too many corners, every second one is used, in a checkerboard pattern.
  for (const point of corners.filter((_, i) => corners.length <= MAX_CORNERS || hasOddParity(i)))
    for (const k of LATE_HORIZONS) {
      const found = yield* values.at(point, k);
      if (found) all.push(found);
      if (found) break;
    }
  return all;
}

/**
 * The number of interior points that `valuesAfter` uses, and the index of the first in the sequence of sample points.
 * Surveys use only earlier points.
 */
const INTERIOR_COUNT = 8;
const FIRST_INTERIOR_INDEX = 30;

/** Returns the values for one horizon at all corners and at new interior points. */
export function* valuesAfter(
  values: ValueSource,
  space: SampleSpace,
  k: number,
): Generator<Observation, Observation[]> {
  const all: Observation[] = [];
  for (const point of [
    ...space.corners(),
    ...Array.from({ length: INTERIOR_COUNT }, (_, i) => space.at(FIRST_INTERIOR_INDEX + i)),
  ]) {
    const found = point && (yield* values.at(point, k));
    if (found) all.push(found);
  }
  return all;
}

/** Tests whether a number has an odd count of binary ones. */
const hasOddParity = (i: number): boolean => i > 0 && hasOddParity(i >> 1) !== (i % 2 === 1);

/** Returns the values for k = 1 to 4 at each training point, which show the dependence on k. */
export function* grid(values: ValueSource, space: SampleSpace): Generator<Observation, Observation[][]> {
  const all: Observation[][] = [];
  for (const i of (space.variables.length === 0 ? TRAINING_IN_K : TRAINING_HORIZONS).keys()) {
    const point = space.at(i);
    const sequence: Observation[] = [];
    for (const k of point ? [1, 2, 3, 4] : []) {
      const found = yield* values.at(point!, k);
      if (found) sequence.push(found);
    }
    if (sequence.length === 4) all.push(sequence);
  }
  return all;
}

/** Converts observations to samples in k, the variables and the features. */
export const samplesOf = (
  variables: readonly string[],
  all: readonly Observation[],
  { accuracy, features = [] }: { readonly accuracy?: number; readonly features?: readonly Feature[] } = {},
): Samples => ({
  variables: ['k', ...variables, ...features.map(({ name }) => name)],
  points: all.map(({ k, at }) => [
    k,
    ...variables.map((name) => at[name]),
    ...features.map((feature) => feature.at(at, k)),
  ]),
  values: all.map(({ value }) => value),
  accuracy,
});
