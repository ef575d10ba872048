/** Reads one iterate of a run, for the report of a failure. */

import type { Measure } from '../../model/definitions/measure.js';
import { effortOf } from '../../model/simulation/effort.js';
import type { TestCase, TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { TestRunner } from '../../model/simulation/testRunner.js';
import { floatField, floatsOf } from '../../numerics/spaces/float64.js';

/** Returns x_k of a theorem's method, in the run that a check with this seed has under this number. */
export function iterateAt(underTest: TheoremUnderTest, testCase: TestCase, k: number, seed = 1, run = 0): number[] {
  let iterate: number[] = [];
  const start: Measure['start'] = () => (x) => {
    iterate = Array.from(floatsOf(x));
    return floatField.of(0);
  };
  const measures = [{ title: 'iterate', symbol: '@iterate', dimension: '1', latex: '', start }];
  const runner = new TestRunner({ ...underTest, theorem: { ...underTest.theorem, measures } }, seed, effortOf({}));
  runner.direct(testCase, run, 'float64', [k]);
  return iterate;
}
