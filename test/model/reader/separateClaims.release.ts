/** The costly cases of separateClaims.slow.ts. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { CLAIMS, type Name, theoremWith } from './separateClaimsFixtures.ts';

const verdictWith = (names: readonly Name[]) => check(theoremWith(names), { quick: true });

describe('a claim among others', { timeout: 120_000 }, () => {
  it('has the verdict, the largest ratio and the reading that it has alone', async () => {
    const all = Object.keys(CLAIMS) as Name[];
    const alone = Object.fromEntries(all.map((name) => [name, verdictWith([name])]));
    const property = fc.property(fc.shuffledSubarray(all, { minLength: 2 }), (names) => {
      const { claims, reading, mutants } = verdictWith(names);
      expect(claims).toEqual(names.map((name, index) => ({ ...alone[name].claims[0], index })));
      expect(new Set(reading)).toEqual(new Set(names.flatMap((name) => alone[name].reading)));
      expect(mutants).toEqual(names.flatMap((name) => alone[name].mutants));
    });
    await fc.assert(property, { numRuns: 4, examples: [[all]] });
  });
});
