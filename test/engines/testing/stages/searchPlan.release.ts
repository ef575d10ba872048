/** The costly cases of searchPlan.slow.ts. */
import { expect, it } from 'vitest';
import { WORK_PER_SECOND, workDone } from '../../../../src/common/work.ts';
import { check } from '../../../../src/index.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { UNPROVED_THEOREMS } from './unprovedTheorems.ts';

function nominalSeconds(compute: () => unknown): number {
  const start = workDone();
  compute();
  return (workDone() - start) / WORK_PER_SECOND;
}

// One of its random test cases has a worker for each row of a data set.
it('checks local SGD within the total of 20 s, and a fifth more for the other stages', () => {
  const defined = theoremFromJson(UNPROVED_THEOREMS['local SGD']);
  expect(nominalSeconds(() => expect(check(defined).verdict).toBe('holds'))).toBeLessThan(24);
});
