/** Tests that an empty field never changes the meaning of a theorem in JSON. */

import { describe, expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';
import { oneIn } from '../../support/tiers.ts';

const DESCENT = { assumes: ['convex'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/(4*k + 2)' };

/** The type makes this list complete. */
const EMPTY: Record<keyof TheoremJson, readonly unknown[]> = {
  title: [],
  summary: [],
  notes: [],
  provenance: [{}],
  claim: [],
  samplingBound: [],
  finiteHorizonClaim: [],
  scale: [],
  tolerance: [],
  proof: [],
  strict: [false],
  standardSymbols: [],
  source: [[]],
  assumes: [[]],
  method: [[]],
  when: [[]],
  where: [[], {}],
  parameters: [{}],
  testRanges: [{}],
  notation: [{}],
  symbols: [{}],
  claims: [{}],
  falseClaims: [{}],
  mutants: [{}],
};

describe.each<TheoremJson>(
  oneIn(3, [
    DESCENT,
    { method: { name: 'gradientDescent', with: { eta: '1/L' } }, claim: 'gap <= Delta' },
    {
      method: 'w_{t+1} = w_t - \\eta g_t',
      where: ['\\eta \\le 1/L'],
      assumes: ['bounded-variance(s)'],
      claim: 'E[gap] <= Delta + t*s/L',
    },
    { assumes: ['convex'], claim: '|∇f(x)|^2 <= 2*L*(f(x) - f*)' },
    { parameters: { a: '[0, 1]' }, where: { b: 'a^2' }, claims: { square: { claim: 'b <= a' } } },
  ]),
)('the reading of %j', (json) => {
  const reading = () => theoremFromJson(json).reading();

  it('does not change with an empty field', () => {
    const expected = reading();
    for (const [name, values] of Object.entries(EMPTY))
      for (const value of [undefined, null, '', ' ', ...values])
        expect(theoremFromJson({ [name]: value, ...json }).reading(), name).toEqual(expected);
  });
});
