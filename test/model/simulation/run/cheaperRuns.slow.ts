/** Tests that the shortcuts of float64 runs save work without changing their values. */

import { expect, it } from 'vitest';
import { workDone } from '../../../../src/common/work.ts';
import { SearchObjective } from '../../../../src/engines/testing/search/searchObjective.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../../src/model/simulation/setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { library } from '../../../support/library.ts';

const EFFORT = effortOf({});
const runnerOf = (underTest: TheoremUnderTest): TestRunner => new TestRunner(underTest, 1, EFFORT);

function counted<T>(compute: () => T): { value: T; work: number } {
  const before = workDone();
  const value = compute();
  return { value, work: workDone() - before };
}

it('skips the zero weights of a gossip step, with the same iterates', () => {
  // The factors in the other order are not recognized as a gossip step.
  const gossipWith = (term: string) => {
    const stated = theorem({
      assumes: ['finite-sum(n)', 'smooth(L)@each', 'bounded-below', 'doubly-stochastic', 'mixing(rho)'],
      method: [`x_i+ = sum_j ${term} - ∇f_i(x_i)/(4*L)`, 'x+ = mean_i x_i+'],
      claim: 'gap <= Delta',
    });
    return theoremUnderTest('test/gossip', stated, library);
  };
  const skipping = gossipWith('W_ij*x_j');
  const plain = gossipWith('x_j*W_ij');
  const savings = drawPool(skipping, 1, EFFORT).map(({ testCase }) => {
    const a = counted(() => runnerOf(skipping).direct(testCase, 0).rows);
    const b = counted(() => runnerOf(plain).direct(testCase, 0).rows);
    expect(a.value).toEqual(b.value);
    return b.work - a.work;
  });
  expect(Math.max(...savings)).toBeGreaterThan(0);
});

it('finds the same ratios if the search estimates rounding errors only on demand', () => {
  const stated = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'f(x+) - f* <= f(x) - f*',
  });
  const underTest = theoremUnderTest('test/rounding', stated, library);
  const options = { work: 0, middle: 10, samples: false, random: stream(1) };
  const onDemand = new SearchObjective(runnerOf(underTest), [{ index: 0, claim: stated.claims[0] }], options);
  const always = new SearchObjective(runnerOf(underTest), [{ index: 0, claim: stated.claims[0] }], options);
  const testCases: TestCase[] = drawPool(underTest, 1, EFFORT).map(({ testCase }) => testCase);
  // With a runner of its own, the objective uses ordinary runs.
  for (const testCase of testCases)
    expect(onDemand.measure(testCase)).toEqual(always.measure(testCase, runnerOf(underTest)));
  expect(onDemand.highest.get(0)?.comparison.ratio).toBe(always.highest.get(0)?.comparison.ratio);
  const runner = runnerOf(underTest);
  runner.scope(testCases[0]);
  const rough = counted(() => runner.rough(testCases[0]));
  const direct = counted(() => runner.direct(testCases[0], 0));
  expect(rough.value.rows).toEqual(direct.value.rows);
  expect(rough.work).toBeLessThan(direct.work);
});
