/** Tests the progress reports of `check`. */
import { expect, it } from 'vitest';
import { check, theorem } from '../../src/index.ts';

it('names the claim in each report, if the claims are checked in turn', () => {
  const descent = theorem({
    assumes: ['isotropic(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/(2*L)',
    claims: { value: { claim: 'gap <= Delta' }, distance: { claim: 'distSquared <= D^2' } },
  });
  const prefixes = new Set<string>();
  check(descent, { quick: true }, { onProgress: ({ message }) => prefixes.add(message.split(',')[0]) });
  expect([...prefixes]).toEqual(['claim 1 of 2', 'claim 2 of 2']);
});
