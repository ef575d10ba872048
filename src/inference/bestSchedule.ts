import { solve } from '../library/experiments/matrices.js';
import type { Symbols } from '../pep/query/symbols.js';
import { keptOr } from './cache.js';
import { joinedSchedule } from './concatenatedSchedules.js';
import { descend, type SlopedValue } from './descend.js';
import type { Question } from './query.js';
import { StepsOfChoice } from './steps.js';
import type { OpenParameter } from './unknown.js';

/** What a letter should be in each step if there are this many, and the worst case then. */
export interface BestSchedule {
  readonly steps: readonly number[];
  readonly value: number;
  /** Where several are asked for: all of them, a constant as one value. What has no effect is 0. */
  readonly symbols?: Readonly<Record<string, readonly number[]>>;
}

/** The values of each letter that is chosen, and the worst case then; infinite where none was found. */
export interface BestChoice {
  readonly values: readonly (readonly number[])[];
  readonly value: number;
}

/** A long step, in units in which the usual ones are about 1. */
const LONG = 3;
/** What suits a step and a momentum alike, to begin with. */
const FIRST = 0.5;
/** How many starts are looked around, by how many worst cases each, and how many of them are followed to the end. */
const [STARTS, LOOKS, FOLLOWED] = [5, 14, 2];

/** Gain, relative to the value, below which it stays where it is. */
const SETTLED = 1e-8;

/** Begins again with new tangents until that changes nothing: old ones may have been misleading. */
function settled(of: (x: readonly number[]) => SlopedValue, start: readonly number[]): ReturnType<typeof descend> {
  let before = descend(of, start, { reach: 0.05 });
  for (;;) {
    const next = descend(of, before.x, { reach: 0.02 });
    if (!(next.value < before.value * (1 - SETTLED))) return sharpened(of, before);
    before = next;
  }
}

/** Change of a step from which curvature is read, and by how much a value may grow by rounding. */
const [APART, ROUNDING] = [1e-3, 1e-9];

/** Whether a slope is rounding. */
const isFlat = (slope: number, value: number): boolean => Math.abs(slope) < 1e-6 * value;

/** Where a value is smooth it says little of where it is least; that its slope is 0 there says more. */
function sharpened(of: (x: readonly number[]) => SlopedValue, { x, value, slope }: ReturnType<typeof descend>) {
  const rows = x
    .map((step, i) => of(x.with(i, step + APART)).slope.map((one, j) => (one - slope[j]) / APART))
    // What has no effect stays.
    .map((row, i) => (row.every((one) => isFlat(one * APART, value)) ? row.map((_, j) => Number(i === j)) : row));
  const isWhole = rows.flat().length === x.length ** 2;
  const by = isWhole ? solve(rows, slope) : [];
  const there = x.map((step, i) => step - by[i]);
  const next = there.every((step, i) => Math.abs(step - x[i]) < APART) ? of(there) : undefined;
  return next && next.value <= value * (1 + ROUNDING) ? { x: there, ...next } : { x, value, slope };
}

/**
 * Where a choice for one step more is looked for: the last one with a step repeated, and for a schedule alone two shorter ones with a
 * long step between them, as the best known ones are made, and these themselves.
 */
function startsOf(chosen: readonly OpenParameter[], shorter: readonly BestChoice[]): (readonly number[])[] {
  const last = shorter.at(-1)?.values;
  if (!last) return [chosen.map(() => FIRST)];
  const longer = last.flatMap((values, i) => (chosen[i].eachStep ? [...values, values.at(-1)!] : values));
  if (chosen.length > 1) return [longer, longer.map(() => FIRST)];
  const known = [[], ...shorter.map(({ values: [steps] }) => steps)];
  const joined = joinedSchedule(known.length);
  return [longer, joined, joined.toReversed(), ...known.map((first, i) => [...first, LONG, ...known.at(-1 - i)!])];
}

/**
 * Values of some letters that no small change makes better, the best that were found: there are many.
 *
 * @param shorter  the same for 1, 2, ... steps; this is for one more
 */
export function bestChoice(
  { about, claim }: Question,
  chosen: readonly OpenParameter[],
  place: Symbols,
  shorter: readonly BestChoice[],
): BestChoice {
  const horizon = shorter.length + 1;
  const choice = new StepsOfChoice(about, claim, chosen, horizon, place);
  const known = new Map<string, SlopedValue>();
  const of = (x: readonly number[]): SlopedValue => keptOr(known, x, () => choice.at(x));
  const lowest = <T extends { readonly value: number }>(all: readonly T[], count: number): T[] =>
    all.toSorted((a, b) => a.value - b.value).slice(0, count);
  const starts = startsOf(chosen, shorter).map((x) => ({ x, ...of(x) }));
  const first = lowest(starts, STARTS).map(({ x }) => descend(of, x, { most: LOOKS }));
  const [{ x, value, slope }] = lowest(
    lowest(first, FOLLOWED).map(({ x }) => settled(of, x)),
    1,
  );
  // What has no effect, as a momentum in the first step, is 0.
  const left = x.reduce<number[]>(
    (all, _, i) =>
      isFlat(slope[i], value) && of(all.with(i, 0)).value <= value * (1 + ROUNDING) ? all.with(i, 0) : all,
    [...x],
  );
  return { values: chosen.map(({ eachStep }) => left.splice(0, eachStep ? horizon : 1)), value };
}
