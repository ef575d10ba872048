import type { Streams } from '../../numerics/random.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';

/** A number, a vector of them, or a matrix by its rows. */
export type DataValue = Scalar | readonly DataValue[];

/** What formulas about data are evaluated at. */
export interface DataScope {
  /** Single numbers. */
  readonly numbers: Record<string, Scalar>;
  readonly data: Readonly<Record<string, DataValue>>;
  /** { n: 3, d: 2 } */
  readonly lengths: Readonly<Record<string, number>>;
  /** Where letters are drawn from. */
  readonly streams?: Streams;
  /** Where each sum is that is being gone through. */
  readonly at: number[];
  /** What each function that is being evaluated was given. */
  readonly given: DataValue[];
  /** What is needed again and again: |x| of sum_i |x_i|/|x|, and letters that are made of others, by their indices. */
  readonly kept: DataValue[];
  readonly entries: Map<number | string, DataValue | undefined>[];
}

export const dataScope = (known: Pick<DataScope, 'numbers' | 'data' | 'lengths' | 'streams'>): DataScope => ({
  ...known,
  at: [],
  given: [],
  kept: [],
  entries: [],
});

/**
 * What a piece of mathematics is, before any value is known. A row is a transposed vector. Zero and multiples of I have the size of
 * whatever they meet, and one number as their value.
 */
export interface DataForm {
  readonly is: 'zero' | 'number' | 'identity' | 'vector' | 'row' | 'matrix';
  /** Each is a name, such as d, or digits: one of a vector or row, two of a matrix. */
  readonly lengths: readonly string[];
}

/** A piece of mathematics as a program. */
export interface DataTerm extends DataForm {
  readonly code: (scope: DataScope) => DataValue;
}

/** Refuses the part of a text that is being read. */
export type DataMisfit = (expected: string, advice?: string) => never;

export const numberTerm = (code: (scope: DataScope) => Scalar): DataTerm => ({ is: 'number', lengths: [], code });

export const isNumber = ({ is }: DataForm): boolean => is === 'number' || is === 'zero';

/** The form of a table with so many lengths. */
export const formOf = (lengths: readonly string[]): DataForm => ({
  is: (['number', 'vector', 'matrix'] as const)[lengths.length],
  lengths,
});

/** 'a vector of d entries', 'an n x d matrix' */
export function wordsOf({ is, lengths }: DataForm): string {
  if (is === 'matrix') return `a matrix of ${lengths.join(' x ')} entries`;
  if (is === 'identity') return 'a multiple of I';
  return lengths.length > 0 ? `a ${is} of ${lengths[0]} entries` : 'a number';
}

export const lengthIn = ({ lengths }: DataScope, length: string): number => lengths[length] ?? Number(length);

/** [of(1), ..., of(count)] */
export function listOf<T>(count: number, of: (i: number) => T): T[] {
  const all: T[] = [];
  for (let i = 1; i <= count; i++) all.push(of(i));
  return all;
}

/** A value with each entry changed. */
export function mapped(value: DataValue, by: (entry: Scalar) => Scalar): DataValue {
  return Array.isArray(value) ? value.map((one) => mapped(one, by)) : by(value as Scalar);
}

/** Two values joined entry by entry; a number meets every entry of the other. */
export function zipped(a: DataValue, b: DataValue, by: (x: Scalar, y: Scalar) => Scalar): DataValue {
  if (Array.isArray(a)) return a.map((one, i) => zipped(one, Array.isArray(b) ? b[i] : b, by));
  return Array.isArray(b) ? b.map((one) => zipped(a, one, by)) : by(a as Scalar, b as Scalar);
}

/** All entries of a value, row by row. */
export const entriesOf = (value: DataValue): readonly Scalar[] => [value as unknown].flat(2) as Scalar[];

/** The program of a term where another form is wanted: a number in each entry, or along the diagonal. */
export function fitted(A: Field, { is, lengths, code }: DataTerm, wanted: DataForm): DataTerm['code'] {
  if (lengths.length === wanted.lengths.length) return code;
  const [rows, columns] = wanted.lengths;
  const zero = A.of(0);
  return (scope) => {
    const value = code(scope);
    const rowOf = (i: number) => listOf(lengthIn(scope, columns), (j) => (is !== 'identity' || i === j ? value : zero));
    return listOf(lengthIn(scope, rows), columns ? rowOf : () => value);
  };
}
