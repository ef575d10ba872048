import { applyOf } from '../../language/untyped/formula.js';
import type { Arithmetic } from '../../numerics/arithmetic.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import type { Code } from './frame.js';
import type { VectorEntry } from './loops.js';

/** Writes what entries are by the coordinates of a space, in any arithmetic. */
export function written(out: Code<Vector>, entry: VectorEntry): Code {
  const vectors: Code<Vector>[] = [];
  const numbers: Code<Scalar>[] = [];
  const value = entryAt(entry, vectors, numbers);
  return (run) => {
    const { read, write, field } = run.space.coordinates;
    const known = { field, vectors: vectors.map((one) => read(one(run))), numbers: numbers.map((one) => one(run)) };
    write(
      out(run),
      read(run.start).map((_, i) => value(known, i)),
    );
  };
}

/** What the parts of an entry are at a step. */
interface Known {
  readonly field: Field;
  readonly vectors: readonly (readonly Scalar[])[];
  readonly numbers: readonly Scalar[];
}

/** @param vectors  where it puts what it reads; `numbers` as well */
function entryAt(
  entry: VectorEntry,
  vectors: Code<Vector>[],
  numbers: Code<Scalar>[],
): (known: Known, i: number) => Scalar {
  if ('vector' in entry) {
    const at = placeIn(vectors, entry.vector);
    return (known, i) => known.vectors[at][i];
  }
  if ('number' in entry) {
    const at = placeIn(numbers, entry.number);
    return (known) => known.numbers[at];
  }
  const all = entry.args.map((arg) => entryAt(arg, vectors, numbers));
  const [a, b] = all;
  const { apply } = entry;
  if (all.length === 1) return (known, i) => applyEntry(apply, known.field, a(known, i));
  if (all.length === 2) return (known, i) => applyEntry(apply, known.field, a(known, i), b(known, i));
  return (known, i) => applyEntry(apply, known.field, ...all.map((one) => one(known, i)));
}

function placeIn<T>(all: T[], one: T): number {
  const at = all.indexOf(one);
  return at < 0 ? all.push(one) - 1 : at;
}

/** What an operation of a step makes of numbers. */
export function applyEntry<N>(apply: string, A: Arithmetic<N>, ...args: N[]): N {
  const zero = A.of(0);
  if (apply === 'sign') return A.of(A.compare(args[0], zero));
  // In a step 0/0 is 0: a coordinate without a gradient stays.
  if (apply === '/' && args.every((one) => A.compare(one, zero) === 0)) return zero;
  return applyOf(apply)(A, ...args);
}
