/** Reads the iterates of a run, for the report of a failure. */

import type { Measure } from '../../model/definitions/measure.ts';
import { effortOf } from '../../model/simulation/effort.ts';
import { ROW_STATE, ROW_STATES } from '../../model/simulation/run/rowStates.ts';
import { TestRunner } from '../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { floatField, floatsOf } from '../../numerics/spaces/float64.ts';

/**
 * Returns some iterates of a theorem's method, in the run that a check with this seed has under this number. An iterate
 * that a solver has not reported is empty.
 *
 * @param steps - Ascending iterations.
 */
export function iteratesAt(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  steps: readonly number[],
  seed = 1,
  run = 0,
): number[][] {
  const iterates = new Map<number, number[]>();
  const start: Measure['start'] = () => (x, k) => {
    iterates.set(k, Array.from(floatsOf(x)));
    return floatField.of(0);
  };
  const measures = [{ title: 'iterate', symbol: '@iterate', dimension: '1', latex: '', start }];
  const runner = new TestRunner({ ...underTest, theorem: { ...underTest.theorem, measures } }, seed, effortOf({}));
  const { rows } = runner.direct(testCase, run, 'float64', steps);
  return steps.map((k, i) => (Number(rows[i][ROW_STATE]) === ROW_STATES.unknown ? [] : iterates.get(k)!));
}
