/** Tests the search of single steps and boundaries alone, on claims that each need one of its moves. */
import { expect, it } from 'vitest';
import { WORK_PER_SECOND, withBudget } from '../../../../src/common/work.ts';
import { hasOwnCoordinates, searchOwnCoordinates } from '../../../../src/engines/testing/search/ownCoordinates.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated, type TestText } from '../../../support/stated.ts';

function search(text: TestText, seconds = 0.5): ReturnType<typeof searchOwnCoordinates> {
  const underTest = stated(text);
  const runner = new TestRunner(underTest, 1, effortOf({ isNew: true }));
  return withBudget(seconds * WORK_PER_SECOND, () => searchOwnCoordinates(runner, underTest.theorem.claims[0])).value;
}

const DESCENT = { method: 'x+ = x - eta*∇f(x)', where: ['eta > 0'] };

const descentLemma = (factor: string): TestText => ({
  ...DESCENT,
  assumes: ['generalized-smooth(L0, L1)'],
  claim: `f(x+) <= f(x) + <∇f(x), x+ - x> + ${factor}*(L0 + L1*|∇f(x)|)*|x+ - x|^2 when L1*|x+ - x| <= 1`,
});

it('refutes the descent lemma of (L0, L1)-smoothness with the factor 1/2, but not with the factor 1', () => {
  expect(search(descentLemma('1/2')).violation).toBeDefined();
  const findings = search(descentLemma('1'), 0.2);
  expect(findings).toEqual({ evaluations: expect.any(Number), maxRatio: expect.any(Number) });
  expect(findings.evaluations).toBeGreaterThan(20);
});

it('finds a violation that lies within 0.01% of the boundary of a condition on the run', () => {
  const claim = 'f(x+) <= f(x) when L*|x+ - x| <= 2.0002*|∇f(x)|';
  expect(search({ ...DESCENT, assumes: ['smooth(L)'], claim }).violation).toBeDefined();
});

it("starts from a point that is not a scenario's", () => {
  const claim = '|∇f(x)| <= 1000*(L0 + 1)*exp(2*L1)*(1 + L1)^4 + 1e20';
  const { violation } = search({ ...DESCENT, assumes: ['generalized-smooth(L0, L1)'], method: 'x+ = x/2', claim });
  expect(violation?.record.entry.testCase.instance.initialPoint).toBeDefined();
});

it('uses a skewed noise under an assumption whose ordinary noise is symmetric', () => {
  const { violation } = search({
    assumes: ['smooth(L)', 'unbiased', 'noise-moment(p, sigma)'],
    method: 'x_{k+1} = x_k - eta*g_k/|g_k|',
    where: ['eta > 0'],
    claim: 'E[<x_1 - x_0, ∇f(x_0)>] <= 0',
  });
  expect(violation?.record.entry.scenario).toContain('noise/two-point');
});

it.each([
  ['f(x+) <= f(x)', true],
  ['gap <= L*D^2/k when k >= 1', false],
  ['gap <= L*D^2/k when k*eta*L >= 1', true],
])('applies to %s: %s', (claim, applies) => {
  const underTest = stated({ ...DESCENT, assumes: ['convex', 'smooth(L)', 'minimizer'], claim });
  expect(hasOwnCoordinates(underTest, underTest.theorem.claims[0])).toBe(applies);
});
