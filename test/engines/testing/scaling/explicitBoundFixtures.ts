/** Definitions that explicitBound.slow.ts and explicitBound.release.ts share. */

import { testAtLargeSizes } from '../../../../src/engines/testing/scaling/explicitBound.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { stated, type TestText } from '../../../support/stated.ts';

export function searchFar(text: TestText) {
  const { theorem } = stated(text);
  const runner = new TestRunner(theoremUnderTest('test/far', theorem, library), 1, effortOf({ isNew: true }));
  return testAtLargeSizes(runner, theorem.claims[0]);
}
export const assumes = ['convex', 'smooth(L)', 'minimizer'];
