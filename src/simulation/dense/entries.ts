import type { DefinedLetter } from './definitions.js';
import type { LetterForm } from './symbols.js';
import {
  type DataMisfit,
  type DataScope,
  type DataTerm,
  type DataValue,
  formOf,
  lengthIn,
  listOf,
  wordsOf,
} from './term.js';

/** The number that an index is; entries are counted from 1. */
export type DataPlace = (scope: DataScope) => number;

/** The value of a letter at all its indices. */
type AtIndices = (scope: DataScope, indices: readonly number[]) => DataValue;

/** A row of a matrix, or an entry. */
export function entriesAt(whole: DataTerm, places: readonly DataPlace[], refuse: DataMisfit): DataTerm {
  if (places.length === 0 || whole.is === 'zero') return whole;
  if (places.length > whole.lengths.length) refuse(`fewer indices of ${wordsOf(whole)}`);
  const { code } = whole;
  return {
    ...formOf(whole.lengths.slice(places.length)),
    code(scope) {
      let value = code(scope);
      for (const place of places) {
        const [all, i] = [value as readonly DataValue[], place(scope)];
        value = all[i - 1] ?? refuse(`an index from 1 to ${all.length}, not ${i}`);
      }
      return value;
    },
  };
}

/** A letter that is made of others: indices that are missing run as far as they can, and those beyond its own pick entries. */
export function openEntries(
  form: LetterForm,
  read: AtIndices,
  places: readonly DataPlace[],
  refuse: DataMisfit,
): DataTerm {
  const { is, lengths, ends } = form;
  const own = places.slice(0, ends.length);
  const open = ends
    .slice(places.length)
    .map((end) => end ?? refuse('all its indices', 'Or say how far they run: p_{i<=n}.'));
  const asked = (scope: DataScope): number[] => own.map((place) => place(scope));
  if (open.length === 0)
    return entriesAt({ is, lengths, code: (scope) => read(scope, asked(scope)) }, places.slice(ends.length), refuse);
  if (open.length + lengths.length > 2 || is === 'identity') refuse('a vector or a matrix', 'Give it more indices.');
  const all = (scope: DataScope, known: readonly number[]): DataValue =>
    known.length === ends.length
      ? read(scope, known)
      : listOf(lengthIn(scope, ends[known.length]!), (i) => all(scope, [...known, i]));
  return { ...formOf([...open, ...lengths]), code: (scope) => all(scope, asked(scope)) };
}

/** Steps of a sequence that are found within each other; those before are found first, or the stack would overflow. */
const DEEPEST = 32;
/** Indices of which three make one whole number. */
const SPAN = 2 ** 17;

/**
 * A letter whose value at each index is found once. What it is is told later: it may speak of itself.
 *
 * @param place  where a scope keeps its values
 */
export function remembered(place: number, { indices, cases }: DefinedLetter) {
  let told: AtIndices;
  const step = indices.findIndex(({ shift }) => shift > 0);
  const starts = cases.flatMap(({ what }) =>
    what.index![step]?.is === 'number' ? Number(what.index![step].name) : [],
  );
  const first = starts.length > 0 ? Math.min(...starts) : indices[step]?.shift;
  const keyOf = (asked: readonly number[]): number | string =>
    asked.length > 3 || asked.some((one) => one < 0 || one >= SPAN)
      ? asked.join()
      : asked.reduce((key, one) => key * SPAN + one, 0);
  return {
    tell(at: AtIndices): void {
      told = at;
    },
    read(refuse: DataMisfit): AtIndices {
      const read: AtIndices = (scope, asked) => {
        const known = (scope.entries[place] ??= new Map<number | string, DataValue | undefined>());
        const key = keyOf(asked);
        const before = known.get(key);
        if (before !== undefined) return before;
        if (known.has(key)) refuse('a letter that is not made of itself');
        if (asked[step] < first) refuse(`a step from ${first} on, not ${asked[step]}`, 'A start is told as x_0.');
        if (asked[step] > first + DEEPEST) read(scope, asked.with(step, asked[step] - DEEPEST));
        known.set(key, undefined);
        const value = told(scope, asked);
        known.set(key, value);
        return value;
      };
      return read;
    },
  };
}

/** What a program gives while some slots hold other values; it may be called again from within. */
export function withIndices<T>(
  held: T[],
  slots: readonly number[],
  values: readonly T[],
  code: DataTerm['code'],
  scope: DataScope,
): DataValue {
  const outside = slots.map((slot) => held[slot]);
  for (let i = 0; i < slots.length; i++) held[slots[i]] = values[i];
  const value = code(scope);
  for (let i = 0; i < slots.length; i++) held[slots[i]] = outside[i];
  return value;
}
