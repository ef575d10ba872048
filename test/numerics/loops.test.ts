import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Arena } from '../../src/numerics/arena.ts';
import type { LoopEntry, Program } from '../../src/numerics/loops.ts';

type Formula = LoopEntry<number, number>;

const extreme = (sign: number, a: number, b: number): number => (sign * (b - a) > 0 || Number.isNaN(b) ? b : a);
/** The float64 meaning of each operation. The last one has no WebAssembly instruction, so loops call it. */
const operations: Readonly<Record<string, (a: number, b: number) => number>> = {
  add: (a, b) => a + b,
  subtract: (a, b) => a - b,
  multiply: (a, b) => a * b,
  divideOrZero: (a, b) => (a === 0 && b === 0 ? 0 : a / b),
  negate: (a) => -a,
  abs: Math.abs,
  sqrt: Math.sqrt,
  square: (a) => a * a,
  sign: (a) => (a === 0 ? 0 : Math.sign(a)),
  min: (a, b) => extreme(-1, a, b),
  max: (a, b) => extreme(1, a, b),
  hypot: (a, b) => Math.hypot(a, b),
};
const arity = (name: string): number => (/^(add|subtract|multiply|divideOrZero|min|max|hypot)$/.test(name) ? 2 : 1);

/**
 * The numbers of writable vectors, of all vectors, and of scalars. The last two vectors are read-only multiples of
 * stored data.
 */
const WRITTEN = 4;
const ALL = 6;
const NUMBERS = 3;
const value = fc.integer({ min: -3, max: 3 }).map((a) => a / 3);

const formula = fc.letrec<{ any: Formula }>((tie) => ({
  any: fc.oneof(
    { maxDepth: 4 },
    fc.record({ vector: fc.nat(ALL - 1) }),
    fc.record({ number: fc.nat(NUMBERS - 1) }),
    fc.constantFrom(...Object.keys(operations)).chain((apply) =>
      fc.record({
        apply: fc.constant(apply),
        args: fc.array(tie('any'), { minLength: arity(apply), maxLength: arity(apply) }),
      }),
    ),
  ),
})).any;
const loop = fc.array(fc.record({ out: fc.nat(WRITTEN - 1), value: formula }), { minLength: 1, maxLength: 4 });

const cases = fc.integer({ min: 1, max: 9 }).chain((dim) =>
  fc.record({
    loop,
    vectors: fc.array(fc.array(value, { minLength: dim, maxLength: dim }), { minLength: ALL, maxLength: ALL }),
    numbers: fc.array(value, { minLength: NUMBERS, maxLength: NUMBERS }),
    /** Powers of two, so that the order of multiplications does not matter. */
    factor: fc.constantFrom(-2, 0.5, 1),
    /** The storage of the second vector, which may alias the first. */
    second: fc.nat(1),
  }),
);

describe('loops', () => {
  it('equal the sequence of their assignments, bit for bit', async () => {
    const arena = new Arena(1 << 20, 1 << 20);
    await fc.assert(
      fc.property(cases, ({ loop, vectors, numbers, factor, second }) =>
        arena.during(() => {
          const dim = vectors[0].length;
          const places = vectors.map((_, i) => (i === 1 ? second : i));
          const placed = vectors.map((vector) => arena.copyIn([...vector, 7]).subarray(0, dim));
          const program: Program<number, number> = {
            loops: [loop],
            vectors: vectors.map((_, i) => i),
            numbers: numbers.map((_, i) => i),
            multiples: new Set([ALL - 2, ALL - 1]),
            functionOf: (name) => operations[name],
          };
          const block = arena.copyIn([...places.flatMap(() => [0, factor]), ...numbers]);
          for (const [i, place] of places.entries())
            arena.integers[block.byteOffset / 4 + 4 * i] = placed[place].byteOffset;
          arena.link(program, program.functionOf)![0](block.byteOffset, dim);

          const expected = vectors.map((vector, i) => vector.map((entry) => (i < WRITTEN ? entry : factor * entry)));
          const at = (of: Formula, i: number): number => {
            if ('vector' in of) return expected[places[of.vector]][i];
            if ('number' in of) return numbers[of.number];
            const [a, b] = of.args.map((arg) => at(arg, i));
            return operations[of.apply](a, b);
          };
          for (const { out, value } of loop) expected[places[out]] = vectors[0].map((_, i) => at(value, i));
          for (let i = 0; i < WRITTEN; i++) expect([...placed[i]]).toEqual(expected[i]);
          for (const vector of placed) expect(new Float64Array(vector.buffer, vector.byteOffset, dim + 1)[dim]).toBe(7);
        }),
      ),
      { numRuns: 400 },
    );
  });
});
