/** Tests that the claims of a user's theorem do not affect each other. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { replay } from '../../../src/api/replay.ts';
import { searchRound } from '../../../src/api/search.ts';
import { theoremWith } from './separateClaimsFixtures.ts';

describe('a claim among others', { timeout: 120_000 }, () => {
  it('has counterexamples with its index, which can be replayed', () => {
    const both = theoremWith(['gradient', 'wrong']);
    for (const { counterexample } of [check(both, { quick: true }), searchRound(both)])
      expect(replay(both, counterexample!)).toMatchObject({ verdict: 'violated', claim: { index: 1 } });
  });
});
