/** Tests a claim on matrices whose sides are both 0, on a problem that is known in float64 only. */
import { expect, it } from 'vitest';
import { decide } from '../../../../src/engines/testing/confirm/confirm.ts';
import { comparisonRecords } from '../../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated } from '../../../support/stated.ts';

const square = { anchors: [], heights: [] };
const instance = {
  objective: {
    scenario: 'worst/convex-sum-interpolant',
    instance: { L: 1, components: [square, square], linearTerms: [[0, 0]], start: [0, 1] },
  },
  noise: { scenario: 'noise/no-noise', instance: { sigma2: 0 } },
};

it.each([
  ['1', 'holds'],
  ['1.001', 'violated'],
])('decides a cancelled sum with the factor %s as "%s"', (factor, outcome) => {
  const underTest = stated({
    assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'W_0 ∈ ℝ^(m x n); W+ = W - eta*polar(g(W))',
    where: ['eta > 0'],
    claim: `E[<W_1 - W_0, ∇f(W_0)>] + ${factor}*eta*|∇f(W_0)|_* <= eta*sqrt(min(m, n)*sigma2)`,
  });
  const [claim] = underTest.theorem.claims;
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const entry = {
    testCase: { instance, parameters: { T: 1, eta: 0.0143 } },
    scenario: 'test',
    origin: 'drawn',
  } as const;
  const records = comparisonRecords(runner, claim, entry, { run: 0, mode: 'expectation' });
  expect(records.map(({ comparison }) => comparison.outcome)).toEqual(['violated']);
  expect(decide(runner, claim, records, 'expectation').outcome).toBe(outcome);
});
