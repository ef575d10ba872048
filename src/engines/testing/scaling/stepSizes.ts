/** Measures the step sizes of a method, from which a worst-case function for its schedule is built. */

import type { Measure } from '../../../model/definitions/measure.ts';
import { linear } from '../../../model/problems/functions/linear.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';

/**
 * Returns the lengths of the steps on f(x) = x, or undefined unless all go downhill.
 *
 * @param testCase - A test case in one dimension that starts at 1. Its objective is replaced.
 */
export function measureStepSizes(underTest: TheoremUnderTest, testCase: TestCase): number[] | undefined {
  const positions: number[] = [];
  const position: Measure = {
    title: 'position',
    symbol: 'position',
    dimension: 'X',
    latex: 'x',
    start: ({ space, start }) => ({
      each: (x, k) => {
        positions[k] = floatField.toNumber(space.dot(x, start));
      },
      read: (x) => space.dot(x, start),
    }),
  };
  const onLine = (setup: ProblemSetup): ProblemSetup => ({
    ...setup,
    problem: { ...setup.problem!, objective: linear([1]) },
  });
  const observed = { ...underTest, theorem: { ...underTest.theorem, measures: [position] } };
  prepare(observed, testCase, 'float64', onLine).run(seededStreams('step sizes'), [testCase.parameters.T], true);
  const steps = positions.slice(1).map((next, k) => positions[k] - next);
  return steps.every((step) => step > 0 && Number.isFinite(step)) ? steps : undefined;
}
