/** Compiles linear combinations of vectors to `Code`: closures that operate on the memory of one run (`frame.ts`). */

import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { type Code, inOrder } from './frame.ts';
import type { VectorEntry } from './loops.ts';

/** A vector in a sum, with its factor. */
export interface Weighted {
  readonly by?: Code<Scalar>;
  readonly isMinus?: boolean;
  readonly of: Code<Vector>;
}

const oneOf: Code<Scalar> = (run) => run.one;

/**
 * Compiles out = a linear combination, which may include `out`. Returns it as an entrywise expression and as operations
 * of a space.
 */
export function summed(out: Code<Vector>, terms: readonly Weighted[]): { value: VectorEntry; code: Code } {
  const own = terms.findIndex(({ of }) => of === out);
  const plain = terms.findIndex(({ by, isMinus }) => !by && !isMinus);
  const first = terms[own >= 0 ? own : Math.max(plain, 0)];
  if (!first)
    return { value: { number: (run) => run.scalar.of(0) }, code: (run) => run.space.copy(out(run), run.zero!) };
  const others = terms.filter((term) => term !== first);
  const value = others.reduce<VectorEntry>(
    (sum, term) => ({ apply: term.isMinus ? 'subtract' : 'add', args: [sum, multiple(term)] }),
    first.isMinus ? { apply: 'negate', args: [multiple(first)] } : multiple(first),
  );
  const code: Code[] = own < 0 ? [(run) => run.space.copy(out(run), first.of(run))] : [];
  if (first.by || first.isMinus) {
    const by = signed(first);
    const next = others.shift();
    if (next) {
      const also = signed(next);
      code.push((run) => run.space.mix(out(run), by(run), next.of(run), also(run)));
    } else code.push((run) => run.space.scale(out(run), by(run)));
  }
  for (const { by = oneOf, isMinus, of } of others)
    code.push(
      isMinus
        ? (run) => run.space.subtractScaled(out(run), by(run), of(run))
        : (run) => run.space.addScaled(out(run), by(run), of(run)),
    );
  return { value, code: inOrder(code) };
}

const multiple = ({ by, of }: Weighted): VectorEntry =>
  by ? { apply: 'multiply', args: [{ number: by }, { vector: of }] } : { vector: of };

const signed = ({ by = oneOf, isMinus }: Weighted): Code<Scalar> => (isMinus ? (run) => run.scalar.neg(by(run)) : by);
