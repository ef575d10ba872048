import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { InstanceError } from '../../../../src/common/errors.ts';
import type { Condition } from '../../../../src/engines/pep/classes/functionClass.ts';
import { Affine } from '../../../../src/engines/pep/gram/affine.ts';
import { expectHorizon, withinMemory } from '../../../../src/engines/pep/gram/memory.ts';

/** Conditions with these numbers of inner products each, and of function values. */
function* conditions(count: number, products: number, values: number): Generator<Condition> {
  const form = new Affine();
  for (let i = 0; i < products; i++) form.gram.set(i, 1);
  for (let m = 0; m < values; m++) form.free.set(m, 1);
  for (let k = 0; k < count; k++) yield { form, is: '<=', name: `${k}` };
}

const taken = (count: number, products: number, values: number): number =>
  [...withinMemory('mine', 10, count, conditions(count, products, values))].length;

describe('expectHorizon', () => {
  it('accepts integers from 1 to several hundred', async () => {
    await fc.assert(fc.property(fc.integer({ min: 1, max: 500 }), (horizon) => expectHorizon('mine', horizon)));
  });

  it.each([0, -3, 2.5, Number.NaN, Number.POSITIVE_INFINITY])('refuses %s', (horizon) => {
    expect(() => expectHorizon('mine', horizon)).toThrow(
      /^worst case of mine: the number of steps must be a positive integer, not/,
    );
  });

  it('refuses a horizon whose pairs of points do not fit into memory, with an estimate', () => {
    expect(() => expectHorizon('mine', 1000)).toThrow(
      'worst case of mine: the PEP for 1000 steps has at least 1000000 interpolation conditions and needs at least 1.4 GB of memory, more than the limit of 1 GB. Use fewer steps.',
    );
  });
});

describe('withinMemory', () => {
  it('passes conditions that fit', () => {
    expect(taken(1000, 100, 2)).toBe(1000);
  });

  it('stops at more coefficients than fit, with an estimate of all of them', () => {
    // 10^4 times 300 coefficients of 450 bytes each.
    expect(() => taken(10_000, 298, 2)).toThrow(/about 10000 interpolation conditions and needs about 1.4 GB/);
  });

  it('counts the Newton matrix of conditions that the solver starts with', () => {
    // 24 bytes times 10^8, and 10^4 times 10 coefficients of 450 bytes each.
    expect(() => taken(10_000, 10, 0)).toThrow(/needs about 2.4 GB/);
    expect(taken(10_000, 8, 2)).toBe(10_000);
  });

  it('raises an input error', () => {
    expect(() => taken(10_000, 10, 0)).toThrow(InstanceError);
  });
});
