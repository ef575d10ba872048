/**
 * Recognizes long arrays that have a closed form, so that a report can print a formula instead of their entries.
 *
 * The form is read from the entries, so it is also found for a test case that was shrunk, saved or written by hand.
 */

import { pow } from '../../../numerics/pow.ts';

/** Arrays with more entries than this are not printed entry by entry. */
export const MAX_LISTED_ENTRIES = 25;
/** A segment of `segmentSequence` takes up to four pieces: three single entries and its constant tail. */
const MAX_PIECES = 12;
/** The relative error up to which an entry follows a law. It is far below the printed digits. */
const TOLERANCE = 1e-9;
/** Any two entries fit a law with two coefficients, so such a law needs more entries to be worth printing. */
const MIN_FITTED_LENGTH = 4;

/** The entries with the indices `from` to `to`, counted from 1, which follow one law. */
export interface Piece {
  readonly law: keyof typeof LAWS;
  readonly from: number;
  readonly to: number;
  readonly first: number;
  readonly second: number;
  readonly last: number;
}

/** Is NaN unless both entries have the same sign, so that a drop to 0 is not taken for an infinitely fast decay. */
const logRatio = (first: number, second: number): number => (second === 0 ? Number.NaN : Math.log(second / first));

/** Each law predicts entry i from the first two entries of a piece. */
const LAWS = {
  constant: (first) => first,
  alternating: (first, second, from, i) => ((i - from) % 2 === 0 ? first : second),
  linear: (first, second, from, i) => first + (second - first) * (i - from),
  geometric: (first, second, from, i) => first * Math.exp(logRatio(first, second) * (i - from)),
  power: (first, second, from, i) => first * pow(i / from, logRatio(first, second) / Math.log1p(1 / from)),
} satisfies Record<string, (first: number, second: number, from: number, i: number) => number>;

/** An array whose entries depend on one index: the first, the largest, or the smallest of their indices. */
export interface ClosedForm {
  readonly shape: readonly number[];
  readonly index: 'first' | 'max' | 'min';
  readonly pieces: readonly Piece[];
  /** If this is set, it is the value of all entries whose first two indices differ. */
  readonly offDiagonal?: number;
}

interface ArrayEntry {
  readonly indices: readonly number[];
  readonly value: number;
}

/** Returns the closed form of a rectangular array of numbers, or undefined if none is recognized. */
export function findClosedForm(array: unknown): ClosedForm | undefined {
  const shape = shapeOf(array);
  if (shape.length === 0 || !hasShape(array, shape)) return undefined;
  const entries = listEntries(array);
  for (const index of ['first', 'max', 'min'] as const) {
    const pieces = fitAlong(entries, index);
    if (pieces) return { shape, index, pieces };
  }
  const isDiagonal = ({ indices: [i, j] }: ArrayEntry): boolean => i === j;
  const others = new Set(entries.filter((entry) => !isDiagonal(entry)).map(({ value }) => value));
  if (others.size !== 1) return undefined;
  const [offDiagonal] = others;
  const pieces = fitAlong(entries.filter(isDiagonal), 'first');
  return pieces && { shape, index: 'first', pieces, offDiagonal };
}

/** Counts the numbers in nested arrays and records. */
export const countEntries = (value: unknown): number =>
  typeof value === 'object' && value !== null
    ? Object.values(value).reduce((sum: number, entry) => sum + countEntries(entry), 0)
    : 1;

/** Tests whether a report can show all entries of a value, in a list or by a formula. */
export const isPrintable = (value: unknown): boolean =>
  countEntries(value) <= MAX_LISTED_ENTRIES || findClosedForm(value) !== undefined;

const shapeOf = (value: unknown): number[] => (Array.isArray(value) ? [value.length, ...shapeOf(value[0])] : []);

function hasShape(value: unknown, [length, ...inner]: readonly number[]): boolean {
  if (length === undefined) return typeof value === 'number';
  return Array.isArray(value) && value.length === length && value.every((item) => hasShape(item, inner));
}

function listEntries(value: unknown, indices: readonly number[] = []): ArrayEntry[] {
  if (!Array.isArray(value)) return [{ indices, value: value as number }];
  return value.flatMap((item, i) => listEntries(item, [...indices, i]));
}

function fitAlong(entries: readonly ArrayEntry[], index: ClosedForm['index']): Piece[] | undefined {
  const sequence: number[] = [];
  for (const { indices, value } of entries) {
    const position = index === 'first' ? indices[0] : Math[index](...indices);
    sequence[position] ??= value;
    if (sequence[position] !== value) return undefined;
  }
  const pieces: Piece[] = [];
  for (let from = 1; from <= sequence.length;) {
    if (pieces.length === MAX_PIECES) return undefined;
    const piece = longestPiece(sequence, from);
    pieces.push(piece);
    from = piece.to + 1;
  }
  return pieces;
}

function longestPiece(sequence: readonly number[], from: number): Piece {
  const first = sequence[from - 1];
  const second = sequence[from];
  let longest: Piece = { law: 'constant', from, to: from, first, second, last: first };
  for (const law of Object.keys(LAWS) as Piece['law'][]) {
    const predict: (typeof LAWS)['linear'] = LAWS[law];
    let to = from;
    while (to < sequence.length && isClose(predict(first, second, from, to + 1), sequence[to])) to++;
    const isLongEnough = law === 'constant' || to - from + 1 >= MIN_FITTED_LENGTH;
    if (isLongEnough && to > longest.to) longest = { ...longest, law, to, last: sequence[to - 1] };
  }
  return longest;
}

const isClose = (prediction: number, entry: number): boolean =>
  Math.abs(prediction - entry) <= TOLERANCE * Math.abs(entry);
