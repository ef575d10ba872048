import type { ComputedLetter } from './meanings.js';
import type { Samples } from './regression/samples.js';
import type { AskedPlaces } from './samplePoints.js';
import type { AskedValue, ValueSource } from './values.js';

/** Two different numbers of steps at each place: one alone does not tell a kink from a mistake. */
const STEPS: readonly (readonly number[])[] = [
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
/** Places that only test a formula, each with its number of steps; one is large. */
const TESTS = [6, 3, 12];
/** Steps after which the corners test it, and how many tests they give at most. */
const [AT_CORNERS, MOST_CORNERS] = [[1, 3], 8];
/** Where there is nothing to vary but k. */
const STEPS_ALONE = [[4, 1, 2, 3, 5, 6, 7, 8]];
/** Taken where a worst case is missing, for it is too large or the claim does not speak of it. */
const INSTEAD = [1, 2, 3];
/** And only in the second case: a step may be an epoch, twice as long as the one before. */
const SELDOM = [7, 15];
const TESTS_ALONE = [9, 12, 20];
/** Fewer values than this say nothing. */
const FEWEST = 5;
/** And from fewer numbers of steps nothing follows for others. */
const FEWEST_STEPS = 3;

/** Values by which a formula is found, and others that only test it. */
export interface Survey {
  readonly rows: AskedValue[];
  readonly tests: AskedValue[];
}

/** Asks at few places that say much; nothing where there are too few values. */
export function* surveyed(values: ValueSource, places: AskedPlaces): Generator<AskedValue, Survey | undefined> {
  const isAlone = places.letters.length === 0;
  const [steps, last] = isAlone ? [STEPS_ALONE, TESTS_ALONE] : [STEPS, TESTS];
  const [rows, tests]: AskedValue[][] = [[], []];
  const take = function* (i: number, ks: readonly number[], into: AskedValue[]): Generator<AskedValue, void> {
    const place = places.at(i);
    let missing = place ? ks.length : 0;
    for (const k of new Set([...ks, ...INSTEAD, ...SELDOM])) {
      if (missing === 0) return;
      // Where all places are one, a value that is there already tests nothing.
      if (isAlone && [...rows, ...tests].some((one) => one.k === k)) continue;
      if (SELDOM.includes(k) && !ks.includes(k) && !values.failure?.includes('the claim does not apply')) return;
      const found = k > (values.mostSteps ?? k) ? undefined : yield* values.at(place!, k);
      if (found) into.push(found);
      if (found) missing--;
    }
  };
  for (const [i, ks] of steps.entries()) yield* take(i, ks, rows);
  // Of a claim about the first step only, more places say what more steps would.
  const isFirstOnly = !isAlone && rows.every(({ k }) => k === 1) && values.failure?.includes('"k = 1" is false');
  if (isFirstOnly) for (const i of steps.keys()) yield* take(steps.length + last.length + i, [1], rows);
  else if (new Set(rows.map(({ k }) => k)).size < FEWEST_STEPS) return undefined;
  if (rows.length < FEWEST) return undefined;
  for (const [i, k] of last.entries()) yield* take(steps.length + i, [k], tests);
  const corners = places.corners().flatMap((place) => AT_CORNERS.map((k) => ({ place, k })));
  // Of too many, each corner has one of the numbers of steps.
  const chosen = corners.filter((_, i) => corners.length <= MOST_CORNERS || !isOdd(i));
  for (const { place, k } of chosen) {
    const found = yield* values.at(place, k);
    if (found) tests.push(found);
  }
  // What is found must be tested.
  if (tests.length === 0) tests.push(...rows.splice(rows.length > FEWEST ? -2 : -1));
  return { rows, tests };
}

/** Steps after which the corners are asked once more when there is a formula: the most of these that can be solved. */
const LATE = [10, 6, 4];

/** Values at the corners after many steps, where another function has had the time to overtake. */
export function* lateValues(values: ValueSource, places: AskedPlaces): Generator<AskedValue, AskedValue[]> {
  const all: AskedValue[] = [];
  const corners = places.corners();
  // Of too many, those that an odd number of letters is high at.
  for (const place of corners.filter((_, i) => corners.length <= MOST_CORNERS || isOdd(i)))
    for (const k of LATE) {
      const found = yield* values.at(place, k);
      if (found) all.push(found);
      if (found) break;
    }
  return all;
}

/** Places between the corners at which the last step of a formula is tested, and the first of them: no survey gets so far. */
const [BETWEEN, FIRST_BETWEEN] = [8, 30];

/** Values after some steps at all corners, and at places that were not asked before. */
export function* valuesAfter(values: ValueSource, places: AskedPlaces, k: number): Generator<AskedValue, AskedValue[]> {
  const all: AskedValue[] = [];
  for (const place of [
    ...places.corners(),
    ...Array.from({ length: BETWEEN }, (_, i) => places.at(FIRST_BETWEEN + i)),
  ]) {
    const found = place && (yield* values.at(place, k));
    if (found) all.push(found);
  }
  return all;
}

/** Whether a number has an odd count of ones as its binary digits. */
const isOdd = (i: number): boolean => i > 0 && isOdd(i >> 1) !== (i % 2 === 1);

/** The same places after 1 to 4 steps, which show how the value depends on k. */
export function* grid(values: ValueSource, places: AskedPlaces): Generator<AskedValue, AskedValue[][]> {
  const all: AskedValue[][] = [];
  for (const i of (places.letters.length === 0 ? STEPS_ALONE : STEPS).keys()) {
    const place = places.at(i);
    const row: AskedValue[] = [];
    for (const k of place ? [1, 2, 3, 4] : []) {
      const found = yield* values.at(place!, k);
      if (found) row.push(found);
    }
    if (row.length === 4) all.push(row);
  }
  return all;
}

/** Values as samples of formulas in k, the letters, and some that are computed from them. */
export const samplesOf = (
  letters: readonly string[],
  all: readonly AskedValue[],
  { accuracy, meanings = [] }: { readonly accuracy?: number; readonly meanings?: readonly ComputedLetter[] } = {},
): Samples => ({
  letters: ['k', ...letters, ...meanings.map(({ name }) => name)],
  points: all.map(({ k, at }) => [k, ...letters.map((name) => at[name]), ...meanings.map((one) => one.at(at, k))]),
  values: all.map(({ value }) => value),
  accuracy,
});
