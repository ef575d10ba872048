/** Tests that only a Lean file with the whole claim counts as checked by Lean. */

import { expect, it } from 'vitest';
import { explainLeanAnswer } from '../../../../src/api/node/lean.ts';
import { prove } from '../../../../src/api/prove.ts';

it.each([
  ['gd/convex-last-iterate-exact', 0, undefined],
  ['variance-reduction/saga-convex', 0, undefined],
  ['sharpness/sam-pl-linear', 0, 'only for mu < L'],
  ['momentum/stochastic-pl', 0, 'only for mu <= L and noise with finitely many outcomes'],
  ['composite/fista', 0, 'only for a real-valued h'],
  ['stability/sgd-convex-uniform', 3, 'only as a bound on the distance of two coupled runs'],
])('names the restriction of the file for %s', (id, claimIndex, restriction) => {
  const { leanRestriction } = prove(id, { claimIndex, lean: true });
  expect(leanRestriction).toBe(restriction);
  const answer = { status: 'checked', version: '4.33', seconds: 1 } as const;
  const report = explainLeanAnswer('proof.lean', answer, true, leanRestriction).join('\n');
  expect(report.includes('checked by Lean')).toBe(restriction === undefined);
  expect(report).toContain(restriction ?? '');
});
