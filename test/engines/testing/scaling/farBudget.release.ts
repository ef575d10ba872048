/** Tests that the search at large sizes keeps to its budget. */

import { expect, it } from 'vitest';
import { abortingAfter, WORK_PER_SECOND, withBudget } from '../../../../src/common/work.ts';
import { testAtLargeSizes } from '../../../../src/engines/testing/scaling/explicitBound.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';

it('abandons a run of BFGS, whose work grows with the square of the horizon', () => {
  const id = 'second-order/bfgs-wolfe';
  const theorem = library.theorems[id];
  const runner = new TestRunner(theoremUnderTest(id, theorem, library), 1, effortOf({ level: 'full' }));
  const budget = 6 * WORK_PER_SECOND;
  for (const claim of theorem.claims.slice(0, 3)) {
    const search = () => withBudget(budget, () => testAtLargeSizes(runner, claim));
    expect(abortingAfter(budget + 2 * WORK_PER_SECOND, search)).toBeDefined();
  }
});
