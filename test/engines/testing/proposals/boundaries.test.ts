/** Tests which conditions have a boundary, and that a test case is moved onto it. */
import { expect, it } from 'vitest';
import { boundariesOf, ontoBoundary } from '../../../../src/engines/testing/proposals/boundaries.ts';
import { formulaText } from '../../../../src/language/print/formula.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated } from '../../../support/stated.ts';

const DESCENT = { assumes: ['smooth(L)'], method: 'x+ = x - eta*∇f(x)', where: ['eta > 0'] };
/** The gradient at the start is 0.1. */
const instance = { objective: { scenario: 'convex/huber', instance: { L: 2, kink: 1, start: 0.05 } } };

it('lists the inequalities of a claim and of its theorem, without signs and iterations', () => {
  const { theorem } = stated({
    ...DESCENT,
    where: ['eta > 0', 'eta*L + eta^3*L^3 <= 1'],
    claim: 'gap <= Delta when k >= 3 and L > 0 and Delta >= eta',
  });
  const lesserSides = boundariesOf(theorem, theorem.claims[0]).map(({ lesser }) => formulaText(lesser));
  expect(lesserSides).toEqual(['eta*L + eta^3*L^3', 'eta']);
});

it.each([
  ['L*|x+ - x| <= 1', 5],
  ['eta*L + eta^2*L^2 <= 6', 1],
  ['-eta*L >= -3', 1.5],
])('solves for a step size just inside %s', (condition, eta) => {
  const underTest = stated({ ...DESCENT, claim: `f(x+) <= f(x) when ${condition}` });
  const [boundary] = boundariesOf(underTest.theorem, underTest.theorem.claims[0]);
  const ray = (factor: number) => ({ instance, parameters: { T: 1, eta: 0.3 * factor } });
  const found = ontoBoundary(new TestRunner(underTest, 1, effortOf({})), boundary, ray)!.parameters.eta;
  expect(found).toBeCloseTo(eta, 4);
  expect(found).toBeLessThan(eta * (1 - 1e-7));
});
