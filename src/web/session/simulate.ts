/** Runs the test cases of the page, which need not satisfy the hypotheses, and may be invalid. */

import { type Series, seriesOf } from '../../api/experiments/seriesData.ts';
import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { abortingAfter, WORK_PER_SECOND } from '../../common/work.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';

type Options = Partial<Record<'claim' | 'seed' | 'runs' | 'shownRuns', number>>;

export const simulate = ({ id, theorem, library }: TheoremUnderTest, testCase: TestCase, options?: Options): Series =>
  seriesOf(id, theorem, library, {
    instance: testCase.instance,
    params: testCase.parameters,
    ignoresHypotheses: true,
    ...options,
  });

/** Returns undefined if the test case cannot be run, or needs more than some seconds of counted work. */
export const simulateWithin = (seconds: number, ...run: Parameters<typeof simulate>): Series | undefined =>
  abortingAfter(seconds * WORK_PER_SECOND, () => attempt(() => simulate(...run)))?.value;

/** Returns undefined if boundlab refuses the input. Any other error is a bug, and is passed on. */
export function attempt<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
