/** Tests which bounds count as linear rates. */

import { expect, it } from 'vitest';
import { hasLinearRate } from '../../../src/engines/reproduce/bound/boundDecay.ts';
import { stated } from '../../support/stated.ts';

it.each([
  ['(1 - h)^k', true],
  ['(1 - h)^k + h', true],
  ['(k + 1)*(1 - h)^k', true],
  ['min(1/(k + 1), exp(-h*k))', true],
  ['1/(k + 1)', false],
  ['(1 - h)^k + 1/(k + 1)', false],
  ['(1 - (1 - h)^k)/(k + 1)', false],
  ['max(1/(k + 1), (1 - h)^k)', false],
])('takes %s for a linear rate: %s', (factor, expected) => {
  const { theorem } = stated({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - h*∇f(x)/L',
    parameters: { h: '(0, 1)' },
    claim: `gap <= (${factor})*Delta`,
  });
  expect(hasLinearRate(theorem.claims[0])).toBe(expected);
});
