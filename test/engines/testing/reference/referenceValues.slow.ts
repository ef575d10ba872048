/** mathjs reproduces the recorded values of the handbook, for every claim within its reach. */

import { expect, it } from 'vitest';
import { UnsupportedError } from '../../../../src/common/errors.ts';
import { referenceSides } from '../../../../src/engines/testing/reference/recompute.ts';
import type { ComposedInstance } from '../../../../src/model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { readRecording } from '../../../handbook/recording/store.ts';
import type { RecordedCase } from '../../../handbook/recording/values.ts';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

/** The recording is in float64. It loses digits in a run, and where terms of size 1 cancel. */
const RELATIVE = 1e-7;
const ABSOLUTE = 1e-11;

/** Returns the error of each claim within reach, in tolerances, in the third recorded row of the first test case. */
function errorsOf(id: string, [{ instance, params, claims }]: readonly RecordedCase[]) {
  const underTest = theoremUnderTest(id, library.theorems[id], library);
  const testCase = { instance: instance as ComposedInstance, parameters: params };
  return claims.flatMap(({ rows, left, right }, index) => {
    const at = Math.min(2, rows.length - 1);
    if (at < 0) return [];
    try {
      const sides = referenceSides(underTest, underTest.theorem.claims[index], testCase, rows[at]).map(Number);
      const recorded = [left[at], right[at]].map((value) => Number.parseFloat(`${value}`));
      const allowed = RELATIVE * Math.max(...recorded.map(Math.abs)) + ABSOLUTE;
      const error = Math.max(...sides.map((side, i) => Math.abs(side - recorded[i]))) / allowed;
      return { claim: `${id}, claim ${index}`, sides, recorded, error };
    } catch (error) {
      if (error instanceof UnsupportedError) return [];
      throw error;
    }
  });
}

/** Claims whose recorded row is a tie, which float64 decides by rounding. */
const TIES = ['variance-reduction/svrg-coefficient, claim 1'];

it('agrees with the recording', () => {
  const recording = [...readRecording<RecordedCase[]>('values')].filter(([, cases]) => cases.length > 0);
  const results = oneIn(4, recording, ([id]) => id).flatMap(([id, cases]) => errorsOf(id, cases));
  expect(results.filter(({ claim, error }) => !(error <= 1) && !TIES.includes(claim))).toEqual([]);
  expect(results).not.toEqual([]);
}, 600_000);
