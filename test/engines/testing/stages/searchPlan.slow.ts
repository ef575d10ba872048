/** Tests that the searches keep to their plan, and that a verdict names the stage that has refuted its claim. */

import { expect, it } from 'vitest';
import { check, explainVerdict } from '../../../../src/index.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { oneIn } from '../../../support/tiers.ts';

const DESCENT = { assumes: ['strongly-convex(mu)', 'smooth(L)'], method: 'x+ = x - ∇f(x)/L' };

it.each(
  oneIn(3, [
    ['random tests', { ...DESCENT, claim: 'gap <= Delta/2' }],
    ['worst case (PEP)', { ...DESCENT, assumes: ['convex', 'smooth(L)'], claim: 'gap <= 0.999*L*D^2/22 when k = 5' }],
    ['large sizes', { ...DESCENT, claim: 'distSquared <= 1.001*(1 - max(mu/L, 1e-6))^k*D^2' }],
    ['unbounded ranges', { where: ['x ∈ ℝ'], claim: 'x <= 10' }],
  ]),
)('names the stage %s', (stage, spec) => {
  const { refutedBy } = check(theoremFromJson(spec)).claims[0];
  expect(refutedBy?.stage).toBe(stage);
  expect(refutedBy?.work).toBeGreaterThan(0);
});

it('prints the search that has found a counterexample', () => {
  const verdict = check(theoremFromJson({ where: ['x ∈ ℝ'], claim: 'x <= 10' }));
  expect(explainVerdict(verdict)).toMatch(/found by +the stage "unbounded ranges", after \S+ s of counted work/);
});
