/** Tests the search on a step size with many upper limits, as in distributed optimization. */
import { expect, it } from 'vitest';
import { WORK_PER_SECOND } from '../../../../src/common/work.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { stated } from '../../../support/stated.ts';

/** Searches for a proof of the rate of gradient descent, which needs eta <= 1/L. */
function search(limits: readonly string[], letters: string, seconds: number) {
  const where = [...limits, ...[...letters].map((letter) => `${letter} > 0`)];
  const assumes = ['convex', 'smooth(L)', 'minimizer'];
  const { theorem } = stated({ assumes, method: 'x+ = x - eta*∇f(x)', where, claim: 'gap <= D^2/(2*eta*k)' });
  return proveClaim(theorem, theorem.claims[0], { work: seconds * WORK_PER_SECOND, simplify: false });
}

const minimumOver = (letters: string): string => `eta <= min(${[...letters].map((a) => `1/(L*(1 + ${a}))`)})`;

it.each([
  ['the terms of a minimum', [minimumOver('abcpqr')], 'abcpqr'],
  ['a minimum whose last term is the one that matters', ['eta <= min(a, b, c, 1/L)'], 'abc'],
  ['separate hypotheses', ['eta <= a', 'eta <= b/L', 'eta <= 1/(2*L)'], 'ab'],
])('needs no more programs than for one limit if the others are %s', (_, limits, letters) => {
  const { status, solves } = search(limits, letters, 10);
  expect(status).toBe('proved');
  expect(solves).toBeLessThan(12);
});

it('counts the planning of the region against its budget', () => {
  expect(search([minimumOver('abcp')], 'abcp', 0.01)).toMatchObject({ failure: 'out of time', solves: 0 });
});

it('refuses more limits than it can examine in time', () => {
  const letters = 'abcpqrsuvwzmn';
  expect(search([minimumOver(letters)], letters, 10).why).toContain('13 upper limits');
});
