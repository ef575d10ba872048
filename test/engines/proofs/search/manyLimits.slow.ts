/** Tests the search on a step size with many upper limits, as in distributed optimization. */
import { expect, it } from 'vitest';
import { WORK_PER_SECOND } from '../../../../src/common/work.ts';
import { casesOf } from '../../../../src/engines/proofs/checker/check.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { planRegion } from '../../../../src/engines/proofs/search/regionPlan.ts';
import { stated } from '../../../support/stated.ts';

/** States the rate of gradient descent, which needs eta <= 1/L. Each letter is a positive parameter. */
function descent(limits: readonly string[], letters: string) {
  const where = [...limits, ...[...letters].map((letter) => `${letter} > 0`)];
  const assumes = ['convex', 'smooth(L)', 'minimizer'];
  return stated({ assumes, method: 'x+ = x - eta*∇f(x)', where, claim: 'gap <= D^2/(2*eta*k)' }).theorem;
}

function search(limits: readonly string[], letters: string) {
  const theorem = descent(limits, letters);
  return proveClaim(theorem, theorem.claims[0], { work: 10 * WORK_PER_SECOND, simplify: false });
}

const minimumOver = (letters: string): string => `eta <= min(${[...letters].map((a) => `1/(L*(1 + ${a}))`)})`;

const DISTRIBUTED = '1/(2*L), 1/(4*L*tau), 1/(8*L*(1 + w)), p/(6*L), 1/(3*L*(1 + B^2)), 1/(L*(2 + M))';

it.each([
  ['the terms of a minimum', [`eta <= min(${DISTRIBUTED})`, 'tau >= 1', 'p <= 1'], 'wpBM'],
  ['a minimum whose last term is the one that matters', ['eta <= min(a, b, c, 1/L)'], 'abc'],
  ['separate hypotheses', ['eta <= a', 'eta <= b/L', 'eta <= 1/(2*L)'], 'ab'],
])('needs no more programs than for one limit if the others are %s', (_, limits, letters) => {
  const { status, solves } = search(limits, letters);
  expect(status).toBe('proved');
  expect(solves).toBeLessThan(12);
});

it('counts the planning of the region against its budget', () => {
  const theorem = descent([minimumOver('abc')], 'abc');
  const [{ setting }] = casesOf(readStatement(theorem, theorem.claims[0]), [{}]).cases;
  let work = 0;
  planRegion(setting, (amount = 0) => void (work += amount));
  expect(work).toBeGreaterThan(0.1 * WORK_PER_SECOND);
});

it('refuses more limits than it can examine in time', () => {
  const letters = 'abcpqrsuvwzmn';
  expect(search([minimumOver(letters)], letters).why).toContain('13 upper limits');
});
