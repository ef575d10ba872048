/** Tests that the claims of a user's theorem do not affect each other. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { replay } from '../../../src/api/replay.ts';
import { searchRound } from '../../../src/api/search.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

const CLAIMS = {
  descent: { claim: 'f(x_{k+1}) <= f(x_k)' },
  rate: { claim: 'gap <= L*D^2/(2*k) when k >= 1', mutants: { 'L*D^2/(20*k)': 'too small' } },
  // Only this claim assumes that f is Lipschitz.
  gradient: { claim: '|∇f(x_k)| <= 2*G' },
  wrong: { claim: '|∇f(x_{k+1})| <= |∇f(x_k)|/2' },
};
type Name = keyof typeof CLAIMS;

const theoremWith = (names: readonly Name[]) =>
  theorem({
    assumes: ['convex', 'smooth(L)'],
    method: 'x_{k+1} = x_k - ∇f(x_k)/L',
    claims: Object.fromEntries(names.map((name) => [name, CLAIMS[name]])),
    standardSymbols: true,
  });

const verdictWith = (names: readonly Name[]) => check(theoremWith(names), { quick: true });

describe('a claim among others', { timeout: 120_000 }, () => {
  it('has the verdict, the largest ratio and the reading that it has alone', { tags: 'release' }, async () => {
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

  it('has counterexamples with its index, which can be replayed', () => {
    const both = theoremWith(['gradient', 'wrong']);
    for (const { counterexample } of [check(both, { quick: true }), searchRound(both)])
      expect(replay(both, counterexample!)).toMatchObject({ verdict: 'violated', claim: { index: 1 } });
  });
});
