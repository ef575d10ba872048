/** The costly cases of writtenHypotheses.slow.ts. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { property } from '../../../../src/fast-check.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { byTier } from '../../../support/tiers.ts';
import { verdictOf } from './writtenHypothesesFixtures.ts';

it.each(['G/(1 - a)', 'G*(1 - a)^2'])(
  'does not loosen the constants of %s until the hypothesis fails',
  async (bound) => {
    const spec = {
      method: 'x+ = x - ∇f(x)/L',
      assumes: ['L-smooth', `|∇f(x)|_inf <= ${bound}`],
      testRanges: { T: '1..2' },
    };
    const json = { ...spec, claim: `|x+ - x|_inf <= ${bound}/L` };
    // Only the drawn test cases loosen constants, so many draws test more than a long search.
    await fc.assert(property(theoremFromJson(json)), { numRuns: 200 });
    expect(verdictOf(json, byTier({ gate: true, robustness: false })).verdict).toBe('holds');
  },
);
