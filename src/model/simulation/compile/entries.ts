/** Evaluates entrywise vector expressions without fused loops, in any arithmetic. */

import type { Primitive } from '../../../language/ir/nodes.ts';
import { scalarOperation } from '../../../language/ir/scalarOperations.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Code } from './frame.ts';
import type { VectorEntry } from './loops.ts';

/** Returns code that evaluates an entrywise expression coordinate by coordinate. */
export function entrywiseCode(out: Code<Vector>, entry: VectorEntry): Code {
  const vectors: Code<Vector>[] = [];
  const numbers: Code<Scalar>[] = [];
  const value = entryAt(entry, vectors, numbers);
  return (run) => {
    const { read, write, field } = run.space.coordinates;
    const operands = {
      field,
      vectors: vectors.map((vector) => read(vector(run))),
      numbers: numbers.map((number) => number(run)),
    };
    write(
      out(run),
      read(run.start).map((_, i) => value(operands, i)),
    );
  };
}

/** The current values of the vectors and numbers in an entrywise expression. */
interface Operands {
  readonly field: Field;
  readonly vectors: readonly (readonly Scalar[])[];
  readonly numbers: readonly Scalar[];
}

/** Compiles one entry, and appends its operands to `vectors` and `numbers`. */
function entryAt(
  entry: VectorEntry,
  vectors: Code<Vector>[],
  numbers: Code<Scalar>[],
): (operands: Operands, i: number) => Scalar {
  if ('vector' in entry) {
    const at = indexIn(vectors, entry.vector);
    return (operands, i) => operands.vectors[at][i];
  }
  if ('number' in entry) {
    const at = indexIn(numbers, entry.number);
    return (operands) => operands.numbers[at];
  }
  const all = entry.args.map((arg) => entryAt(arg, vectors, numbers));
  const [a, b] = all;
  const apply = scalarOperation(entry.apply as Primitive)!;
  if (all.length === 1) return (operands, i) => apply(operands.field, a(operands, i));
  if (all.length === 2) return (operands, i) => apply(operands.field, a(operands, i), b(operands, i));
  return (operands, i) => apply(operands.field, ...all.map((entry) => entry(operands, i)));
}

function indexIn<T>(all: T[], member: T): number {
  const at = all.indexOf(member);
  return at < 0 ? all.push(member) - 1 : at;
}
