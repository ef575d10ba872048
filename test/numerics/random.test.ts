import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hash, memberStream, seededStreams, stream, streamsByRun } from '../../src/numerics/random.ts';

/** xoroshiro128+ in 64 bits (Blackman & Vigna 2018, constants 24, 16, 37), the low half of each output. */
function* reference(path: readonly (string | number)[]): Generator<number> {
  const mask = (1n << 64n) - 1n;
  const rotate = (x: bigint, k: bigint): bigint => ((x << k) | (x >> (64n - k))) & mask;
  const word = (i: number): bigint => BigInt(hash(...path, i) >>> 0);
  let s0 = (word(0) << 32n) | word(1);
  let s1 = (word(2) << 32n) | word(3);
  for (;;) {
    yield Number((s0 + s1) & 0xffffffffn);
    const t = s0 ^ s1;
    s0 = (rotate(s0, 24n) ^ t ^ (t << 16n)) & mask;
    s1 = rotate(t, 37n);
  }
}

describe('streams', () => {
  it('are xoroshiro128+, scaled to integers', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.integer({ min: 1, max: 1 << 30 }), (name, n) => {
        const rng = stream('test', name);
        const words = reference(['test', name]);
        for (let i = 0; i < 20; i++)
          expect(rng.index(n)).toBe(Number((BigInt(words.next().value as number) * BigInt(n)) >> 32n));
      }),
    );
  });

  it('of a member are those with its name and indices as text', async () => {
    const index = fc.oneof(fc.nat(120), fc.integer(), fc.double());
    await fc.assert(
      fc.property(fc.nat(), fc.string(), fc.array(index), (run, name, indices) => {
        const streams = streamsByRun('test')(run);
        const expected = stream('test', run, `${name} ${indices.join(',')}`, 0).uniform();
        expect(memberStream(streams, name, indices).uniform()).toBe(expected);
        expect(memberStream({ of: streams.of }, name, indices).uniform()).toBe(expected);
      }),
    );
  });

  it('restart on each request, and differ by name, index and path', () => {
    const draw = (rng: ReturnType<typeof stream>): number[] => Array.from({ length: 4 }, () => rng.uniform());
    const streams = seededStreams(1, 'theorem', 0);
    const first = draw(streams.of('sample'));
    expect(draw(streams.of('sample'))).toEqual(first);
    expect(draw(stream(1, 'theorem', 0, 'sample', 0))).toEqual(first);
    const others = [streams.of('sample', 1), streams.of('noise'), seededStreams(1, 'theorem', 1).of('sample')];
    for (const other of others) expect(draw(other)).not.toEqual(first);
  });

  it('keeps the numbers of earlier versions', () => {
    // From this generator when it was pure-rand 8.4's; verdicts of the handbook rest on them.
    const rng = stream('golden', 1);
    expect([rng.index(1000), rng.index(1000), rng.sign(), rng.uniform(), rng.normal()]).toEqual([
      330, 710, 1, 0.08192170886849776, 1.3525892985114734,
    ]);
  });
});
