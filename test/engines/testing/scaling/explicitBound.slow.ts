/** Tests the ratio that the search on large problems reports. */
import { describe, expect, it } from 'vitest';
import { testAtLargeSizes } from '../../../../src/engines/testing/scaling/explicitBound.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { stated, type TestText } from '../../../support/stated.ts';

function searchFar(text: TestText) {
  const { theorem } = stated(text);
  const runner = new TestRunner(theoremUnderTest('test/far', theorem, library), 1, effortOf({ isNew: true }));
  return testAtLargeSizes(runner, theorem.claims[0]);
}

describe('the largest ratio', () => {
  const assumes = ['convex', 'smooth(L)', 'minimizer'];

  it('is 1/2 for twice the tight bound of Drori and Teboulle (2014)', () => {
    const result = searchFar({ assumes, method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/(2*k + 1)' });
    expect(result?.maxRatio).toBeCloseTo(0.5, 2);
  });

  it('leaves out sample means', () => {
    const result = searchFar({
      assumes: [...assumes, 'unbiased', 'bounded-variance(sigma2)'],
      method: 'x+ = x - g(x)/L',
      parameters: { T: '1..4' },
      claim: 'E[distSquared] <= 2*D^2 + 2*k*sigma2/L^2',
    });
    expect(result?.maxRatio).toBeUndefined();
  });
});
